/*
 * Types for questions about given logs. Servers are identified by position in `logs` (0 is S1). Indexes count the given
 * entries from 1, as in the paper, and `firstIndex` says which numbers the user sees.
 */

/** The term of each entry of a log. */
export type TermLog = readonly number[];

/** The search is known to be complete only for up to seven servers. The other limits keep it short. */
export const LOG_QUESTION_LIMITS = {
  minServers: 3,
  maxServers: 7,
  maxEntries: 20,
  maxTerm: 99,
  maxNameLength: 20,
  maxCommandLength: 40,
  /** A run needs every earlier entry too, and the disks in a run file hold at most 1,000. */
  maxFirstIndex: 900,
  maxTextLength: 4000,
  /** The reader compares rows with each other, so their number is limited too. */
  maxRows: 200,
};

export interface LogQuestion {
  readonly logs: readonly TermLog[];
  /** One currentTerm for all servers, or one for each. Where it is missing or null, any term is allowed. */
  readonly currentTerms?: number | readonly (number | null)[];
  /**
   * The current leader, which won the election for its currentTerm. If that is not given, the solver uses the
   * lowest possible term.
   */
  readonly leader?: number;
  /** These servers do not vote in the next election. They keep their disks and may return later. */
  readonly crashed?: readonly number[];
  /** The user's names for the servers, unless those are S1, S2 and so on. */
  readonly names?: readonly string[];
  /** The typed command of each entry of each log. An empty or missing text means that none was typed. */
  readonly commands?: readonly (readonly string[])[];
  /** All that the answers need to know about commands. A link can state it without giving `commands`. */
  readonly differentCommands?: DifferentCommands;
  /** The user's index of each log's first entry, unless it is 1. The answers assume that all servers share the entries before it. */
  readonly firstIndex?: number;
  /** While this is set, the question must be neither answered nor shared. Only the user can say that it is complete. */
  readonly unread?: readonly UnreadText[];
  /**
   * The servers that were given empty logs to make three. While this is set, the question must not be shared, and has no
   * answer about elections or safety.
   */
  readonly added?: readonly number[];
}

/** True until the user has dealt with all unread text and all added logs. */
export const needsConfirmation = ({ unread, added }: LogQuestion): boolean =>
  (unread ?? added) !== undefined;

/** Text that the reader cannot check, and that could change an answer, as `lost power` or the name `learner` does. */
export interface UnreadText {
  readonly text: string;
  /** The title of its column, if it is a cell. */
  readonly column?: string;
  /** The server in whose row it was written, if any. */
  readonly server?: number;
}

/** Two servers whose entries at `index` have the same term but different commands. */
export interface DifferentCommands {
  readonly index: number;
  readonly servers: readonly number[];
}

/** In logs that can occur, the index and the term identify an entry. */
export interface EntryId {
  readonly index: number;
  readonly term: number;
}

/** One term that has a leader: it wins, appends entries, and then sends a prefix of its log to each follower. */
export interface LeaderTenure {
  readonly term: number;
  readonly leader: number;
  /** A majority, which includes the leader. */
  readonly voters: readonly number[];
  readonly appended: number;
  /** For each server, the last index that it receives. It is 0 for the leader and for logs that do not change. */
  readonly sentUpTo: readonly number[];
}

/** A place in the drawing of the logs. */
export interface LogCell {
  readonly server: number;
  readonly index: number;
}

/**
 * An election that could not have been won. The leader of `term` had `log` as a candidate, but other servers must
 * already have had `newerLogs`.
 */
export interface LostElection {
  readonly term: number;
  readonly log: TermLog;
  readonly newerLogs: readonly TermLog[];
}

export type ImpossibleReason = {
  /** The servers and entries at fault. Both can be empty. */
  readonly servers: readonly number[];
  readonly cells: readonly LogCell[];
} & (
  | { readonly kind: 'terms-fall'; readonly term: number; readonly previousTerm: number }
  /** Two logs agree at `index`, but differ at `differsAt`. */
  | {
      readonly kind: 'log-matching';
      readonly index: number;
      readonly term: number;
      readonly differsAt: number;
    }
  /** The two cells have the same index and term, but different commands. */
  | { readonly kind: 'different-commands'; readonly term: number }
  /** The two cells are the first entries of `term` in two logs. */
  | { readonly kind: 'two-starts'; readonly term: number }
  | { readonly kind: 'term-ahead'; readonly term: number; readonly currentTerm: number }
  /** The first server has an entry from `term`, and the second, which leads that term, does not. */
  | { readonly kind: 'leader-lacks'; readonly term: number }
  /** The leader of the highest term would not get a majority: `servers` have newer logs. */
  | { readonly kind: 'leader-behind'; readonly leader: number }
  | ({ readonly kind: 'no-majority' } & LostElection)
  /** The logs need a leader in `term` or later, and no majority has reached that term. */
  | {
      readonly kind: 'later-term';
      readonly term: number;
      /** The election that fails without that leader, if a single one does. */
      readonly election: LostElection | null;
    }
  | { readonly kind: 'too-few-terms' }
  | { readonly kind: 'low-term' }
);

/** The result of checking two logs in isolation from the other servers. */
export interface LogPairCheckResult {
  readonly servers: readonly [number, number];
  /** Why the two logs cannot occur together; null if they can. */
  readonly reason: ImpossibleReason | null;
}

export interface ImpossibleLogs {
  readonly possible: false;
  readonly reason: ImpossibleReason;
  /** True if the impossibility is proven. It can be false only with six or seven servers whose currentTerms differ. */
  readonly isCertain: boolean;
  /** Checks of the leader's log (or S1's) against each other non-empty log. Empty if they add nothing to `reason`. */
  readonly pairs: readonly LogPairCheckResult[];
}

