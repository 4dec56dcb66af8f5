import { stepDownAlone } from './check-quorum.js';
import type { LaterPath, Procedures } from './extension.js';
import { continueChange, followConfiguration, reconfigure } from './members.js';
import type { RaftRequest, ReplyInput } from './messages.js';
import { receivePreVote, receivePreVoteReply, startPreVote } from './pre-vote.js';
import { receiveRead, settleReads } from './reads.js';
import { compact, offerSnapshot, receiveSnapshot, receiveSnapshotReply } from './snapshots.js';
import { heedReply } from './terms.js';
import { receiveTimeoutNow } from './timeout-now.js';
import { continueTransfer, giveUpTransfer, startTransfer } from './transfer.js';
import type { Turn } from './step-context.js';

/** Both sides of each RPC: what its receiver does, and what its caller does with the reply. */
const RPCS: {
  readonly [Path in LaterPath]: {
    readonly request: (turn: Turn, request: RaftRequest<Path>['body']) => void;
    readonly reply: (turn: Turn, reply: ReplyInput<Path>) => void;
  };
} = {
  '/pre_vote': { request: receivePreVote, reply: receivePreVoteReply },
  '/timeout_now': {
    request: receiveTimeoutNow,
    reply: (turn, { body }) => void heedReply(turn, body.term, '/timeout_now'),
  },
  '/install_snapshot': { request: receiveSnapshot, reply: receiveSnapshotReply },
};

/** Every node answers every RPC. Capabilities only decide who sends one. */
export const procedures: Procedures = {
  request: (turn, { path, body }) => RPCS[path].request(turn, body),
  reply: (turn, reply) => RPCS[reply.path].reply(turn, reply),

  take(turn, input) {
    if (input.kind === 'read') receiveRead(turn, input);
    else if (input.kind === 'transfer') startTransfer(turn, input.to);
    else if (input.kind === 'compact') compact(turn, input);
    else reconfigure(turn, input);
  },

  conclude(turn, was) {
    const { leadership, log } = turn.node;
    if (leadership === null) return followConfiguration(turn, was);
    if (log.configured !== null) continueChange(turn);
    settleReads(turn);
    continueTransfer(turn);
  },

  checkLeadership(turn) {
    giveUpTransfer(turn);
    stepDownAlone(turn);
  },

  startPreVote,
  offerSnapshot,
};
