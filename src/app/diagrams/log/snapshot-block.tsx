import { useState } from 'react';
import { shortCommand } from '../../../i18n/short-forms.js';
import { logWords } from '../../../i18n/catalogs/log.js';
import type { Log } from '../../../core/raft/log.js';
import { stateInSnapshot } from '../../../core/server/replicated-state.js';
import { useCatalogWords } from '../../ui/app-context.js';
import { termColorClass } from '../../ui/formatting.js';
import { useTextSize } from '../../ui/use-text-size.js';
import { textWidthInChars } from '../../ui/text-width.js';
import { buttonPressProps } from '../space-time/press-props.js';
import { isSnapshotContentUnknown } from './applied-entries.js';
import { inclusiveRange } from './log-row.js';

interface Props {
  readonly log: Log;
  /** The right edge of an index's column, in px. */
  readonly x: (index: number) => number;
  /** The number of columns that are out of view. */
  readonly from?: number;
  /** The key whose value is highlighted. */
  readonly highlightedKey?: string | null;
  readonly press?: { readonly label: string; readonly action: () => void };
}

/* In em: width of a character, and of everything in a block but its values. */
const CHAR_WIDTH_EM = 0.63;
const BLOCK_CHROME_EM = 5.5;

/** A snapshot as a bound block, as wide as the entries that it replaces, with the values that they left. */
export function SnapshotBlock({ log, x, from = 0, highlightedKey = null, press }: Props) {
  const words = useCatalogWords(logWords);
  const em = useTextSize();
  const [compacted, clearCompacted] = useJustCompactedEntries(log);
  const { snapshot, start } = log;
  if (snapshot === null) return null;
  const width = x(start) - x(from);
  const values = isSnapshotContentUnknown(snapshot)
    ? []
    : Object.entries(stateInSnapshot(snapshot).machine);
  const charCount = values.reduce((sum, pair) => sum + textWidthInChars(pair.join('=')) + 1.1, 0);
  const shown =
    charCount * CHAR_WIDTH_EM + BLOCK_CHROME_EM <= width / em
      ? values
      : values.filter(([key]) => key === highlightedKey);
  const button = press && {
    role: 'button',
    tabIndex: -1,
    'aria-label': press.label,
    title: press.label,
    ...buttonPressProps(press.action),
  };
  return (
    <>
      <span className="folded" style={{ left: x(from), width }}>
        <span className={`cell bound ${termColorClass(snapshot.lastIncludedTerm)}`} {...button}>
          <span className="kept-values">
            {shown.length > 0
              ? shown
                  .toSorted(([a], [b]) => (a < b ? -1 : 1))
                  .map(([key, value]) => (
                    <code key={key} className={key === highlightedKey ? 'pointed' : undefined}>
                      {key}={value}
                    </code>
                  ))
              : width / em > BLOCK_CHROME_EM + 4 &&
                (values.length > 0 ? words.values(values.length) : words.snapshot)}
          </span>
          <b>{start > 1 ? `1–${start}` : 1}</b>
          <small>t{snapshot.lastIncludedTerm}</small>
        </span>
      </span>
      {compacted.map(({ index, entry }) => (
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
          onAnimationEnd={clearCompacted}
        >
          <span className={`cell committed ${termColorClass(entry.term)}`}>
            <code>{shortCommand(entry.command)}</code>
          </span>
        </span>
      ))}
    </>
  );
}

/** No more cells than this move at once. */
const MAX_ANIMATED_CELLS = 24;

/** The entries that the snapshot has just replaced, for their animation, and a function that clears them. */
function useJustCompactedEntries(log: Log) {
  const [logs, setLogs] = useState({ now: log, before: log });
  if (logs.now !== log)
    setLogs({ now: log, before: log.start === logs.now.start ? logs.before : logs.now });
  const compacted = inclusiveRange(log.start - MAX_ANIMATED_CELLS + 1, log.start)
    .filter((index) => logs.before.has(index))
    .map((index) => ({ index, entry: logs.before.at(index) }));
  return [compacted, () => setLogs({ now: log, before: log })] as const;
}
