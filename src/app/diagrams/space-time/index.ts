export { SpaceTimeDiagram } from './space-time.js';
