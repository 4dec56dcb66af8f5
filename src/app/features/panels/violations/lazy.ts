import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadViolations = () => import('./index.js');

export const ViolationHeadline = lazyComponent(
  async () => (await loadViolations()).ViolationHeadline,
);
export const ViolationPanel = lazyComponent(async () => (await loadViolations()).ViolationPanel);
export const PanicPanel = lazyComponent(async () => (await loadViolations()).PanicPanel);
