export { ClickedEntryHeadline } from './clicked-entry-headline.js';
export {
  explainOrStepThroughCauses,
  explainEntry,
  explainEvent,
  explainCurrentEvent,
} from './explain-actions.js';
export { CausesPanel } from './causes-panel.js';
export { LogCauseHighlights } from './log-highlights.js';
export { SpaceTimeCauseNumbers, SpaceTimeCauseHighlights } from './space-time-highlights.js';
export { StageCauseHighlights, StageCauseNumbers } from './stage-highlights.js';
