import { logWords } from '../../../i18n/catalogs/log.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import type { Server } from '../../../core/server/server.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
import { termColorClass } from '../../ui/formatting.js';
import { logCellState } from '../../diagrams/log/log-cell.js';
import { entryAppearancesOf } from '../../diagrams/log/entry-appearance.js';
import { inclusiveRange } from '../../diagrams/log/log-row.js';
import { SnapshotBlock } from '../../diagrams/log/snapshot-block.js';
import type { LogIndexScale } from './log-scale.js';
import '../../diagrams/log/capability-rows.css';
import './log-strip.css';

interface Props {
  readonly server: Server;
  readonly scale: LogIndexScale;
  /** The key whose value is highlighted in the snapshot. */
  readonly highlightedKey?: string | null;
}

/** Narrower notches would blur into one colour. */
const MIN_NOTCH_PX = 4;

/** A whole log in one row: its snapshot, its older entries as notches grouped by term, and its newest as cells. */
export function LogStrip({
  server,
  scale: { x, squeezed, compacted },
  highlightedKey = null,
}: Props) {
  const { moment } = useApp().raftarium.store.getState();
  const lookOf = entryAppearancesOf(server, moment, useCatalogWords(logWords));
  const { log } = server.node;
  const spanStyle = (from: number, to: number) => ({
    left: x(from - 1),
    width: x(to) - x(from - 1),
  });
  const classOf = (index: number) =>
    `cell ${logCellState(server, index)} ${termColorClass(log.at(index).term)}`;
  return (
    <>
      <SnapshotBlock log={log} x={x} highlightedKey={highlightedKey} />
      {notchGroups(server, compacted, Math.min(squeezed, log.length)).map(([from, to]) => (
        <span key={from} style={spanStyle(from, to)}>
          <span className={`${classOf(from)} notched`}>
            <small>t{log.at(from).term}</small>
            {x(from) - x(from - 1) >= MIN_NOTCH_PX && (
              <span>
                {inclusiveRange(from + 1, to).map((index) => (
                  <b key={index} />
                ))}
              </span>
            )}
          </span>
        </span>
      ))}
      {inclusiveRange(Math.max(log.start, squeezed) + 1, log.length).map((index) => {
        const { className, text } = lookOf(index);
        const { term, session } = log.at(index);
        return (
          <span key={index} style={spanStyle(index, index)}>
            <span className={`${classOf(index)} stacked ${className}`}>
              <code>{term < 0 ? '?' : text}</code>
              {term >= 0 && (
                <small>
                  <span>t{term}</span>
                  {session && <b> #{session.sequence}</b>}
                </small>
              )}
            </span>
          </span>
        );
      })}
    </>
  );
}

/** The ranges of entries with the same term, state and width, up to an index. */
function notchGroups(
  server: Server,
  folded: number,
  last: number,
): readonly (readonly [from: number, to: number])[] {
  const { log } = server.node;
  const kindOf = (index: number) =>
    `${log.at(index).term} ${logCellState(server, index)} ${index > folded}`;
  const groups: [number, number][] = [];
  for (let from = log.start + 1; from <= last;) {
    const kind = kindOf(from);
    const next = binarySearch(from + 1, last + 1, (index) => kindOf(index) !== kind);
    groups.push([from, next - 1]);
    from = next;
  }
  return groups;
}
