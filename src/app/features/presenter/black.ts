import { presentingWords } from '../../../i18n/catalogs/presenting.js';
import type { Raftarium } from '../../store/store.js';
import './black.css';

/** Covers the page with black until the next key or press. Meanwhile, the run pauses. */
export function goBlack(raftarium: Raftarium): void {
  const { playing, preferences, desk } = raftarium.store.getState();
  const windows = desk === null ? [window] : [window, desk];
  raftarium.pause();
  const black = document.createElement('dialog');
  black.className = 'black';
  black.ariaLabel = presentingWords[preferences.language].black;
  document.body.append(black);
  black.showModal();
  const note = Object.assign(document.createElement('p'), {
    className: 'desk-note',
    role: 'alert',
    textContent: black.ariaLabel,
  });
  desk?.document.body.append(note);

  function end(event: Event): void {
    // Auto-repeat of the key that started the blackout must not end it.
    if ('repeat' in event && event.repeat === true) return;
    event.preventDefault();
    event.stopPropagation();
    for (const one of windows) one.removeEventListener('keydown', end, { capture: true });
    // Closing it returns the focus.
    black.close();
    black.remove();
    note.remove();
    if (playing) raftarium.play();
  }
  for (const one of windows) one.addEventListener('keydown', end, { capture: true });
  for (const one of [black, note]) one.addEventListener('click', end);
}
