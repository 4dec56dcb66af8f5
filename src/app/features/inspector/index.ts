export { MessageInspector } from './message-inspector.js';
export { NodeInspector } from './node-inspector.js';
