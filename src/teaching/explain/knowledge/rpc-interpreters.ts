import type { RpcPath } from '../../../core/raft/messages.js';
import type { ExchangeBodiesByPath, Exchange } from '../../../core/simulation/exchange.js';
import {
  learnFromPreVote,
  learnFromRequestVote,
  learnFromAppendReply,
  learnFromSnapshotReply,
  learnFromAppendEntries,
  learnFromTimeoutNow,
  learnFromInstallSnapshot,
  learnFromReplyTerm,
  learnFromVoteReply,
  type ReceiverLogAndTime,
  type PeerKnowledge,
} from './knowledge-from-messages.js';

/** The meaning of a reply that has not arrived yet, or the reason why there is none. */
export type ExpectedReplyOutcome =
  | {
      readonly says: 'later-term' | 'vote' | 'no-vote' | 'support' | 'no-support';
      readonly term: number;
    }
  /**
   * `match`: the logs match up to `index`. `no-match`: the follower rejects the request because the logs do not match
   * there.
   */
  | { readonly says: 'match' | 'no-match'; readonly index: number }
  | { readonly says: 'done' | 'nothing' | 'not-committed' | 'not-confirmed' | 'not-passed-on' };

type KnowledgeUpdate<Path extends RpcPath> = (
  peer: PeerKnowledge,
  exchange: Exchange<Path>,
  receiver: ReceiverLogAndTime,
) => PeerKnowledge;

/** How to interpret the request and the reply of each RPC. */
export const RPC_INTERPRETERS: {
  readonly [Path in RpcPath]: {
    /** A request tells its receiver about the sender, and a reply tells the caller about the receiver. */
    readonly request: KnowledgeUpdate<Path>;
    readonly reply: KnowledgeUpdate<Path>;
    /** The meaning of a reply from the same term. */
    readonly expected: (
      reply: ExchangeBodiesByPath[Path]['reply'],
      request: ExchangeBodiesByPath[Path]['request'],
    ) => ExpectedReplyOutcome;
  };
} = {
  '/request_vote': {
    request: learnFromRequestVote,
    reply: learnFromVoteReply,
    expected: ({ voteGranted }, { term }) => ({ says: voteGranted ? 'vote' : 'no-vote', term }),
  },
  '/append_entries': {
    request: learnFromAppendEntries,
    reply: learnFromAppendReply,
    expected: ({ success, matchIndex }, { prevLogIndex }) =>
      success ? { says: 'match', index: matchIndex } : { says: 'no-match', index: prevLogIndex },
  },
  '/pre_vote': {
    request: learnFromPreVote,
    reply: learnFromReplyTerm,
    expected: ({ voteGranted }, { term }) => ({
      says: voteGranted ? 'support' : 'no-support',
      term,
    }),
  },
  '/timeout_now': {
    request: learnFromTimeoutNow,
    reply: learnFromReplyTerm,
    expected: () => ({ says: 'done' }),
  },
  '/install_snapshot': {
    request: learnFromInstallSnapshot,
    reply: learnFromSnapshotReply,
    expected: (_, { lastIncludedIndex: index }) => ({ says: 'match', index }),
  },
};
