/** Texts that only the generated stops of a run use. */
export const enStopNotes = {
  /** The rule behind each kind of fact or open question. */
  rules: {
    'election-started': 'A candidate votes for itself and asks the others for their votes.',
    'forced-election':
      'For this example, the timer was made to run out now. A candidate votes for itself and asks the others for their votes.',
    'vote-granted':
      'A server has one vote per term, and gives it only to a candidate whose log is at least as up to date as its own.',
    'commit-learned': 'The leader’s messages say how much of the log is committed.',
    'pre-vote-started':
      'Before a server starts an election, it asks whether the others would vote for it.',
    'leader-lost':
      'A follower that no longer gets heartbeats starts an election when its timer runs out.',
    'no-majority':
      'A candidate needs the votes of a majority of all voters, not only of those that it can reach.',
    killed: 'A crashed server sends and receives nothing until it restarts.',
    'timer-set':
      'A server times out when its timer runs out, unless a leader’s message or a vote resets the timer first.',
    'message-dropped': 'A dropped message never arrives, and its sender is not told.',
    'network-healed':
      'Messages can cross every link again, and each one carries its sender’s term.',
    'entries-deleted':
      'A follower deletes an entry that conflicts with the leader’s, and all entries after it.',
    write: 'A leader commits an entry only when the replies show that a majority has stored it.',
    repair: 'A leader keeps resending until each follower has all its entries.',
  },
  requests: (commands: string) => `The requests are ${commands}.`,
  timeouts: (node: string, from: number, to: number) =>
    to - from === 1
      ? `${node} timed out and started an election in term ${to}.`
      : `${node} timed out ${to - from} times in a row, which raised its term from ${from} to ${to}.`,
  voters: (leader: string, servers: string, isMajority: boolean) =>
    isMajority
      ? `${leader} had a majority as soon as it counted the votes of ${servers}.`
      : `${leader} counted the votes of ${servers}.`,
  copies: (index: number, servers: string, isMajority: boolean) =>
    isMajority
      ? `${servers} form the majority that confirmed entry ${index}.`
      : `The leader counted ${servers} as having entry ${index}.`,
  uncommitted: (leader: string, index: number) => `${leader} has not committed entry ${index} yet.`,
  timersSet: (servers: string) => `For this example, the timers of ${servers} are set.`,
  timers: (timers: string) => `The time left is ${timers}.`,
  timer: (node: string, ms: string) => `${ms} ms for ${node}`,
  settingsChange: 'Several settings change.',
  keptVote: (node: string, term: number, vote: string | null) =>
    vote === null
      ? `${node} still knows that it is in term ${term}, because the term was saved on its disk.`
      : `${node} still knows that it voted for ${vote === node ? 'itself' : vote} in term ${term}, because its term and vote were saved on its disk.`,
  startsWith: (node: string, term: number, vote: string | null) =>
    `${node} comes back in term ${term}, with ${vote === null ? 'no vote' : `a vote for ${vote}`} on record.`,
  rivals: (candidates: string, term: number) =>
    `${candidates} compete for the votes of term ${term}.`,
  supporters: (servers: string, candidate: string) => `${servers} voted for ${candidate}.`,
  mismatch: (node: string, leader: string, index: number) =>
    `${node} rejects ${leader}’s AppendEntries: their logs differ at entry ${index}.`,
  trail: (leader: string, follower: string, from: number, to: number) =>
    `${leader} had to lower nextIndex for ${follower} from ${from} to ${to} before ${follower} accepted its AppendEntries.`,
  leader: (node: string, term: number) => `At this point, ${node} is the leader of term ${term}.`,
  noLeader: 'At this point, the cluster has no leader.',
  /** Replacements for the headlines that address the user. */
  forReader: {
    'user-killed': '{nodes} {count|crashes|crash}.',
    'user-killed-leader': 'The leader, {nodes}, crashes.',
    'user-frozen': '{nodes} {count|freezes|freeze}.',
    'user-frozen-leader': 'The leader, {nodes}, freezes.',
    'user-restarted': '{nodes} {count|restarts|restart}.',
    'user-thawed': '{nodes} {count|resumes|resume}.',
    'user-cut-off': '{nodes} {count|is|are} cut off.',
    'user-cut-off-leader': 'The leader, {nodes}, is cut off.',
    'user-cut-off-with-leader': 'The leader, {leader}, is cut off with {nodes}.',
    'repeated-link-cut': '{count} {count|link is|links are} cut.',
    'repeated-link-healed': '{count} {count|link is|links are} healed.',
    'repeated-message-dropped': '{count} {count|message is|messages are} dropped.',
    'resets-prevent-elections': 'This is how a leader prevents elections.',
  },
};
