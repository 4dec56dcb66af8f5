import type { RunSubject } from '../../../teaching/scenarios/scenario-document.js';
import type { Raftarium } from '../../store/store.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { formatMs } from '../../ui/formatting.js';
import { useTextSize } from '../../ui/use-text-size.js';
import { createTimeScale, spreadWithoutOverlap } from './timeline-layout.js';
import { effectiveTimeWindow } from './time-window.js';
import './bookmarks.css';

/** Width of a character with its brackets, in em; and the width for a fingertip, in px, if there is room. */
const [BOOKMARK_WIDTH_EM, TOUCH_TARGET_PX] = [1.75, 44];

/**
 * Moments with a letter, as in a figure of the paper. Pressing one jumps there, even beyond the end of the run so
 * far.
 */
export function BookmarkButtons({
  subject,
  left,
  width,
}: {
  readonly subject: RunSubject;
  readonly left: number;
  readonly width: number;
}) {
  const { raftarium } = useApp();
  const words = useWords().playback;
  const zoomedWindow = useAppState((state) => state.timeWindow);
  const reached = useAppState(({ moment, branch }) =>
    Math.max(moment.world.time, branch.tip.world.time),
  );
  const currentTime = useAppState(({ moment }) => moment.world.time);
  // Once the user has acted, a scenario's bookmarks no longer apply. A lesson must not reveal what comes next.
  const firstActionAt = useAppState(({ branch }) =>
    subject.name === null ? Infinity : (branch.actions[0]?.timed.at ?? Infinity),
  );
  const end = subject.lesson === undefined ? firstActionAt : reached;
  const window = effectiveTimeWindow(zoomedWindow, reached);
  const scale = createTimeScale(window, left, width);
  const bookmarks = Object.entries(subject.marks ?? {})
    .filter(([, time]) => time <= end && time >= window[0] && time <= window[1])
    .toSorted(([, a], [, b]) => a - b);
  const positions = spreadWithoutOverlap(
    bookmarks.map(([, time]) => scale(time)),
    Math.max(
      BOOKMARK_WIDTH_EM * useTextSize(),
      Math.min(TOUCH_TARGET_PX, width / (bookmarks.length + 1)),
    ),
    width,
  );
  return (
    <div className="bookmarks" role="group" aria-label={words.bookmarks}>
      {bookmarks.map(([letter, time], i) => (
        <button
          key={letter}
          type="button"
          aria-label={words.bookmark(letter, formatMs(time))}
          aria-current={currentTime === time}
          style={{ left: positions[i] }}
          onClick={() => seekOrAdvanceTo(raftarium, time)}
        >
          ({letter})
        </button>
      ))}
    </div>
  );
}

/** Pauses at a time in ms. If the run has not reached it yet, it runs on to it. */
function seekOrAdvanceTo(raftarium: Raftarium, time: number): void {
  if (time > raftarium.playhead().time) raftarium.advanceTowards(time);
  else raftarium.seekTime(time);
}
