export { StateMachineView } from './fold.js';
export { StateMachineViewButton } from './to-fold.js';
