import { useEffect, useRef, useState, type ToggleEvent } from 'react';
import { useApp, useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { withNonBreakingPhrases } from '../../ui/non-breaking-phrases.js';
import { CausesButton } from './why-button.js';

/** These keys close the popover, so that they step through the run as usual. A clicker has no other way to close it. */
const STEPPING_KEYS = new Set(['PageDown', 'PageUp', 'ArrowLeft', 'ArrowRight']);

/** The Why? button of a headline that has no room for all of its sentences. */
export function MovedSentencesButton({ popoverId }: { readonly popoverId: string }): Markup {
  return (
    <button type="button" className="ask" popoverTarget={popoverId}>
      {useWords().headline.ask}
    </button>
  );
}

/** Continues the explanation in a popover directly below it, and offers the event's causes. The run waits meanwhile. */
export function MovedSentences({
  id,
  text,
}: {
  readonly id: string;
  readonly text: string;
}): Markup {
  const { raftarium } = useApp();
  const { showCauses } = useWords().headline;
  const popover = useRef<HTMLDivElement>(null);
  const [anchor, setAnchor] = useState<DOMRect | null>(null);
  const close = (): void => popover.current?.hidePopover();
  useEffect(() => {
    const { current: element } = popover;
    if (anchor === null || element === null) return undefined;
    const hide = (): void => element.hidePopover();
    const view = element.ownerDocument.defaultView;
    const release = raftarium.holdClockForMenu(hide);
    const hideForStep = ({ key }: KeyboardEvent): void => {
      if (STEPPING_KEYS.has(key)) hide();
    };
    view?.addEventListener('resize', hide);
    view?.addEventListener('keydown', hideForStep, true);
    return () => {
      release();
      view?.removeEventListener('resize', hide);
      view?.removeEventListener('keydown', hideForStep, true);
    };
  }, [anchor, raftarium]);
  function onBeforeToggle({ newState, currentTarget }: ToggleEvent<HTMLDivElement>): void {
    const headline = currentTarget.parentElement;
    // The focused button is about to be removed.
    if (currentTarget.querySelector(':focus-visible') !== null)
      headline?.querySelector<HTMLElement>('[popovertarget]')?.focus();
    setAnchor(newState === 'open' ? (headline?.getBoundingClientRect() ?? null) : null);
  }
  return (
    <div
      id={id}
      ref={popover}
      className="menu moved-sentences"
      popover="auto"
      style={
        anchor ? { '--top': `${anchor.bottom}px`, left: anchor.left, width: anchor.width } : {}
      }
      onBeforeToggle={onBeforeToggle}
    >
      {anchor && (
        <p>
          {withNonBreakingPhrases(text)} <CausesButton label={showCauses} onPress={close} />
        </p>
      )}
    </div>
  );
}
