export { UncommittedEntryHeadline } from './asked.js';
export {
  explainOrStepThroughCauses,
  explainEntry,
  explainEvent,
  explainCurrentEvent,
} from './asking.js';
export { CausesPanel } from './causes-panel.js';
export { LogCauseHighlights } from './lit-cells.js';
export { SpaceTimeCauseNumbers, SpaceTimeCauseHighlights } from './lit-lanes.js';
export { StageCauseHighlights, StageCauseNumbers } from './lit-stage.js';
export { TimelineCauseHighlights } from './lit-timeline.js';
