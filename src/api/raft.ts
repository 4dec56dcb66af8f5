import type { StepClockAndTimeouts, RaftInput } from '../core/raft/messages.js';
import type { RaftNode } from '../core/raft/node.js';
import { FIGURE_2_RULES } from '../core/raft/rules.js';
import { step } from '../core/raft/step.js';
import {
  crashServer,
  createRaftServer,
  startRaftServer,
  type RaftServer,
} from '../core/server/raft-server.js';
import { parseArgument } from './parse-argument.js';
import { inputValidator, nodeOptionsValidator, timeValidator } from './node-argument-validators.js';
import type { Input, NodeOptions, Reply, Send, Time } from './node-input.js';
import type { Entry, NodeState } from './node-state.js';
import { toNodeState } from './to-node-state.js';

export type * from './node-input.js';
export type { Entry, NodeState };

/** The results of one step. */
export interface Step {
  readonly node: Node;
  /** Requests to send. */
  readonly sends: readonly Send[];
  /** The reply to a request, else null. */
  readonly reply: Reply | null;
  /** Entries to apply to the state machine, in order. */
  readonly applied: readonly Entry[];
}

/** One Raft node. It never changes: each step returns the next one. */
export interface Node {
  readonly state: NodeState;
  step(input: Input, time: Time): Step;
  /** Returns the node after a crash and a restart. Only the persistent state of Figure 2 survives. */
  restart(time: Time): Node;
}

/** Creates a node and starts it as a follower. Like `step`, it throws a TypeError that names each wrong field. */
export function createNode(options: NodeOptions, time: Time): Node {
  const { id, peers, ...disk } = parseArgument('options', nodeOptionsValidator, options);
  if (peers.includes(id)) throw new TypeError(`options.peers: ${id} cannot be its own peer.`);
  return startNode(createRaftServer(id, peers, disk), time);
}

function startNode(server: RaftServer, time: Time): Node {
  return wrapServer(startRaftServer(server, toStepTiming(time), FIGURE_2_RULES));
}

function wrapServer(server: RaftServer): Node {
  const { node } = server;
  let state: NodeState | null = null;
  return {
    get state() {
      return (state ??= toNodeState(node));
    },
    step(input, time) {
      const raftInput = toRaftInput(parseArgument('input', inputValidator, input));
      const timing = toStepTiming(time);
      const { node: next, sends, reply } = step(node, raftInput, timing, FIGURE_2_RULES);
      return {
        node: next === node ? this : wrapServer({ ...server, node: next }),
        // The casts are safe, because `Send` and `Reply` cover both RPCs of Figure 2.
        sends: sends.map((send) => ({ ...send, sentAt: time.now }) as Send),
        reply: reply as Reply | null,
        applied: entriesAppliedSince(node, next),
      };
    },
    restart: (time) => startNode(crashServer(server, FIGURE_2_RULES), time),
  };
}

const DEFAULT_HEARTBEAT_INTERVAL_MS = 100;

const toStepTiming = (time: Time): StepClockAndTimeouts => ({
  heartbeatInterval: DEFAULT_HEARTBEAT_INTERVAL_MS,
  ...parseArgument('time', timeValidator, time),
});

function entriesAppliedSince({ lastApplied }: RaftNode, next: RaftNode): readonly Entry[] {
  return next.log
    .slice(lastApplied + 1, next.lastApplied)
    .map(({ term, command }) => ({ term, command }));
}

function toRaftInput(input: Input): RaftInput {
  if (input.kind === 'timeout') return { kind: 'deadline' };
  if (input.kind !== 'reply') return input;
  const { to: from, path, body: request, sentAt } = input.send;
  return { kind: 'reply', from, path, request, sentAt, body: input.body } as RaftInput;
}
