/*
 * Acting on a run can take a slow phone several frames. A button with `data-acts` is therefore first drawn as pressed,
 * and gets its click after that frame. Clicks that come from keys or scripts are not delayed.
 */
import type { WaitingTap } from '../store/actions/waiting-tap.js';
import { yieldToBrowser } from '../store/util/time-slicing.js';
import { installExtraPressGuard } from './extra-press-guard.js';

const ACTING_BUTTON = 'button[data-acts]:not([aria-disabled="true"])';

/** The events with which any further input starts. The waiting tap acts before them, which keeps the order. */
const INPUT_EVENTS = ['pointerdown', 'click', 'keydown', 'beforeinput'];

/** Call this before a window gets other listeners for input. Returns a function that removes the listeners. */
export function installTapFeedback(tap: WaitingTap, view: Window = window): () => void {
  function delayClick(click: MouseEvent): void {
    const isFromPointer = click.isTrusted && click.detail > 0;
    const button = isFromPointer ? (click.target as Element).closest(ACTING_BUTTON) : null;
    if (button === null) return;
    click.preventDefault();
    // The window's other listeners still run, so a step's animation ends now.
    click.stopPropagation();
    button.toggleAttribute('data-tapped', true);
    const act = tap.start(() => {
      button.dispatchEvent(new MouseEvent('click', click));
      // Do this last, because a listener that moves the focus would have to lay out the page again.
      button.toggleAttribute('data-tapped', false);
    });
    // The frame has been painted by the time the next task runs.
    view.requestAnimationFrame(() => void yieldToBrowser().then(act));
  }

  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  for (const type of INPUT_EVENTS) view.addEventListener(type, tap.finish, options);
  installExtraPressGuard(view, options);
  view.addEventListener('click', delayClick, options);
  return () => listeners.abort();
}
