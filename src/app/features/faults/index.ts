import './faults.css';

export { GroupNumbers } from './chosen-groups.js';
export { FaultLayer, OddRings } from './fault-layer.js';
export { HandPanel } from './by-hand.js';
export { LinkInspector } from './link-inspector.js';
export { ToolCard } from './tool-card.js';
export { toggleHand } from './tools.js';
