import type { Input, PaperRequest, RaftRequest, ReplyInput, RpcPath } from './messages.js';
import type { NodeId, RaftNode } from './node.js';
import type { Rules } from './rules.js';
import type { Turn } from './step-context.js';

export type LaterPath = Exclude<RpcPath, PaperRequest['path']>;

/** The procedures that Figure 2 does not have. */
export interface Procedures {
  request<Path extends LaterPath>(turn: Turn, request: RaftRequest<Path>): void;
  reply<Path extends LaterPath>(turn: Turn, reply: ReplyInput<Path>): void;
  take(
    turn: Turn,
    input: Exclude<Input, { kind: 'deadline' | 'command' | 'request' | 'reply' }>,
  ): void;
  /** Draws the consequences of a step for members, reads and transfers. */
  conclude(turn: Turn, was: RaftNode): void;
  startPreVote(turn: Turn): void;
  /** Runs before each heartbeat, and can end a transfer or the leadership. */
  checkLeadership(turn: Turn): void;
  offerSnapshot(turn: Turn, follower: NodeId, askedAt: number): void;
}

interface Extension extends Procedures {
  /** The list with everything that it needs; null if a name is unknown or excludes another. */
  resolve<Name extends string>(names: readonly Name[]): readonly Name[] | null;
  withCapabilities(rules: Rules, names: readonly string[]): Rules;
}

/** Set by `capabilities.ts`. The page opens without it, and fetches it with everything that can name a capability. */
let known: Extension | null = null;

export function extendWith(given: Extension): void {
  known = given;
}

export function extension(): Extension {
  if (known === null) throw new Error('capabilities.ts has not been imported');
  return known;
}
