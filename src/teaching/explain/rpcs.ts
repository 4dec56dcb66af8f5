import type { RpcPath } from '../../core/raft/messages.js';
import type { Calls, Exchange } from '../../core/simulation/exchange.js';
import {
  ofAsker,
  ofCandidate,
  ofFollower,
  ofInstaller,
  ofLeader,
  ofPredecessor,
  ofSnapshot,
  ofTerm,
  ofVoter,
  type Ear,
  type Known,
} from './knowledge-from-messages.js';

/** The meaning of a reply that has not arrived yet, or the reason why there is none. */
export type Expected =
  | {
      readonly says: 'later-term' | 'vote' | 'no-vote' | 'support' | 'no-support';
      readonly term: number;
    }
  /** The logs match up to this index. A request that starts further on will be rejected. */
  | { readonly says: 'match' | 'no-match'; readonly index: number }
  | { readonly says: 'done' | 'nothing' | 'not-committed' | 'not-confirmed' | 'not-passed-on' };

type Hear<Path extends RpcPath> = (known: Known, exchange: Exchange<Path>, ear: Ear) => Known;

/** How to interpret the request and the reply of each RPC. */
export const rpcs: {
  readonly [Path in RpcPath]: {
    /** A request tells its receiver about the sender, and a reply tells the caller about the receiver. */
    readonly request: Hear<Path>;
    readonly reply: Hear<Path>;
    /** The meaning of a reply from the same term. */
    readonly expected: (reply: Calls[Path]['reply'], request: Calls[Path]['request']) => Expected;
  };
} = {
  '/request_vote': {
    request: ofCandidate,
    reply: ofVoter,
    expected: ({ voteGranted }, { term }) => ({ says: voteGranted ? 'vote' : 'no-vote', term }),
  },
  '/append_entries': {
    request: ofLeader,
    reply: ofFollower,
    expected: ({ success, matchIndex }, { prevLogIndex }) =>
      success ? { says: 'match', index: matchIndex } : { says: 'no-match', index: prevLogIndex },
  },
  '/pre_vote': {
    request: ofAsker,
    reply: ofTerm,
    expected: ({ voteGranted }, { term }) => ({
      says: voteGranted ? 'support' : 'no-support',
      term,
    }),
  },
  '/timeout_now': {
    request: ofPredecessor,
    reply: ofTerm,
    expected: () => ({ says: 'done' }),
  },
  '/install_snapshot': {
    request: ofSnapshot,
    reply: ofInstaller,
    expected: (_, { lastIncludedIndex: index }) => ({ says: 'match', index }),
  },
};
