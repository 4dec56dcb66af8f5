import { useEffect, useRef } from 'react';
import { formatSpeed, quietPeriodSpeed } from '../../store/playback-speeds.js';
import { useApp, useWords, useAppState, useIsLive } from '../../ui/app-context.js';
import { TEXT_UPDATE_INTERVAL_MS, insertTextNode, skipUnchanged } from '../../ui/frame-loop.js';
import { formatMs } from '../../ui/formatting.js';
import { MenuButton } from '../../ui/menu.js';
import { PlaybackOptionsSheet } from './playback-options-sheet.js';

/** The exact time and the speed. Clicking them opens the playback options. */
export function PlaybackClock() {
  const words = useWords().playback;
  const speed = useAppState((state) => state.speed);
  const skipsQuietPeriods = useAppState(
    ({ preferences, speed: current }) =>
      preferences.skipQuiet && quietPeriodSpeed(current) > current,
  );
  const describeSpeed = skipsQuietPeriods ? words.speedOrMore : words.speedValue;
  return (
    <div className="clock">
      <CurrentTime />
      <MenuButton
        label={words.speed}
        button={
          <>
            <span className="in-words">{words.speed}</span> {describeSpeed(formatSpeed(speed))}
          </>
        }
      >
        {() => <PlaybackOptionsSheet />}
      </MenuButton>
    </div>
  );
}

/**
 * The frame loop updates the text, because it changes with the playhead. The layout only changes with the number of
 * digits.
 */
function CurrentTime() {
  const words = useWords().playback;
  const { frames } = useApp();
  const time = useRef<HTMLElement>(null);
  const number = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    if (number.current === null) return undefined;
    const text = insertTextNode(number.current);
    const reserveWidth = skipUnchanged((placeholder: string) => {
      // Not an attribute, because WebKit does not always notice a change of `attr()`.
      time.current?.style.setProperty('--room', `'${placeholder}'`);
    });
    const write = skipUnchanged((ms: number) => {
      text.data = formatMs(ms);
      reserveWidth(text.data.replace(/\d/g, '0'));
    });
    return frames.add((playhead) => write(Math.floor(playhead.time)), TEXT_UPDATE_INTERVAL_MS);
  }, [frames]);
  return (
    <p role="timer" aria-label={useIsLive() ? words.recordedTime : words.time}>
      <b ref={time}>
        <span ref={number} />
      </b>{' '}
      ms
    </p>
  );
}
