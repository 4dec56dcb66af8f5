import type { Raftarium } from '../store/store.js';
import { tabOf } from '../store/state.js';

/** True if the panel has a separate column. The style sheet decides, depending on the available space. */
export function isApart(): boolean {
  const page = document.querySelector('.page');
  return page !== null && getComputedStyle(page).getPropertyValue('--panel') === 'apart';
}

/** Opens or closes the panel, and remembers the choice for the next visit. */
export function togglePanel(raftarium: Raftarium): void {
  const details = tabOf(raftarium.store.getState()) === 'log';
  raftarium.turnTo(details ? 'state' : 'log');
  if (isApart()) raftarium.prefer({ details });
}
