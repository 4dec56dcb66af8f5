export { Asked } from './asked.js';
export { askWhy, explainEntry, explainEvent, explainHere } from './asking.js';
export { CausesPanel } from './causes-panel.js';
export { LitCells } from './lit-cells.js';
export { LitLanes, LitSpots } from './lit-lanes.js';
export { LitStage, StepNumbers } from './lit-stage.js';
export { LitTimeline } from './lit-timeline.js';
