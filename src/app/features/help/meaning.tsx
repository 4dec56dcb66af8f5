import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { fieldWords, sourceOf } from '../../../i18n/catalogs/fields.js';
import type { FieldId } from '../../../i18n/sources.js';
import { useWordsOf } from '../../ui/app-context.js';
import { placeBeside } from './place.js';
import './meaning.css';

/** With this delay, a passing pointer opens no tooltip, and a pointer that leaves a term can reach its tooltip. */
const PASSING = 120;

/** Explains a term while the pointer is on the term or the tooltip, while the term has the focus, or after a tap. */
export function Meaning({ first }: { readonly first: Element }) {
  const shown = useAsked(first);
  const words = useWordsOf(fieldWords);
  const box = useRef<HTMLDivElement>(null);
  const id = useId();

  useLayoutEffect(() => {
    const element = box.current;
    if (shown === null || element === null) return undefined;
    const { clientWidth: width, clientHeight: height } = document.documentElement;
    const size = { width: element.offsetWidth, height: element.offsetHeight };
    // Terms in the panel are stacked, so the tooltip must not cover the next one.
    const side = shown.closest('[role="tabpanel"]') === null ? 'below' : 'beside';
    const { x, y } = placeBeside(shown.getBoundingClientRect(), size, { width, height }, side);
    element.style.translate = `${Math.round(x)}px ${Math.round(y)}px`;
    const control = shown.matches('button, select') ? shown : shown.querySelector('button, select');
    control?.setAttribute('aria-describedby', id);
    return () => control?.removeAttribute('aria-describedby');
  });

  if (shown === null) return null;
  const field = shown.getAttribute('data-field') as FieldId;
  return createPortal(
    <div className="meaning" id={id} role="tooltip" ref={box}>
      {words.meanings[field]} <span className="cite">{sourceOf(field, words)}</span>
    </div>,
    // The tooltip goes into the same landmark as its term. While a dialog is open, nothing outside it is visible.
    shown.closest('dialog, header, main, .transport') ?? document.body,
  );
}

/** The term whose tooltip is shown now. */
function useAsked(first: Element): Element | null {
  const [shown, setShown] = useState<Element | null>(null);
  useEffect(() => {
    let waiting: ReturnType<typeof setTimeout> | undefined;
    let told: Element | null = null;
    let top = 0;

    function soon(element: Element | null): void {
      clearTimeout(waiting);
      waiting = setTimeout(() => now(element), PASSING);
    }
    function now(element: Element | null): void {
      clearTimeout(waiting);
      told = element;
      top = element?.getBoundingClientRect().top ?? 0;
      setShown(element);
    }
    // Only a moving pointer counts, not one that rests while the page changes below it.
    function onPointerMove({ target, pointerType }: PointerEvent): void {
      if (pointerType === 'touch') return;
      if (askedBy(target) === null && (target as Element).closest('.meaning') !== null) {
        clearTimeout(waiting);
      } else soon(askedBy(target) ?? focusedField());
    }
    function onFocus({ target }: FocusEvent): void {
      if ((target as Element).matches(':focus-visible')) now(askedBy(target));
    }
    function onClick({ target }: MouseEvent): void {
      // Elements that open a list or fields must not be covered.
      const element = askedBy(target);
      now(element?.matches('.explained') === true ? element : null);
    }
    function onKeyDown({ key }: KeyboardEvent): void {
      if (key === 'Escape') now(null);
    }
    const hide = () => now(null);
    /** A tooltip closes when its term scrolls away, and opens for a term that stops under the pointer. */
    function onScroll(): void {
      if (told?.getBoundingClientRect().top === top) return;
      now(null);
      soon([...document.querySelectorAll('[data-field]:hover')].at(-1) ?? null);
    }

    now(askedBy(first));
    document.addEventListener('pointermove', onPointerMove);
    document.addEventListener('focusin', onFocus);
    document.addEventListener('focusout', hide);
    document.addEventListener('click', onClick);
    document.addEventListener('keydown', onKeyDown, { capture: true });
    document.addEventListener('scroll', onScroll, { capture: true });
    window.addEventListener('resize', hide);
    return () => {
      clearTimeout(waiting);
      document.removeEventListener('pointermove', onPointerMove);
      document.removeEventListener('focusin', onFocus);
      document.removeEventListener('focusout', hide);
      document.removeEventListener('click', onClick);
      document.removeEventListener('keydown', onKeyDown, { capture: true });
      document.removeEventListener('scroll', onScroll, { capture: true });
      window.removeEventListener('resize', hide);
    };
  }, [first]);
  return shown;
}

/** A term with an open popover gets no tooltip, since one would cover the other. */
function askedBy(target: EventTarget | null): Element | null {
  const field = target instanceof Element ? target.closest('[data-field]') : null;
  return field?.nextElementSibling?.matches(':popover-open') === true ? null : field;
}

function focusedField(): Element | null {
  const focused = document.activeElement;
  return focused?.matches(':focus-visible') === true ? askedBy(focused) : null;
}
