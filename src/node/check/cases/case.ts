import type { CaseDescription } from '../case-result.js';
import type { OtherServers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

/**
 * A case controls only timeouts, clients and the network. Every message that the node gets comes from a correct server
 * in the simulator, so a case cannot describe an impossible history.
 */
export interface Case extends CaseDescription {
  readonly servers: 3 | 5;
  /** Earlier cases. If one of them is broken, this one would only show its consequences. */
  readonly needs?: readonly string[];
  /** True if the cases that need this one are also left out when it is undecided. */
  readonly mustPass?: true;
  readonly options?: readonly ('--submit' | '--durable')[];
  /** True if a slow machine could cause a single failure. Such a case must fail several times, and never pass. */
  readonly dependsOnTiming?: true;
  /** True if the case also helps with a node that does not start elections yet. */
  readonly needsOnlyReplies?: true;
  /** Only the first case resolves with a value: the node's election timeouts in ms. */
  play(node: TestedNode, others: OtherServers): Promise<readonly number[] | void>;
}
