import { computePosition, flip, offset, shift, type Placement } from '@floating-ui/dom';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { glossaryWords, formatPaperReference } from '../../../../i18n/catalogs/glossary.js';
import type { GlossaryId } from '../../../../i18n/glossary-paper-references.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import './glossary-tooltip.css';

/**
 * The delay before a tooltip opens or closes. It keeps a passing pointer from opening a tooltip, and gives the user
 * time to move the pointer onto an open tooltip.
 */
const HOVER_DELAY_MS = 120;

/** The distance of a tooltip from its term and from the window's edge. */
const GAP_PX = 10;

/**
 * Shows the definition of a glossary term. The tooltip opens on hover, focus or tap, and stays open while the pointer
 * is over it.
 */
export function GlossaryTooltip({ initialTarget }: { readonly initialTarget: Element }) {
  const anchor = useTooltipAnchor(initialTarget);
  const words = useLocalizedCatalog(glossaryWords);
  const box = useRef<HTMLDivElement>(null);
  const id = useId();

  useLayoutEffect(() => {
    const element = box.current;
    if (anchor === null || element === null) return undefined;
    void placeTooltip(element, anchor);
    const control = anchor.matches('button, select, .explained')
      ? anchor
      : anchor.querySelector('button, select');
    control?.setAttribute('aria-describedby', id);
    return () => control?.removeAttribute('aria-describedby');
  });

  if (anchor === null) return null;
  const field = anchor.getAttribute('data-field') as GlossaryId;
  return createPortal(
    <div className="meaning popup" id={id} role="tooltip" ref={box}>
      {words.meanings[field]} <span className="cite">{formatPaperReference(field, words)}</span>
    </div>,
    // Render the tooltip in the same dialog or ARIA landmark as its glossary term, because an open dialog hides
    // everything outside it.
    anchor.closest('dialog, header, main, .transport') ?? document.body,
  );
}

/** Puts a tooltip on the first side of its term that has room, and always within the window. */
async function placeTooltip(tooltip: HTMLElement, term: Element): Promise<void> {
  // In the side panel, a tooltip below its term would cover the next term.
  const [placement, ...fallbackPlacements]: [Placement, ...Placement[]] =
    term.closest('[role="tabpanel"]') === null
      ? ['bottom', 'top', 'right', 'left']
      : ['right', 'left', 'bottom', 'top'];
  const { x, y } = await computePosition(term, tooltip, {
    placement,
    strategy: 'fixed',
    middleware: [
      offset(GAP_PX),
      flip({ fallbackPlacements, crossAxis: false, padding: GAP_PX }),
      shift({ crossAxis: true, padding: GAP_PX }),
    ],
  });
  tooltip.style.translate = `${Math.round(x)}px ${Math.round(y)}px`;
}

/** The term whose tooltip is shown now. */
function useTooltipAnchor(initialTarget: Element): Element | null {
  const [anchor, setAnchor] = useState<Element | null>(null);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let current: Element | null = null;
    let top = 0;

    function showSoon(element: Element | null): void {
      clearTimeout(timer);
      timer = setTimeout(() => showNow(element), HOVER_DELAY_MS);
    }
    function showNow(element: Element | null): void {
      clearTimeout(timer);
      current = element;
      top = element?.getBoundingClientRect().top ?? 0;
      setAnchor(element);
    }
    // React only to pointer movement, so that no tooltip opens when the page changes under a resting pointer.
    function onPointerMove({ target, pointerType }: PointerEvent): void {
      if (pointerType === 'touch') return;
      const term = termElementAt(target);
      const isOnTooltip = term === null && (target as Element).closest('.meaning') !== null;
      if (isOnTooltip) clearTimeout(timer);
      else showSoon(term ?? focusedTermElement());
    }
    function onFocus({ target }: FocusEvent): void {
      if ((target as Element).matches(':focus-visible')) showNow(termElementAt(target));
    }
    function onClick({ target }: MouseEvent): void {
      // On a click, show a tooltip only for plain glossary terms. On a control, the tooltip would cover the list or
      // fields that the control opens.
      const element = termElementAt(target);
      showNow(element?.matches('.explained') === true ? element : null);
    }
    function onKeyDown({ key }: KeyboardEvent): void {
      if (key === 'Escape') showNow(null);
    }
    const hide = () => showNow(null);
    /** A tooltip closes when its term scrolls away, and opens for a term that stops under the pointer. */
    function onScroll(): void {
      if (current?.getBoundingClientRect().top === top) return;
      showNow(null);
      showSoon([...document.querySelectorAll('[data-field]:hover')].at(-1) ?? null);
    }

    showNow(termElementAt(initialTarget));
    const listening = new AbortController();
    const { signal } = listening;
    document.addEventListener('pointermove', onPointerMove, { signal });
    document.addEventListener('focusin', onFocus, { signal });
    document.addEventListener('focusout', hide, { signal });
    document.addEventListener('click', onClick, { signal });
    document.addEventListener('keydown', onKeyDown, { capture: true, signal });
    document.addEventListener('scroll', onScroll, { capture: true, signal });
    window.addEventListener('resize', hide, { signal });
    return () => {
      clearTimeout(timer);
      listening.abort();
    };
  }, [initialTarget]);
  return anchor;
}

/**
 * Returns the glossary term around an event's target, or null. A term with an open popover is ignored, because its
 * tooltip would overlap the popover.
 */
function termElementAt(target: EventTarget | null): Element | null {
  const field = target instanceof Element ? target.closest('[data-field]') : null;
  return field?.nextElementSibling?.matches(':popover-open') === true ? null : field;
}

function focusedTermElement(): Element | null {
  const focused = document.activeElement;
  return focused?.matches(':focus-visible') === true ? termElementAt(focused) : null;
}
