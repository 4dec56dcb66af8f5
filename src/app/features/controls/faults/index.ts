import './faults.css';

export { PartitionGroupNumbers } from './partition-preview.js';
export { ClickableNetworkLinks } from './clickable-links.js';
export { FrozenNodeMarkers } from './frozen-marker.js';
export { ManualModePanel } from './manual-mode-panel.js';
export { LinkInspector } from './link-inspector.js';
export { PartitionHeadline } from './partition-headline.js';
export { startManualMode, startPartitionTool, toggleManualMode } from './fault-tools.js';
