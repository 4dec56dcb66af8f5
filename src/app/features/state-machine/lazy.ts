import { fetched } from '../../ui/lazy-component.js';

const loadStateMachine = () => import('./index.js');

export const Fold = fetched(async () => (await loadStateMachine()).Fold);
export const ToFold = fetched(async () => (await loadStateMachine()).ToFold, null);
