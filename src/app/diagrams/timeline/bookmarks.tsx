import type { Subject } from '../../../teaching/scenarios/document.js';
import type { Raftarium } from '../../store/store.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import { useTextSize } from '../../ui/text-size.js';
import { scaleFor, spread } from './layout.js';
import { windowOf } from './window.js';
import './bookmarks.css';

/** Width of a character with its brackets, in em; and the width for a fingertip, in px, if there is room. */
const [WIDTH, TIP] = [1.75, 44];

/**
 * Moments with a letter, as in a figure of the paper. Pressing one jumps there, even beyond the end of the run so
 * far.
 */
export function Bookmarks({
  subject,
  left,
  width,
}: {
  readonly subject: Subject;
  readonly left: number;
  readonly width: number;
}) {
  const { raftarium } = useApp();
  const words = useMessages().transport;
  const chosen = useSlice((state) => state.window);
  const reached = useSlice(({ moment, branch }) =>
    Math.max(moment.world.time, branch.tip.world.time),
  );
  const here = useSlice(({ moment }) => moment.world.time);
  // Once the user has acted, a scenario's bookmarks no longer apply. A lesson must not reveal what comes next.
  const last = useSlice(({ branch }) =>
    subject.name === null ? Infinity : (branch.actions[0]?.timed.at ?? Infinity),
  );
  const end = subject.lesson === undefined ? last : reached;
  const window = windowOf(chosen, reached);
  const scale = scaleFor(window, left, width);
  const marks = Object.entries(subject.marks ?? {})
    .filter(([, time]) => time <= end && time >= window[0] && time <= window[1])
    .toSorted(([, a], [, b]) => a - b);
  const places = spread(
    marks.map(([, time]) => scale(time)),
    Math.max(WIDTH * useTextSize(), Math.min(TIP, width / (marks.length + 1))),
    width,
  );
  return (
    <div className="bookmarks" role="group" aria-label={words.bookmarks}>
      {marks.map(([letter, time], i) => (
        <button
          key={letter}
          type="button"
          aria-label={words.bookmark(letter, formatMs(time))}
          aria-current={here === time}
          style={{ left: places[i] }}
          onClick={() => goTo(raftarium, time)}
        >
          ({letter})
        </button>
      ))}
    </div>
  );
}

/** Pauses at a time in ms. If the run has not reached it yet, it runs on to it. */
function goTo(raftarium: Raftarium, time: number): void {
  if (time > raftarium.playhead().time) raftarium.moveTowards(time);
  else raftarium.seekTime(time);
}
