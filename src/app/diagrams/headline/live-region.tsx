import { useEffect, useRef } from 'react';
import { useApp } from '../../ui/app-context.js';

/**
 * Speaks to screen readers. Parts of the page hand their texts to the
 * announcer. Dialogs have a status of their own, because the page behind them is silent. It belongs to no part of the
 * page, because lessons and frames hide parts, and a hidden element is not read.
 */
export function Spoken() {
  const { announcer } = useApp();
  const place = useRef<HTMLParagraphElement>(null);
  useEffect(
    () =>
      announcer.speakThrough((text) => {
        const { current } = place;
        // Screen readers ignore a repeated text, so a space is added.
        if (current !== null)
          current.textContent = current.textContent === text ? `${text}\u00A0` : text;
      }),
    [announcer],
  );
  return <p className="in-words" role="status" ref={place} />;
}
