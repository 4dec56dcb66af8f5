import type { NodeId } from '../../../core/raft/node.js';
import { escapeControlCharacters } from '../../terminal/terminal-output.js';
import type { CaseExchange, CheckedRule } from '../case-result.js';

/* The sentences for a message that breaks a rule. They name no terms, because a failure's scenario uses lower ones. */

export interface Violation {
  readonly brokenRule: CheckedRule;
  /** A sentence about what the node did. */
  readonly observed: string;
  /** A sentence about what correct Raft does. */
  readonly correct: string;
  readonly blocksNothing?: true;
  /** The earlier exchange that the wrong message contradicts. */
  readonly refersTo?: CaseExchange | undefined;
}

const RULES = {
  term: { title: 'Adopts a higher term, and never goes back', rule: 'All servers 2' },
  oneVote: { title: 'Votes for only one candidate per term', rule: 'RequestVote 2' },
  oldCandidate: { title: 'Refuses a candidate from an older term', rule: 'RequestVote 1' },
  oldLeader: { title: 'Rejects a leader from an older term', rule: 'AppendEntries 1' },
  upToDate: { title: 'Refuses a candidate whose log is behind', rule: 'RequestVote 2; §5.4.1' },
  wonTerm: { title: 'Leads only in a term that it has won', rule: 'Candidates 2; All servers 2' },
  stillLeads: { title: 'Builds AppendEntries only while it still leads', rule: 'All servers 2' },
  logMatch: { title: 'Accepts a request only if its log matches', rule: 'AppendEntries 2' },
  acceptance: { title: 'Accepts a request that matches its log', rule: 'AppendEntries 2 and 4' },
  ownLog: { title: 'Has the log that it has acknowledged', rule: 'AppendEntries 3 and 4; §5.4.1' },
  sentEntries: { title: 'Sends the entries of its own log', rule: 'Leaders 3' },
  commands: { title: 'Keeps each command unchanged', rule: 'AppendEntries 3 and 4; Leaders 3' },
  followerCommit: { title: 'Commits only what a leader has confirmed', rule: 'AppendEntries 5' },
  leaderCommit: { title: 'Commits only what a majority has confirmed', rule: 'Leaders 3 and 4' },
  oldTermCommit: {
    title: 'Does not commit an older term’s entries by counting',
    rule: 'Leaders 4; §5.4.2',
  },
  disk: { title: 'Saves its state before it replies', rule: 'Persistent state' },
} satisfies Record<string, CheckedRule>;

const violation = (brokenRule: CheckedRule, observed: string, correct: string): Violation => ({
  brokenRule,
  observed,
  correct,
});

const STALE_REQUESTS = 'A server rejects every request whose term is less than its currentTerm.';
const describeVotes = (first: string, second: string) =>
  `for both ${first} and ${second} in the same term`;

export const TERM_AND_VOTE_VIOLATIONS = {
  termNotAdopted: violation(
    RULES.term,
    'Your node replied with an older term than the request’s.',
    'A server adopts a higher term first, and then replies with its currentTerm.',
  ),
  termDecreased: violation(
    RULES.term,
    'Your node replied with an older term than it had shown before.',
    'Every reply contains currentTerm, so that an outdated sender can update itself. That term never decreases.',
  ),
  termLost: violation(
    RULES.disk,
    'After a restart, your node had an older term than it had shown before.',
    'A server writes currentTerm to its disk whenever it changes, whichever message has changed it.',
  ),
  staleVote: violation(
    RULES.oldCandidate,
    'Your node granted a vote for a term that it had already left.',
    STALE_REQUESTS,
  ),
  staleAppend: violation(
    RULES.oldLeader,
    'Your node accepted an AppendEntries, although it knew of a later term.',
    STALE_REQUESTS,
  ),
  secondVote: (first: string, second: string) =>
    violation(
      RULES.oneVote,
      `Your node voted ${describeVotes(first, second)}.`,
      'A server keeps its vote in votedFor until its term changes, and a candidate votes for itself. Otherwise a term could have two leaders.',
    ),
  voteLost: (first: string, second: string) =>
    violation(
      RULES.disk,
      `Your node voted ${describeVotes(first, second)}, with a restart in between.`,
      'A server writes votedFor to its disk before it replies, and before it counts its own vote. Otherwise a term could have two leaders.',
    ),
};

