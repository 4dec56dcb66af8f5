export { SpaceTimeDiagram } from './space-time-diagram.js';
