import type { Raftarium } from '../store/store.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { shortcutKeyOf } from '../ui/shortcut-key.js';
import { forwardKeyToParentPage } from '../features/embed/forward-keys.js';
import { moveFocusOutOfField } from './focus-recovery.js';
import { shortcutActionFor } from './shortcuts.js';

/** Handles the keyboard shortcuts of a window of the page. Returns a function that removes them. */
export function installKeyboardShortcuts(
  raftarium: Raftarium,
  page: Document = document,
): () => void {
  const { store } = raftarium;
  let isFocusFromPointer = false;

  /**
   * Handles the keys of a presentation clicker before any control sees them, so they work wherever the last click was.
   * Lists and sliders keep the arrow keys if they were focused by keyboard.
   */
  function onKeyDownCapture(event: KeyboardEvent): void {
    const { shiftKey, target } = event;
    const key = shortcutKeyOf(event);
    if (key === 'Tab') isFocusFromPointer = false;
    if (key === null || page.querySelector('dialog[open]') !== null) return;
    if (isPlaybackKeyAtControl(key, target)) {
      const action = shortcutActionFor(raftarium, { key, shiftKey });
      if (isFocusFromPointer && !isTextField(target)) blur(target);
      if (action !== null) runShortcut(event, action);
      return;
    }
    const isTyping = isTextField(target);
    const leavesField = isTyping && key === 'Escape';
    const isFreeArrow = isFocusFromPointer && !isTyping && key.startsWith('Arrow');
    const isStepKey = /^Page(Down|Up)$/.test(key) || isFreeArrow;
    const { presenting, preferences } = store.getState();
    const isBlackScreenKey = preferences.letterKeys && isChoiceField(target) && /^[b.]$/i.test(key);
    if (!leavesField && !isStepKey && !isBlackScreenKey) return;
    if (leavesField && !isFocusFromPointer && matches(target, '*')) moveFocusOutOfField(target);
    else if (isFocusFromPointer || (isTyping && presenting)) blur(target);
    if (isFocusFromPointer && isEmbedded() && key.startsWith('Page')) {
      runShortcut(event, () => forwardKeyToParentPage(event));
      return;
    }
    const action = leavesField ? () => {} : shortcutActionFor(raftarium, { key, shiftKey });
    if (action !== null) runShortcut(event, action);
  }

  /** Space presses a control only if the keyboard led there. An empty request has no use for it, or for ← and →. */
  function isPlaybackKeyAtControl(key: string, target: EventTarget | null): boolean {
    if (store.getState().sheet !== null) return false;
    if (matches(target, '.client-form input:placeholder-shown'))
      return [' ', 'ArrowLeft', 'ArrowRight'].includes(key);
    return key === ' ' && isFocusFromPointer && !isTextField(target);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const { shiftKey, target } = event;
    const key = shortcutKeyOf(event);
    if (key === null || event.defaultPrevented) return;
    if (page.querySelector('dialog[open]') !== null) return;
    if (isTextField(target) || (isChoiceField(target) && key !== 'Escape')) return;
    if (key === ' ' && isPressable(target)) return;
    const isCharacter = key.length === 1 && key !== ' ';
    if (isCharacter && !store.getState().preferences.letterKeys) return;
    const menu = page.querySelector(':popover-open');
    const action =
      menu === null ? shortcutActionFor(raftarium, { key, shiftKey }) : menuActionFor(menu, key);
    if (action !== null) runShortcut(event, action);
  }

  /** In a lecture, the next key after a command comes from the clicker. */
  function blurAfterSubmit({ target }: MouseEvent): void {
    if (!matches(target, '[type="submit"], [type="submit"] *')) return;
    if (store.getState().presenting && isTextField(page.activeElement)) blur(page.activeElement);
  }

  function onPointerDown(): void {
    isFocusFromPointer = true;
  }

  const listeners = new AbortController();
  const { signal } = listeners;
  // Every input acts on the result of the last step. Screen readers send a click without a pointer or key event.
  for (const type of ['keydown', 'pointerdown', 'click', 'wheel'])
    page.defaultView?.addEventListener(type, () => raftarium.finishStepAnimation(), {
      capture: true,
      passive: true,
      signal,
    });
  page.defaultView?.addEventListener('keydown', leaveKeyToInputMethod, { capture: true, signal });
  page.addEventListener('keydown', onKeyDownCapture, { capture: true, signal });
  page.addEventListener('keydown', onKeyDown, { signal });
  page.addEventListener('pointerdown', onPointerDown, { capture: true, signal });
  page.addEventListener('click', blurAfterClick, { signal });
  page.addEventListener('click', blurAfterSubmit, { signal });
  return () => listeners.abort();
}

/** In an open menu, only the keys that it shows work. */
function menuActionFor(menu: Element, key: string): (() => void) | null {
  const item = menu.querySelector<HTMLElement>(`[aria-keyshortcuts="${CSS.escape(key)}" i]`);
  return item && (() => item.click());
}

function runShortcut(event: KeyboardEvent, action: () => void): void {
  event.preventDefault();
  event.stopPropagation();
  action();
}

/** Safari ends a composition before it reports the key that ended it. Only this code identifies that key. */
const INPUT_METHOD_KEY_CODE = 229;

/** While text is composed, as in Chinese, Enter, Escape and the arrows choose characters. No field may act on them. */
function leaveKeyToInputMethod(event: KeyboardEvent): void {
  const { isComposing, keyCode, target } = event;
  if (isTextField(target) && (isComposing || keyCode === INPUT_METHOD_KEY_CODE))
    event.stopImmediatePropagation();
}

/** Works for elements of any window, unlike `instanceof`. */
function matches(target: EventTarget | null, selector: string): target is HTMLElement {
  return target !== null && 'matches' in target && (target as Element).matches(selector);
}

const CHOICE_INPUT_SELECTOR = '[type="range"], [type="radio"]';

/** True if keys at this element type text. */
function isTextField(target: EventTarget | null): boolean {
  return matches(
    target,
    `input:not([type="checkbox"], ${CHOICE_INPUT_SELECTOR}), textarea, [contenteditable="true"]`,
  );
}

/** True if keys at this element change its value. */
function isChoiceField(target: EventTarget | null): boolean {
  return matches(target, `select, ${CHOICE_INPUT_SELECTOR}`);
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
function blurAfterClick({ detail, target }: MouseEvent): void {
  if (detail === 0 || !matches(target, '*')) return;
  // A button that opens fields keeps the focus, so it can return there.
  target.closest<HTMLElement>('button:not([popovertarget]), [role="button"]')?.blur();
  const needsKeys = isTextField(document.activeElement) || isChoiceField(document.activeElement);
  if (isEmbedded() && !needsKeys) window.parent.focus();
}
