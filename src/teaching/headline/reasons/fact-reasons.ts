import type { Fact } from '../../../core/simulation/facts.js';
import { listBugReasons } from './bug-reasons.js';
import { listCapabilityReasons } from './capability-reasons.js';
import { listElectionReasons } from './election-reasons.js';
import { listFaultReasons } from './fault-reasons.js';
import { listLogReasons } from './log-reasons.js';
import { listRealServerReasons } from './real-server-reasons.js';

/**
 * Lists the reasons that follow from a fact alone, without its event or its run. They end the list of a step, and Why?,
 * Inspect and Predict show the first of them. For example, a vote gets "S3 has no other vote on record for term 3, and
 * S1's log is not behind its own."
 */
export const listFactReasons = (fact: Fact) => [
  ...listBugReasons(fact),
  ...listElectionReasons(fact),
  ...listLogReasons(fact),
  ...listCapabilityReasons(fact),
  ...listFaultReasons(fact),
  ...listRealServerReasons(fact),
];
