import './faults.css';

export { PartitionGroupNumbers } from './chosen-groups.js';
export { StageFaultLayer, FrozenAndClockRateMarks } from './fault-layer.js';
export { ManualModePanel } from './by-hand.js';
export { LinkInspector } from './link-inspector.js';
export { FaultToolInstructions } from './tool-card.js';
export { toggleManualMode } from './tools.js';
