import { lazyComponent } from '../../ui/lazy-component.js';

const loadStateMachine = () => import('./index.js');

export const StateMachineView = lazyComponent(
  async () => (await loadStateMachine()).StateMachineView,
);
export const StateMachineViewButton = lazyComponent(
  async () => (await loadStateMachine()).StateMachineViewButton,
  null,
);
