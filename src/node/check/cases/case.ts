import type { CaseDescription } from '../case-result.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

/**
 * A case controls only timeouts, clients and the network. Every message that the node gets comes from a correct server
 * in the simulator, so a case cannot describe an impossible history.
 */
export interface Case extends CaseDescription {
  readonly servers: 3 | 5;
  /**
   * The names of prerequisite cases. If one of them fails, this case is skipped, because it would only show the
   * consequences.
   */
  readonly needs?: readonly string[];
  /** True if the cases that depend on this one are skipped even when it is only undecided. */
  readonly mustPass?: true;
  readonly options?: readonly ('--submit' | '--durable')[];
  /**
   * True if a slow machine could cause a failure. Such a case counts as broken only if it fails several times without
   * passing.
   */
  readonly dependsOnTiming?: true;
  /** True if the case also helps with a node that does not start elections yet. */
  readonly needsOnlyReplies?: true;
  /**
   * Runs the case, and throws unless the node passes. The first case resolves with the node's election timeouts in ms,
   * and the others with nothing.
   */
  play(node: TestedNode, others: SimulatedPeers): Promise<readonly number[] | void>;
}
