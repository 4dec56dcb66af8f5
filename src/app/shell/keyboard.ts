import type { Raftarium } from '../store/store.js';
import { isFramed } from '../ui/is-embedded.js';
import { handBack } from '../features/embed/forward-keys.js';
import { leaveField } from './lost-focus.js';
import { actionOf } from './shortcuts.js';

/** Handles the keyboard shortcuts of a window of the page. Returns a function that removes them. */
export function listenToKeys(raftarium: Raftarium, page: Document = document): () => void {
  const { store } = raftarium;
  let byPointer = false;

  /**
   * Handles the keys of a presentation clicker before any control sees them, so they work wherever the last click was.
   * Lists and sliders keep the arrow keys if they were focused by keyboard.
   */
  function beforeControls(event: KeyboardEvent): void {
    const { key, target } = event;
    if (key === 'Tab') byPointer = false;
    if (isModified(event) || page.querySelector('dialog[open]') !== null) return;
    const typing = isText(target);
    const leavesField = typing && key === 'Escape';
    const steps = /^Page(Down|Up)$/.test(key) || (byPointer && !typing && key.startsWith('Arrow'));
    const { presenting, preferences } = store.getState();
    const blackens = preferences.letterKeys && isChoice(target) && /^[b.]$/i.test(key);
    if (!leavesField && !steps && !blackens) return;
    if (leavesField && !byPointer && matches(target, '*')) leaveField(target);
    else if (byPointer || (typing && presenting)) blur(target);
    if (byPointer && isFramed() && key.startsWith('Page')) {
      take(event, () => handBack(event));
      return;
    }
    const act = leavesField ? () => {} : actionOf(raftarium, event);
    if (act !== null) take(event, act);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const { key, target } = event;
    if (isModified(event) || event.defaultPrevented) return;
    if (page.querySelector('dialog[open], :popover-open') !== null) return;
    if (isText(target) || (isChoice(target) && key !== 'Escape')) return;
    if (key === ' ' && isPressable(target)) return;
    const isCharacter = key.length === 1 && key !== ' ';
    if (isCharacter && !store.getState().preferences.letterKeys) return;
    const act = actionOf(raftarium, event);
    if (act !== null) take(event, act);
  }

  /** In a lecture, the next key after a command comes from the clicker. */
  function onSubmit(): void {
    if (store.getState().presenting && isText(page.activeElement)) blur(page.activeElement);
  }

  function onPointerDown(): void {
    byPointer = true;
  }

  page.addEventListener('keydown', beforeControls, { capture: true });
  page.addEventListener('keydown', onKeyDown);
  page.addEventListener('pointerdown', onPointerDown, { capture: true });
  page.addEventListener('click', giveUpFocus);
  page.addEventListener('submit', onSubmit);
  return () => {
    page.removeEventListener('keydown', beforeControls, { capture: true });
    page.removeEventListener('keydown', onKeyDown);
    page.removeEventListener('pointerdown', onPointerDown, { capture: true });
    page.removeEventListener('click', giveUpFocus);
    page.removeEventListener('submit', onSubmit);
  };
}

function take(event: KeyboardEvent, act: () => void): void {
  event.preventDefault();
  event.stopPropagation();
  act();
}

function isModified({ ctrlKey, metaKey, altKey, isComposing }: KeyboardEvent): boolean {
  return ctrlKey || metaKey || altKey || isComposing;
}

/** Works for elements of any window, unlike `instanceof`. */
function matches(target: EventTarget | null, selector: string): target is HTMLElement {
  return target !== null && 'matches' in target && (target as Element).matches(selector);
}

const CHOICES = '[type="range"], [type="radio"]';

/** True if keys at this element type text. */
function isText(target: EventTarget | null): boolean {
  return matches(
    target,
    `input:not([type="checkbox"], ${CHOICES}), textarea, [contenteditable="true"]`,
  );
}

/** True if keys at this element change its value. */
function isChoice(target: EventTarget | null): boolean {
  return matches(target, `select, ${CHOICES}`);
}

/** True if the space bar activates the focused element. */
function isPressable(target: EventTarget | null): boolean {
  return matches(target, 'button, input, a[href], summary');
}

function blur(target: EventTarget | null): void {
  if (matches(target, '*')) target.blur();
}

/**
 * After a mouse click, a button loses the focus, so the space bar plays the run instead of pressing the button
 * again. A frame returns the focus to the page around it, so a clicker still moves its slides.
 */
function giveUpFocus({ detail, target }: MouseEvent): void {
  if (detail === 0 || !matches(target, '*')) return;
  // A button that opens fields keeps the focus, so it can return there.
  target.closest<HTMLElement>('button:not([popovertarget]), [role="button"]')?.blur();
  const needsKeys = isText(document.activeElement) || isChoice(document.activeElement);
  if (isFramed() && !needsKeys) window.parent.focus();
}
