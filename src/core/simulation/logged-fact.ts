import type { NodeId } from '../raft/node.js';

/** What a line in a real server's log file says. It holds whichever other lines are missing. */
export interface LoggedAct {
  readonly act:
    | 'begins'
    | 'starts'
    | 'stops'
    | 'falls-silent'
    | 'members'
    | 'follower'
    | 'pre-candidate'
    | 'candidate'
    | 'leader'
    | 'asks'
    | 'grants'
    | 'rejects'
    | 'ignores'
    | 'gets-vote'
    | 'gets-rejection'
    | 'sees-term'
    | 'finds-newer-term'
    | 'ignores-old-term'
    | 'follows'
    | 'loses-leader'
    | 'times-out'
    | 'loses-quorum'
    | 'cannot-reach';
  readonly term?: number | undefined;
  readonly isPreVote?: boolean;
  /** Why the server did not give its vote, if the line shows that. */
  readonly reason?: 'has-leader' | 'has-voted' | 'log-behind' | 'not-voter' | undefined;
  /** The last entries of the candidate's log and the server's own. */
  readonly ends?: Readonly<Record<'index' | 'logTerm' | 'ownIndex' | 'ownTerm', number>>;
}

/** A line of a log file. Unlike a `RaftFact`, it claims no rule, timer or majority. */
export interface LoggedFact extends LoggedAct {
  readonly kind: 'logged';
  readonly node: NodeId;
  readonly peer: NodeId | null;
}
