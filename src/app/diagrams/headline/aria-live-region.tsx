import { useEffect, useRef } from 'react';
import { useApp } from '../../ui/app-context.js';

/** An announcement stays in the live region for at least this long. */
const KEPT_MS = 20_000;

/**
 * The ARIA live region for screen reader announcements. It is outside the page's regions, because lessons and embeds
 * hide those, and a hidden element is not read. Dialogs have their own status element, because the page behind them is
 * inert.
 *
 * A busy screen reader fetches a text some time after it was written, and would miss one that has been replaced by
 * then. Each announcement is therefore appended as a paragraph, and only that paragraph is read.
 */
export function AriaLiveRegion() {
  const { announcer } = useApp();
  const region = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const writtenAt = new Map<Element, number>();
    announcer.setOutput((text) => {
      const paragraph = document.createElement('p');
      // Screen readers ignore a repeated text, so a space is added.
      const isRepeated = region.current?.lastChild?.textContent === text;
      paragraph.textContent = isRepeated ? `${text}\u00A0` : text;
      const now = performance.now();
      for (const [old, time] of writtenAt) {
        if (now - time < KEPT_MS) break;
        old.remove();
        writtenAt.delete(old);
      }
      writtenAt.set(paragraph, now);
      region.current?.append(paragraph);
    });
  }, [announcer]);
  return <div className="in-words" role="status" aria-atomic="false" ref={region} />;
}
