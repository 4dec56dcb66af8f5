import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadBugLab = () => import('./index.js');

export const ViolationHeadline = lazyComponent(async () => (await loadBugLab()).ViolationHeadline);
export const ViolationPanel = lazyComponent(async () => (await loadBugLab()).ViolationPanel);
export const PanicPanel = lazyComponent(async () => (await loadBugLab()).PanicPanel);
