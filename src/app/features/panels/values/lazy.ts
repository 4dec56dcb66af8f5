import { lazyModule } from '../../../ui/lazy-component.js';

const values = lazyModule(() => import('./values-view.js'));

export const loadValues = values.load;
export const StateMachineValuesView = values.component((module) => module.StateMachineValuesView);
export const LogsWithValues = values.component((module) => module.LogsWithValues);
