import type { BugName } from '../edits/bugs.js';
import type { NodeId } from '../raft/node.js';

/** An action that a server takes or omits in an event. It is used to compare edited rules with correct Raft. */
export type ServerBehaviour =
  | { readonly does: PlainConduct }
  | {
      readonly does: 'win' | 'stay-leader' | 'campaign' | 'adopt-term' | 'keep-term' | 'lose-term';
      readonly term: number;
    }
  | {
      readonly does:
        | 'vote'
        | 'vote-again'
        | 'keep-vote'
        | 'forget-vote'
        | 'deny-vote'
        | 'deny-second-vote'
        | 'deny-older-log';
      readonly peer: NodeId;
      readonly term: number;
    }
  | { readonly does: 'count-copies' | 'resend'; readonly peer: NodeId; readonly index: number }
  | {
      readonly does:
        | 'accept'
        | 'reject'
        | 'reject-past-end'
        | 'count-no-copies'
        | 'keep-position'
        | 'send-timeout-now'
        | 'await-successor';
      readonly peer: NodeId;
    }
  | { readonly does: 'commit' | 'set-commit' | 'commit-nothing' | 'hint'; readonly index: number }
  | { readonly does: 'report-match'; readonly index: number }
  | { readonly does: 'await-majority'; readonly voters: readonly NodeId[]; readonly index: number }
  | { readonly does: 'delete' | 'lose'; readonly from: number; readonly to: number }
  | { readonly does: 'store'; readonly index: number; readonly term: number }
  | { readonly does: 'count-votes' | 'send-entries' | 'save-sessions'; readonly count: number }
  | { readonly does: 'use-voters'; readonly voters: readonly NodeId[] }
  | { readonly does: 'hold-value' | 'save-value'; readonly key: string; readonly value: string }
  | { readonly does: 'lack-value' | 'omit-value'; readonly key: string }
  | { readonly does: 'set-timer' | 'set-heartbeat' | 'date-contact'; readonly ms: number };

type PlainConduct =
  | 'panic'
  | 'run'
  | 'step-down'
  | 'await-votes'
  | 'follow'
  | 'refuse-request'
  | 'keep-entries'
  | 'store-nothing'
  | 'await-own-term'
  | 'use-joint'
  | 'keep-voters'
  | 'answer-read'
  | 'confirm-read'
  | 'delay-read'
  | 'record-request'
  | 'record-no-request'
  | 'end-transfer'
  | 'give-no-hint'
  | 'keep-timer'
  | 'run-no-timer'
  | 'remember-copies'
  | 'forget-copies'
  | 'track-contact'
  | 'track-no-contact'
  | 'assume-leader'
  | 'assume-no-leader';

/**
 * Records that a server behaved differently than it would under the unedited rules. This fact occurs only in
 * `Moment.feed`.
 */
export interface DeviationFact {
  readonly kind: 'deviated';
  readonly node: NodeId;
  /** The known bug that caused the deviation, or null for a user's edit, which may be harmless. */
  readonly bug: BugName | null;
  readonly actual: ServerBehaviour;
  readonly correct: ServerBehaviour;
  /** True if the server did the same in its last deviation. */
  readonly isRepeat: boolean;
}
