import type { Raftarium } from '../store/store.js';
import { visiblePanelTab } from '../store/app-state.js';

/** True if the panel has a separate column. The style sheet decides, depending on the available space. */
export function hasSidePanel(): boolean {
  const page = document.querySelector('.page');
  return page !== null && getComputedStyle(page).getPropertyValue('--panel') === 'apart';
}

/** Opens or closes the panel, and remembers the choice for the next visit. */
export function toggleDetailsPanel(raftarium: Raftarium): void {
  const details = visiblePanelTab(raftarium.store.getState()) === 'log';
  raftarium.selectTab(details ? 'state' : 'log');
  if (hasSidePanel()) raftarium.updatePreferences({ details });
}
