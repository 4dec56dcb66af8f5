import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import type { Raftarium } from '../../../store/store.js';
import './black-screen.css';

/** Covers the page with black until the next key or press. Meanwhile, the run pauses. */
export function blackOutScreen(raftarium: Raftarium): void {
  const { playing, preferences, presenterWindow } = raftarium.store.getState();
  const windows = presenterWindow === null ? [window] : [window, presenterWindow];
  if (playing) raftarium.togglePlayback();
  const overlay = document.createElement('dialog');
  overlay.className = 'black';
  overlay.ariaLabel = presenterWords[preferences.language].black;
  document.body.append(overlay);
  overlay.showModal();
  const note = Object.assign(document.createElement('p'), {
    className: 'presenter-note',
    role: 'alert',
    textContent: overlay.ariaLabel,
  });
  presenterWindow?.document.body.append(note);

  function restore(event: Event): void {
    // Auto-repeat of the key that started the blackout must not end it.
    if ('repeat' in event && event.repeat === true) return;
    event.preventDefault();
    event.stopPropagation();
    for (const target of windows) target.removeEventListener('keydown', restore, { capture: true });
    // Closing the dialog before removing it restores the previous focus.
    overlay.close();
    overlay.remove();
    note.remove();
    if (playing) raftarium.play();
  }
  for (const target of windows) target.addEventListener('keydown', restore, { capture: true });
  for (const target of [overlay, note]) target.addEventListener('click', restore);
}
