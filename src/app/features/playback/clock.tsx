import { useEffect, useRef } from 'react';
import { formatSpeed, quietSpeed } from '../../store/speeds.js';
import { useApp, useMessages, useSlice, useWatched } from '../../ui/app-context.js';
import { READABLE, textIn, whenChanged } from '../../ui/frame-loop.js';
import { formatMs } from '../../ui/terms.js';
import { SheetButton } from '../../ui/sheet-button.js';

/** The exact time and the speed. Clicking them opens the playback options. */
export function Clock() {
  const words = useMessages().transport;
  const speed = useSlice((state) => state.speed);
  const isFaster = useSlice(
    ({ preferences, speed: now }) => preferences.skipQuiet && quietSpeed(now) > now,
  );
  const inWords = isFaster ? words.speedOrMore : words.speedValue;
  return (
    <div className="clock">
      <Time />
      <SheetButton sheet="time">
        <span className="in-words">{words.speed}</span> {inWords(formatSpeed(speed))}
      </SheetButton>
    </div>
  );
}

/**
 * The frame loop updates the text, because it changes with the playhead. The layout only changes with the number of
 * digits.
 */
function Time() {
  const words = useMessages().transport;
  const { frames } = useApp();
  const time = useRef<HTMLElement>(null);
  const number = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    if (number.current === null) return undefined;
    const text = textIn(number.current);
    const makeRoom = whenChanged((room: string) => {
      // Not an attribute, because WebKit does not always notice a change of `attr()`.
      time.current?.style.setProperty('--room', `'${room}'`);
    });
    const write = whenChanged((ms: number) => {
      text.data = formatMs(ms);
      makeRoom(text.data.replace(/\d/g, '0'));
    });
    return frames.add((playhead) => write(Math.floor(playhead.time)), READABLE);
  }, [frames]);
  return (
    <p role="timer" aria-label={useWatched() ? words.timeSeen : words.time}>
      <b ref={time}>
        <span ref={number} />
      </b>{' '}
      ms
    </p>
  );
}
