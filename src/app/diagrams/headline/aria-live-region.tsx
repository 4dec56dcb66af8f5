import { useEffect, useRef } from 'react';
import { useApp } from '../../ui/app-context.js';

/**
 * The ARIA live region for screen reader announcements. It is outside the page's regions, because lessons and embeds
 * hide those, and a hidden element is not read. Dialogs have their own status element, because the page behind them is
 * inert.
 */
export function AriaLiveRegion() {
  const { announcer } = useApp();
  const region = useRef<HTMLParagraphElement>(null);
  useEffect(
    () =>
      announcer.setOutput((text) => {
        const { current } = region;
        // Screen readers ignore a repeated text, so a space is added.
        if (current !== null)
          current.textContent = current.textContent === text ? `${text}\u00A0` : text;
      }),
    [announcer],
  );
  return <p className="in-words" role="status" ref={region} />;
}
