import { useEffect, useRef } from 'react';
import { useApp, useWords, useIsLive } from '../../../ui/app-context.js';
import { TEXT_UPDATE_INTERVAL_MS, writeText, skipUnchangedWrites } from '../../../ui/frame-loop.js';
import { formatMs } from '../../../ui/formatting.js';

/**
 * Shows the playhead's time. The frame loop updates the text directly, and the layout only changes with the number of
 * digits.
 */
export function CurrentTime() {
  const words = useWords().playback;
  const { frames } = useApp();
  const time = useRef<HTMLElement>(null);
  const number = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    if (number.current === null) return undefined;
    const element = number.current;
    const reserveWidth = skipUnchangedWrites((placeholder: string) => {
      // Use a CSS property instead of an attribute, because WebKit does not always notice a change of `attr()`.
      time.current?.style.setProperty('--room', `'${placeholder}'`);
    });
    const write = skipUnchangedWrites((ms: number) => {
      const text = formatMs(ms);
      writeText(element, text);
      reserveWidth(text.replace(/\d/g, '0'));
    });
    return frames.add((playhead) => write(Math.floor(playhead.time)), TEXT_UPDATE_INTERVAL_MS);
  }, [frames]);
  return (
    <p role="timer" aria-label={useIsLive() ? words.recordedTime : words.time}>
      <b ref={time}>
        <span ref={number} translate="no" />
      </b>{' '}
      ms
    </p>
  );
}
