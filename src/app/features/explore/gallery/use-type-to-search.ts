import { useEffect, type RefObject } from 'react';
import { useAppState } from '../../../ui/app-context.js';
import { shortcutKeyOf } from '../../../ui/shortcut-key.js';

/** The keys that begin a search: a letter, a digit, an accent, or a key that an input method has taken. */
const TEXT_KEY = /^(?:[\p{Letter}\p{Mark}\p{Number}]|Dead|Process)$/u;

/** Sends what the user types in a sheet to its search field, wherever the focus is. */
export function useTypeToSearch(ref: RefObject<HTMLInputElement | null>): void {
  const presenting = useAppState((state) => state.presenting);
  useEffect(() => {
    const field = ref.current;
    const view = field?.ownerDocument.defaultView;
    if (field == null || view == null) return undefined;
    // An input method works only in a field that has the focus already. But on a phone, the focus would open the
    // keyboard, and in presenter mode, the field would take a clicker's arrow keys.
    const startsInField = !presenting && view.matchMedia('(pointer: fine)').matches;
    // Wait for the sheet's own effect, which notes where the focus came from and decides whether it may move.
    if (startsInField) queueMicrotask(() => takeFocusFromSheet(field));
    const listening = new AbortController();
    view.addEventListener('keydown', (event) => redirectTyping(event, field), {
      capture: true,
      signal: listening.signal,
    });
    return () => listening.abort();
  }, [ref, presenting]);
}

/** Focuses the field if the sheet itself has the focus. An earlier search is selected, so that typing replaces it. */
function takeFocusFromSheet(field: HTMLInputElement): void {
  if (field.ownerDocument.activeElement !== field.closest('.sheet')) return;
  field.focus({ preventScroll: true });
  field.select();
}

/** Focuses the field while a key goes down, so that the browser types that key into it. */
function redirectTyping(event: KeyboardEvent, field: HTMLInputElement): void {
  if (event.defaultPrevented || shortcutKeyOf(event) === null || !TEXT_KEY.test(event.key)) return;
  const isForAnotherPart =
    field.ownerDocument.querySelector('dialog[open], :popover-open') !== null;
  if (isForAnotherPart || field.offsetParent === null) return;
  event.stopPropagation();
  field.focus();
}
