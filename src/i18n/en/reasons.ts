import { enBugReasons } from './reasons/bugs.js';
import { enCapabilityReasons } from './reasons/capabilities.js';
import { enCauseReasons } from './reasons/causes.js';
import { enConclusionReasons } from './reasons/conclusions.js';
import { enElectionReasons } from './reasons/elections.js';
import { enFaultReasons } from './reasons/faults.js';
import { enLogReasons } from './reasons/logs.js';
import { enStepReasons } from './reasons/steps.js';

/** The texts under a headline's title. Each has at most two sentences and about 25 words. */
export const enReasons = {
  ...enBugReasons,
  ...enElectionReasons,
  ...enLogReasons,
  ...enCapabilityReasons,
  ...enFaultReasons,
  ...enCauseReasons,
  ...enStepReasons,
  ...enConclusionReasons,
} as const;
