import { zhBugReasons } from './reasons/bugs.js';
import { zhCapabilityReasons } from './reasons/capabilities.js';
import { zhCauseReasons } from './reasons/causes.js';
import { zhConclusionReasons } from './reasons/conclusions.js';
import { zhElectionReasons } from './reasons/elections.js';
import { zhFaultReasons } from './reasons/faults.js';
import { zhLogReasons } from './reasons/logs.js';
import { zhStepReasons } from './reasons/steps.js';

/** The texts under a headline's title. Each has at most two sentences and about 25 words. */
export const zhReasons = {
  ...zhBugReasons,
  ...zhElectionReasons,
  ...zhLogReasons,
  ...zhCapabilityReasons,
  ...zhFaultReasons,
  ...zhCauseReasons,
  ...zhStepReasons,
  ...zhConclusionReasons,
} as const;