/** What last happened to the node's log, which is the likely cause if the log turns out to be wrong. */
export type LogChange =
  | 'none'
  | 'appended'
  | 'replaced'
  | 'kept'
  | 'rejected'
  | 'led'
  | 'restarted';

const DELETIONS =
  'A follower deletes entries only if they conflict with new ones, and appends only those that it lacks.';

const CAUSES: Record<Exclude<LogChange, 'none'>, readonly [event: string, correct: string]> = {
  appended: [
    'After it had acknowledged new entries',
    'A follower stores new entries right after prevLogIndex, and appends only those that it lacks.',
  ],
  replaced: [
    'After it had acknowledged entries that conflict with its own',
    'A follower deletes the first conflicting entry and all that follow it, and then appends the new ones.',
  ],
  kept: ['After it had accepted a request that ends before its last entry', DELETIONS],
  rejected: ['After it had rejected a request', `A rejected request adds no entries. ${DELETIONS}`],
  led: [
    'After it had been leader',
    'A server that steps down keeps its entries, because they may be committed, and appends no more commands.',
  ],
  restarted: [
    'After a restart',
    'A server writes every change of its log to its disk before it replies, and reads the log back when it starts.',
  ],
};

/** Describes a message that contradicts the node's log, and blames the last change of that log if there was one. */
function wrongLog(
  change: LogChange,
  rule: CheckedRule,
  action: string,
  correct: string,
): Violation {
  if (change === 'none') return violation(rule, `Your node ${action}.`, correct);
  const [event, correctChange] = CAUSES[change];
  return violation(
    change === 'restarted' ? RULES.disk : RULES.ownLog,
    `${event}, your node ${action}.`,
    `${correctChange} ${correct}`,
  );
}

export const LOG_VIOLATIONS = {
  outdatedCandidate: (candidate: NodeId, hasOlderTerm: boolean, change: LogChange) =>
    wrongLog(
      change === 'restarted' ? change : 'none',
      RULES.upToDate,
      `voted for ${candidate}, whose log ${hasOlderTerm ? 'ends in an older term' : 'has the same last term but is shorter'}`,
      'The log with the later last term is more up to date. If the last terms are equal, the longer log is.',
    ),
  acceptedMismatch: (isHeartbeat: boolean, isGap: boolean) =>
    violation(
      RULES.logMatch,
      `Your node accepted ${isHeartbeat ? 'a heartbeat' : 'entries'}, although ${isGap ? 'it has no entry at prevLogIndex' : 'its own entry at prevLogIndex has another term'}.`,
      'A follower rejects a request unless its entry at prevLogIndex has the term prevLogTerm. Heartbeats are checked too.',
    ),
  rejectedMatch: (prevLogIndex: number, change: LogChange) =>
    prevLogIndex === 0
      ? violation(
          RULES.acceptance,
          'Your node rejected a request from the current leader that begins at the start of the log.',
          'The start of the log always matches, so a server in any role follows this leader and accepts the request.',
        )
      : wrongLog(
          change,
          RULES.acceptance,
          `rejected a request from the current leader that follows entry ${prevLogIndex}, which it must have`,
          'A server in any role accepts the current leader’s request if its entry at prevLogIndex has the term prevLogTerm.',
        ),
  wrongLastEntry: (said: number, own: number, change: LogChange) =>
    wrongLog(
      change,
      RULES.ownLog,
      said === own
        ? `sent a RequestVote whose lastLogTerm is not the term that its entry ${own} must have`
        : `sent a RequestVote with lastLogIndex ${said}, although its log must end at index ${own}`,
      'A candidate sends the index and the term of its last entry as lastLogIndex and lastLogTerm.',
    ),
  beforeFirstEntry: violation(
    RULES.sentEntries,
    'Your node sent an AppendEntries with a negative prevLogIndex.',
    'A leader never lowers nextIndex below 1, however many rejections arrive.',
  ),
  wrongEntry: (index: number, change: LogChange) =>
    wrongLog(
      change,
      RULES.sentEntries,
      `sent an AppendEntries that does not match the log that it must have, at index ${index}`,
      'A leader sends its entries after prevLogIndex unchanged, and prevLogTerm is the term of its entry at that index.',
    ),
};

export interface KnownEntry {
  readonly index: number;
  readonly command: string;
  /** Where the node has the command from: a leader, a client or its disk. */
  readonly origin: 'received' | 'own' | 'restored';
}

