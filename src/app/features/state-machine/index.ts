export { StateMachineView } from './state-machine-view.js';
export { StateMachineViewButton } from './state-machine-view-button.js';