/**
 * Why a vote is granted (the first four values) or not. Comparisons describe the candidate: `longer-log` means that the
 * candidate's log is longer than the voter's.
 */
export type VoteReason =
  | 'own-vote'
  | 'later-term'
  | 'longer-log'
  | 'same-log'
  | 'earlier-term'
  | 'shorter-log'
  | 'voter-crashed'
  | 'candidate-crashed';

export interface LogVote {
  readonly candidate: number;
  readonly voter: number;
  readonly isGranted: boolean;
  readonly reason: VoteReason;
}

/** The result if this server is the only candidate in a new term. */
export interface LogElection {
  readonly candidate: number;
  /** Each server's vote. */
  readonly votes: readonly LogVote[];
  readonly granted: number;
  readonly wins: boolean;
  /**
   * The lowest term in which the candidate can win, given the voters' current terms. It is null if the candidate's next
   * term is high enough, if one of those terms is unknown, or if the candidate cannot win.
   */
  readonly termToReach: number | null;
}

/**
 * Whether an entry can still be lost. Assumes that no message is in flight, no deposed leader still acts, and crashed
 * servers restart.
 */
export type EntrySafety = 'safe' | 'may-be-lost' | 'will-be-lost';

export interface EntryVerdict extends EntryId {
  readonly holders: readonly number[];
  readonly safety: EntrySafety;
  /** True if a leader may have committed the entry. This is never certain, because replies can be lost. */
  readonly mayBeCommitted: boolean;
  /** A later term whose leader was elected without the entry, if the logs show one. */
  readonly termWonWithout: number | null;
  /** The servers that lack the entry and can become leader, in the next election or a later one. */
  readonly rivals: readonly number[];
}

export interface PossibleLogs {
  readonly possible: true;
  /** A sequence of tenures that produces these logs from empty logs. */
  readonly tenures: readonly LeaderTenure[];
  /** The term of the next election: above all tenures and all given currentTerms. */
  readonly nextTerm: number;
  /** The election result with each server as the candidate. */
  readonly elections: readonly LogElection[];
  /** The servers that can become leader with the log that they have now, in the next election or a later one. */
  readonly futureLeaders: readonly number[];
  /** Each distinct entry, ordered by term and then by index. */
  readonly entries: readonly EntryVerdict[];
}

export type LogAnswer = PossibleLogs | ImpossibleLogs;

/** Why a text or a question is refused. */
export interface LogInputProblem {
  readonly kind:
    | 'no-logs'
    | 'text-too-long'
    | 'too-many-servers'
    | 'too-many-entries'
    | 'index-too-high'
    | 'no-log-column'
    | 'servers-as-columns'
    | 'not-a-term'
    | 'no-terms'
    | 'terms-missing'
    | 'unclear-term-row'
    | 'unclear-leader'
    | 'not-a-log'
    | 'hole'
    | 'pairs'
    | 'pair-order'
    | 'pair-indexes'
    | 'several-lists'
    | 'after-terms'
    | 'other-columns'
    | 'unclear-entries'
    | 'number-beside-list'
    | 'unclear-label'
    | 'no-name'
    | 'unknown-title'
    | 'log-as-number'
    | 'bad-name'
    | 'given-twice'
    | 'entries-as-objects'
    | 'unclear-empty-log'
    | 'unclear-commands'
    | 'bad-current-terms'
    | 'unknown-server'
    | 'two-leaders';
  /** The place: a line of the text, counted from 1, or the name of a server. */
  readonly line?: number;
  readonly name?: string;
  /** The part that was not understood. */
  readonly text?: string;
  readonly count?: number;
}

/** A choice that was made in reading a text, and that the user should know about. */
export type LogParseNote =
  /** `112` was read as 1 1 2. */
  | { readonly kind: 'read-as-digits'; readonly text: string }
  /** `11` was read as one entry from term 11. */
  | { readonly kind: 'read-as-one-term'; readonly text: string }
  /** A row that counts up from `first` was read as indexes. */
  | { readonly kind: 'header-skipped'; readonly first: number }
  /** A row 1 2 3 … was read as a log. */
  | { readonly kind: 'header-kept'; readonly text: string }
  /** A row such as `crashed: 2 3` was read as a log, although it could list servers. */
  | { readonly kind: 'crashed-as-log'; readonly text: string }
  | { readonly kind: 'first-column-as-names' | 'first-column-as-terms' | 'named-by-order' }
  | { readonly kind: 'pairs-as-logs' | 'outer-empty-log' | 'margin-skipped' }
  | { readonly kind: 'empty-row-skipped' }
  /** The columns with these titles cannot change an answer. */
  | { readonly kind: 'columns-skipped'; readonly columns: readonly string[] }
  /** A line that cannot change an answer, such as `Quiz 2`. */
  | { readonly kind: 'line-skipped'; readonly text: string }
  /** A label's words, such as `our leader`, were taken to state a role. */
  | { readonly kind: 'read-as-leader' | 'read-as-crashed'; readonly text: string }
  /** Every log starts with `text`, which was read as index 0. */
  | { readonly kind: 'placeholder-skipped'; readonly text: string }
  /** The entries have no terms, and were all given term 1. */
  | { readonly kind: 'term-assumed' }
  /** Which number of each pair, such as `(3,2)`, was read as the term. */
  | { readonly kind: 'term-first' | 'term-second' }
  /** Every log counts up, so its numbers could have been meant as indexes. */
  | { readonly kind: 'numbers-as-terms' };

export type ParsedLogs =
  | { readonly question: LogQuestion; readonly notes: readonly LogParseNote[] }
  | { readonly problem: LogInputProblem };
