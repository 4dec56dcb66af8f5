import { logWords } from '../../../i18n/catalogs/log.js';
import { firstWhere } from '../../../core/util/binary-search.js';
import type { Server } from '../../../core/server/server.js';
import { useApp, useWordsOf } from '../../ui/app-context.js';
import { termClass } from '../../ui/terms.js';
import { stateIn } from '../../diagrams/log/cell.js';
import { looksOf } from '../../diagrams/log/looks.js';
import { range } from '../../diagrams/log/row.js';
import { SnapshotBlock } from '../../diagrams/log/snapshot.js';
import type { Scale } from './scale.js';
import '../../diagrams/log/beyond.css';
import './strip.css';

interface Props {
  readonly server: Server;
  readonly scale: Scale;
  /** The key whose value is highlighted in the snapshot. */
  readonly lit?: string | null;
}

/** Narrower notches would blur into one colour. */
const LEAST_NOTCH = 4;

/** A whole log in one row: its snapshot, its older entries as notches grouped by term, and its newest as cells. */
export function Strip({ server, scale: { x, squeezed, folded }, lit = null }: Props) {
  const { moment } = useApp().raftarium.store.getState();
  const lookOf = looksOf(server, moment, useWordsOf(logWords));
  const { log } = server.node;
  const place = (from: number, to: number) => ({ left: x(from - 1), width: x(to) - x(from - 1) });
  const classOf = (index: number) =>
    `cell ${stateIn(server, index)} ${termClass(log.at(index).term)}`;
  return (
    <>
      <SnapshotBlock log={log} x={x} lit={lit} />
      {groupsOf(server, folded, Math.min(squeezed, log.length)).map(([from, to]) => (
        <span key={from} style={place(from, to)}>
          <span className={`${classOf(from)} notched`}>
            <small>t{log.at(from).term}</small>
            {x(from) - x(from - 1) >= LEAST_NOTCH && (
              <span>
                {range(from + 1, to).map((index) => (
                  <b key={index} />
                ))}
              </span>
            )}
          </span>
        </span>
      ))}
      {range(Math.max(log.start, squeezed) + 1, log.length).map((index) => {
        const { kind, text } = lookOf(index);
        const { term, session } = log.at(index);
        return (
          <span key={index} style={place(index, index)}>
            <span className={`${classOf(index)} stacked ${kind}`}>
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
function groupsOf(
  server: Server,
  folded: number,
  last: number,
): readonly (readonly [from: number, to: number])[] {
  const { log } = server.node;
  const kindOf = (index: number) =>
    `${log.at(index).term} ${stateIn(server, index)} ${index > folded}`;
  const groups: [number, number][] = [];
  for (let from = log.start + 1; from <= last;) {
    const kind = kindOf(from);
    const next = firstWhere(from + 1, last + 1, (index) => kindOf(index) !== kind);
    groups.push([from, next - 1]);
    from = next;
  }
  return groups;
}
