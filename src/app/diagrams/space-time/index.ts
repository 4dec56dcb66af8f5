export { SpaceTime } from './space-time.js';
