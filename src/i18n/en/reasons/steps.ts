/** The reasons about a whole step or page, as opposed to one of its facts. */
export const enStepReasons = {
  'may-still-win': '{candidate} can reach {regained} again, so it may still win term {term}.',
  'own-term-ended':
    'The request’s term {to} is later than {node}’s term {from}, so {node} becomes a follower and can vote again.',
  'appends-no-op':
    '{node} starts its term with an empty entry, the no-op. Committing it also commits every earlier entry.',
  'majority-is-unique':
    'That is a majority, and each server has one vote, so nobody else can win term {term}.',
  'resends-until-confirmed': 'A leader keeps sending an entry until the follower confirms it.',
  'applies-and-changes':
    '{nodes} {servers|applies|apply} {range} to {servers|its state machine|their state machines}, where {key} is now {value}.',
  'also-applies':
    'The leader also says that {range} {count|is|are} committed. {nodes} {servers|applies|apply} {count|it|them}, so {key} is now {value}.',
  'followers-learn-rule': 'A follower learns what is committed from the leader’s messages.',
  'needs-snapshot':
    '{leader} has replaced that entry with a snapshot, so {node} needs the snapshot.',
  'copy-after-commit': '{node} had already marked this entry as committed.',
  'waits-for-majority': 'A leader waits for a majority before it commits an entry.',
  'committed-already':
    'Entry {index} is from an older term, so {node} cannot tell that it is safe until it commits an entry of its own.',
  'commits-and-answers':
    'The entry is from {node}’s own term, and {share} have confirmed it. {node} answers the client.',
  'clock-skips':
    'Each forced timer moves {node}’s own clock forward, and {node} counts that time as waiting.',
  'cannot-forward': '{node} is not the leader, and knows of none to forward the request to.',
  'timer-was-forced':
    '{node}’s election timer was forced to run out. {node} votes for itself, and asks the others for their votes.',
  'set-time-ran-out': '{node}’s election timer, which was set to {ms} ms, ran out.',
  'write-removes-surplus':
    '{node} keeps its extra {range}, because nothing conflicts. Heartbeats do not remove {count|it|them}, but {leader}’s next write will.',
  'keeps-surplus':
    '{node} keeps its extra {range}, because the message contains no conflicting entry.',
  'knows-leader-now': '{node} now knows that {leader} is the leader of term {term}.',
  'timer-reset': '{node}’s election timer is reset.',
  'awaits-copies':
    '{leader} has not committed entry {from} yet, because it must first hear that a majority has it.',
  'overwrites-uncommitted':
    '{command} was never committed. The leader has a different entry in its place, and its log decides.',
  'overwritten-too':
    '{others} deleted {command} too. It was never committed, and the leader has a different entry in its place.',
  'returns-wiped':
    '{node}’s disk was wiped, so it starts as a follower without its term, vote or log.',
  'was-lost': '{node}’s {parts} did not survive the crash. It starts as a follower.',
  'returns-in-term': '{node} starts as a follower in term {term}.',
  'returns-without-vote':
    '{node} reads term {term} and its log from its disk, and starts as a follower.',
  'returns-with-vote':
    '{node} reads term {term}, its vote for {whom} and its log from its disk, and starts as a follower.',
  'leader-lost':
    '{node}’s heartbeats stop. A follower that gets none starts an election when its timer runs out.',
  'proves-no-match':
    'The leader’s commit index was {leaderCommit}, but its message does not prove that any of {node}’s entries match.',
  'proves-match-up-to':
    'The leader’s commit index was {leaderCommit}, but its message proves that {node}’s log matches only up to entry {end}.',
  'keeps-later-entries':
    'The request ends earlier, but nothing in it conflicts, so {node} keeps {range}.',
  'commit-index-stays':
    '{node}’s commit index stays at {commitIndex}, because a request never lowers it.',
  'reply-confirms-less':
    'The reply is out of date: {node} has already recorded that {follower} has entry {matchIndex}.',
  'copies-of-older-term':
    'Counting copies does not commit entry {index}, because it is from term {term}, not {currentTerm}.',
  'vote-rule': 'Each of them has already voted, and a server votes only once per term.',
  'voters-rule':
    'A server votes once per term, and only for a log at least as up to date as its own.',
  'asked-first':
    '{rivals} asked too, but {candidate}’s request reached {voters} first. A server votes only once per term.',
  'yes-to-several':
    '{voters} also said yes to {rival}. Unlike a vote, a pre-vote may go to several candidates.',
  'stores-other-range':
    '{leader} tracks each follower’s log separately. {others} {count|stores|store} a different range of entries.',
  'arrived-first':
    '{names} reached {node} first, so {count|it comes|they come} earlier in the log.',
  'pre-vote-rule':
    'A server may say yes only if it hears from no leader, and the candidate’s log is up to date.',
  'follow-rule': 'Only a leader sends AppendEntries, so a server follows the sender.',
  'followers-store-rule':
    'A follower stores new entries only if it has the leader’s entry just before them.',
  'retry-rule': 'After each rejection, a leader tries an earlier entry, until the logs match.',
  'send-snapshot-rule': 'A leader sends its snapshot when it has discarded the next entry to send.',
  'lost-too-few-votes': 'Too few votes reached {candidate} in time.',
  'only-timers-reset':
    '{nodes} only {count|resets its election timer|reset their election timers}.',
  'some-undelivered': '{count} of the messages {count|does|do} not reach a running server.',
  'nothing-changes': 'No server changes its term, vote or log.',
  'crashed-too':
    '{others} crashed too. {leader} can still reach a majority: {up} of {nodes} servers, counting itself.',
  'restarted-too':
    '{others} restarted too. {node} reads its term, vote and log from its disk, and starts as a follower.',
  'have-rejoined':
    '{nodes} {count|has|have} heard from {leader}, and {count|follows|follow} it in term {term}.',
  'has-rivals': '{others} also started an election in term {term}, so the votes can be split.',
  'won-unseen-election':
    '{node} started an election, and {others} voted for it. With its own vote, that is a majority.',
  'commits-unseen-write':
    'The client sent {command}, and {share} have confirmed it. {node} answers the client.',
  'search-ended':
    '{leader} had to lower nextIndex for {follower} from {from} to {to} before {follower} accepted its AppendEntries.',
  'timed-out-repeatedly':
    '{node}’s {count} timeouts in a row have raised its term from {from} to {to}.',
} as const;