const MAX_COMMAND_CHARS = 40;

function describeCommand(sent: string, index: number, source: KnownEntry | undefined): string {
  if (sent === '') return 'no command';
  const shortened = sent.length > MAX_COMMAND_CHARS ? `${sent.slice(0, MAX_COMMAND_CHARS)}…` : sent;
  const quoted = `the command "${escapeControlCharacters(shortened)}"`;
  if (source === undefined) return quoted;
  return `${quoted} from ${source.index === index ? 'a conflicting entry' : `entry ${source.index}`}`;
}

/** Describes an entry that was sent with the command `sent`. `source` is the entry to which that belongs, if any. */
export function wrongCommand(
  { index, command: right, origin }: KnownEntry,
  sent: string,
  source: KnownEntry | undefined,
): Violation {
  const action = `sent entry ${index} with ${describeCommand(sent, index, source)}`;
  // The command of a conflicting entry points to that conflict, even if a restart has followed it.
  const cause = source?.index === index && origin === 'restored' ? 'received' : origin;
  return {
    received: violation(
      RULES.commands,
      `Your node ${action}, although it had got that entry with "${right}".`,
      'A follower stores each entry with its own command, also when it replaces an entry or skips some that it has. As leader, it sends that command unchanged.',
    ),
    own: violation(
      RULES.commands,
      `Your node ${action}, and earlier with "${right}".`,
      'A leader never changes an entry, and sends the same command to every follower.',
    ),
    restored: violation(
      RULES.disk,
      `After a restart, your node ${action} instead of "${right}".`,
      'A server writes each entry to its disk with its command, and reads both back when it starts.',
    ),
  }[cause];
}

export const LEADER_VIOLATIONS = {
  neverCandidate: violation(
    RULES.wonTerm,
    'Your node sent AppendEntries in a term in which it had not asked for votes.',
    'A server that sees a higher term, or that restarts, becomes a follower. It must win an election before it sends AppendEntries again.',
  ),
  tooFewVotes: (votes: number, servers: number) =>
    violation(
      RULES.wonTerm,
      `Your node sent AppendEntries in a term in which it had only ${votes} of ${servers} votes, including its own.`,
      'A candidate needs votes from a majority of all servers. It counts only granted votes from its current election, and each voter once.',
    ),
  mixedState: (state: 'log' | 'commitIndex'): Violation => ({
    ...violation(
      RULES.stillLeads,
      `Your node sent an AppendEntries that mixes its old term with the ${state} that it had just got from a newer leader.`,
      'A sender checks that it still leads the request’s term, and reads its log and commitIndex without releasing the lock in between.',
    ),
    blocksNothing: true,
  }),
  commitBeforeReplies: (said: number, allowed: number) =>
    violation(
      RULES.followerCommit,
      `As a new leader, your node sent leaderCommit ${said} before any follower had replied. It knew only of commits up to index ${allowed}.`,
      'A follower raises commitIndex only when it accepts a request, and at most to the lower of leaderCommit and the request’s last index. An election or a restart does not raise it.',
    ),
  commitAfterRejection: (said: number, allowed: number) =>
    violation(
      { ...RULES.leaderCommit, rule: 'Leaders 3 and 4; AppendEntries 5' },
      `Your node got a rejection as leader, and began a later term with leaderCommit ${said}. It knew only of commits up to index ${allowed}.`,
      'When a leader counts replies, a rejection confirms nothing, even if its higher term ends the leadership. As a follower, a server commits only what a leader has confirmed.',
    ),
  minorityCommit: (index: number, copies: number, servers: number) =>
    violation(
      RULES.leaderCommit,
      `Your node committed entry ${index}, although only ${copies} of ${servers} servers, including itself, had confirmed it in that term.`,
      'A leader commits an entry only when a majority has it. A successful reply confirms only prevLogIndex plus the number of entries in its request, and a rejection confirms nothing.',
    ),
  oldTermCommit: (index: number, copies: number, servers: number): Violation => ({
    ...violation(
      RULES.oldTermCommit,
      `Your node committed entry ${index}, which is from an older term, because ${copies} of ${servers} servers have it.`,
      'A leader counts replicas only for an entry from its own term. Older ones could still be overwritten, as in Figure 8.',
    ),
    blocksNothing: true,
  }),
};
