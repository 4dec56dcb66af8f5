import { useState } from 'react';
import { shortCommand } from '../../../i18n/short.js';
import { logWords } from '../../../i18n/catalogs/log.js';
import type { Log } from '../../../core/raft/log.js';
import { stateOf } from '../../../core/server/state.js';
import { useWordsOf } from '../../ui/app-context.js';
import { termClass } from '../../ui/terms.js';
import { useTextSize } from '../../ui/text-size.js';
import { textWidth } from '../../ui/text-width.js';
import { onPress } from '../space-time/press.js';
import { isOpaque } from './applied.js';
import { range } from './row.js';

interface Props {
  readonly log: Log;
  /** The right edge of an index's column, in px. */
  readonly x: (index: number) => number;
  /** The number of columns that are out of view. */
  readonly from?: number;
  /** The key whose value is highlighted. */
  readonly lit?: string | null;
  readonly press?: { readonly label: string; readonly act: () => void };
}

/* In em: width of a character, and of everything in a block but its values. */
const LETTER = 0.63;
const FRAME = 5.5;

/** A snapshot as a bound block, as wide as the entries that it replaces, with the values that they left. */
export function SnapshotBlock({ log, x, from = 0, lit = null, press }: Props) {
  const words = useWordsOf(logWords);
  const em = useTextSize();
  const [leaving, forget] = useLeaving(log);
  const { snapshot, start } = log;
  if (snapshot === null) return null;
  const width = x(start) - x(from);
  const values = isOpaque(snapshot) ? [] : Object.entries(stateOf(snapshot).machine);
  const letters = values.reduce((sum, pair) => sum + textWidth(pair.join('=')) + 1.1, 0);
  const shown =
    letters * LETTER + FRAME <= width / em ? values : values.filter(([key]) => key === lit);
  const button = press && {
    role: 'button',
    tabIndex: -1,
    'aria-label': press.label,
    title: press.label,
    ...onPress(press.act),
  };
  return (
    <>
      <span className="folded" style={{ left: x(from), width }}>
        <span className={`cell bound ${termClass(snapshot.lastIncludedTerm)}`} {...button}>
          <span className="kept-values">
            {shown.length > 0
              ? shown
                  .toSorted(([a], [b]) => (a < b ? -1 : 1))
                  .map(([key, value]) => (
                    <code key={key} className={key === lit ? 'pointed' : undefined}>
                      {key}={value}
                    </code>
                  ))
              : width / em > FRAME + 4 &&
                (values.length > 0 ? words.values(values.length) : words.snapshot)}
          </span>
          <b>{start > 1 ? `1–${start}` : 1}</b>
          <small>t{snapshot.lastIncludedTerm}</small>
        </span>
      </span>
      {leaving.map(({ index, entry }) => (
        <span
          key={index}
          className="leaving"
          aria-hidden="true"
          data-command={entry.command}
          style={{
            left: x(index - 1),
            width: x(index) - x(index - 1),
            translate: x(from) - x(index - 1),
          }}
          onAnimationEnd={forget}
        >
          <span className={`cell committed ${termClass(entry.term)}`}>
            <code>{shortCommand(entry.command)}</code>
          </span>
        </span>
      ))}
    </>
  );
}

/** No more cells than this move at once. */
const MOST_LEAVING = 24;

/** The entries that the snapshot has just replaced, for their animation, and a function that clears them. */
function useLeaving(log: Log) {
  const [seen, see] = useState({ now: log, before: log });
  if (seen.now !== log)
    see({ now: log, before: log.start === seen.now.start ? seen.before : seen.now });
  const leaving = range(log.start - MOST_LEAVING + 1, log.start)
    .filter((index) => seen.before.has(index))
    .map((index) => ({ index, entry: seen.before.at(index) }));
  return [leaving, () => see({ now: log, before: log })] as const;
}
