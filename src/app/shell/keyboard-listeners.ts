import type { Raftarium } from '../store/store.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { shortcutKeyOf } from '../ui/shortcut-key.js';
import { forwardKeyToParentPage } from '../features/sharing/embed/forward-keys.js';
import { moveFocusOutOfField } from './focus-regions.js';
import { shortcutActionFor } from './shortcuts.js';

/** Handles the keyboard shortcuts of a window of the page. Returns a function that removes them. */
export function installKeyboardShortcuts(
  raftarium: Raftarium,
  page: Document = document,
): () => void {
  const { store } = raftarium;
  let isFocusFromPointer = false;

  /**
   * Handles a presentation clicker's keys in the capture phase, so that the keys work whichever control has the focus.
   * A list or slider that was focused by keyboard still receives the arrow keys.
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
    // Scenarios opens with the focus in its search field, and one Escape must still close it.
    const onlyLeavesField = leavesField && !matches(target, '.gallery-search *');
    const action = onlyLeavesField ? () => {} : shortcutActionFor(raftarium, { key, shiftKey });
    if (action !== null) runShortcut(event, action);
  }

  /**
   * Returns whether a key should control playback although a control has the focus. This applies to Space on a control
   * focused by pointer, and to Space, ← and → in an empty request field.
   */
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

  /** Blurs the text field after a submit in presenter mode, because the next key will come from the clicker. */
  function blurAfterSubmit({ target }: MouseEvent): void {
    if (!matches(target, '[type="submit"], [type="submit"] *')) return;
    if (store.getState().presenting && isTextField(page.activeElement)) blur(page.activeElement);
  }

  function onPointerDown(): void {
    isFocusFromPointer = true;
  }

  const listeners = new AbortController();
  const { signal } = listeners;
  const beforeInput = (type: string, listener: () => void) =>
    page.defaultView?.addEventListener(type, listener, { capture: true, passive: true, signal });
  // Finish the step animation before any input is handled. While a pointer is down, hold it instead, because the step's
  // result could move the pressed button or message away before the click.
  for (const type of ['keydown', 'click', 'contextmenu', 'wheel'])
    beforeInput(type, () => raftarium.finishStepAnimation());
  for (const type of ['pointerdown', 'pointerup', 'pointercancel'])
    beforeInput(type, () => raftarium.holdStepAnimation(type === 'pointerdown'));
  page.defaultView?.addEventListener('keydown', leaveKeyToInputMethod, { capture: true, signal });
  page.addEventListener('keydown', onKeyDownCapture, { capture: true, signal });
  page.addEventListener('keydown', onKeyDown, { signal });
  page.addEventListener('pointerdown', onPointerDown, { capture: true, signal });
  page.addEventListener('click', blurAfterClick, { signal });
  page.addEventListener('click', blurAfterSubmit, { signal });
  return () => listeners.abort();
}

/** Returns the action of the menu item that has this shortcut, or null. No other shortcuts work in an open menu. */
function menuActionFor(menu: Element, key: string): (() => void) | null {
  const item = menu.querySelector<HTMLElement>(`[aria-keyshortcuts="${CSS.escape(key)}" i]`);
  return item && (() => item.click());
}

function runShortcut(event: KeyboardEvent, action: () => void): void {
  event.preventDefault();
  event.stopPropagation();
  action();
}

/**
 * The `keyCode` of a key handled by an input method. Safari ends a composition before it reports the key that ended it,
 * so only this code identifies that key.
 */
const INPUT_METHOD_KEY_CODE = 229;

/**
 * Stops key events while an input method composes text, as in Chinese. Enter, Escape and the arrows then choose
 * characters, so fields must not act on them.
 */
function leaveKeyToInputMethod(event: KeyboardEvent): void {
  const { isComposing, keyCode, target } = event;
  if (isTextField(target) && (isComposing || keyCode === INPUT_METHOD_KEY_CODE))
    event.stopImmediatePropagation();
}

/**
 * Returns whether the target is an element that matches a selector. Unlike `instanceof`, this works for elements of any
 * window.
 */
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
 * Blurs a button after a mouse click, so that Space plays the run instead of pressing the button again. In an iframe,
 * it also focuses the parent page, so that a presentation clicker still advances the parent's slides.
 */
function blurAfterClick({ detail, target }: MouseEvent): void {
  if (detail === 0 || !matches(target, '*')) return;
  // A button that opens a popover keeps the focus, so that the focus returns to it when the popover closes.
  target.closest<HTMLElement>('button:not([popovertarget]), [role="button"]')?.blur();
  const needsKeys = isTextField(document.activeElement) || isChoiceField(document.activeElement);
  if (isEmbedded() && !needsKeys) window.parent.focus();
}
