import type { CaseDescription } from '../case-result.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

/**
 * A case controls only timeouts, clients and the network. Every message that the node gets comes from a correct server
 * in the simulator, so a case cannot describe an impossible history.
 */
export interface Case extends CaseDescription {
  readonly servers: 3 | 4 | 5;
  /**
   * True if a correct program need not run with this many servers. Only a wrong message then fails the case. If the
   * program does not start, crashes or ignores a server, the case is left out.
   */
  readonly isSizeOptional?: true;
  /**
   * The names of prerequisite cases. If one of them fails, this case is skipped, because it would only show the
   * consequences. List only the rules that this case relies on.
   */
  readonly needs?: readonly string[];
  /** True if the cases that depend on this one are skipped even when the node only leaves it undecided. */
  readonly mustPass?: true;
  readonly options?: readonly ('--submit' | '--durable')[];
  /**
   * True if a slow machine could cause a failure. Such a case counts as broken only if it fails several times without
   * passing.
   */
  readonly dependsOnTiming?: true;
  /** True if the case also helps with a node that does not start elections yet. */
  readonly needsOnlyReplies?: true;
  /** A case with several plays passes if each of them does. */
  readonly play: Play | readonly Play[];
}

/**
 * Runs a case on a fresh node. The checker judges every message of it (`findWrongMessage`), so a play checks only what
 * single messages cannot show, such as an election that never starts. It throws if the node fails such a check. The
 * first case resolves with the node's election timeouts in ms, and the others with nothing.
 */
export type Play = (node: TestedNode, others: SimulatedPeers) => Promise<readonly number[] | void>;

export const playsOf = ({ play }: Pick<Case, 'play'>): readonly Play[] => [play].flat();
