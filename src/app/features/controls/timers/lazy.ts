import { lazyComponent } from '../../../ui/lazy-component.js';

export const TimerHandles = lazyComponent(
  async () => (await import('./timer-handles.js')).TimerHandles,
  null,
);
