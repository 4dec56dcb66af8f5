import { HardDrive } from 'lucide-react';
import { foldWords } from '../../../i18n/catalogs/fold.js';
import { isRunning, type Server } from '../../../core/server/server.js';
import { leaderOf, type World } from '../../../core/simulation/world.js';
import { useApp, useIsSeen, useMessages, useWordsOf } from '../../ui/app-context.js';
import { useTextSize } from '../../ui/text-size.js';
import { useSize } from '../../ui/use-size.js';
import { range } from '../../diagrams/log/row.js';
import { Edge } from './edge.js';
import { Entries } from './entries.js';
import type { Fate } from './fate.js';
import { Name } from './name.js';
import { lackedBy } from './preview.js';
import { scaleOf, type Scale } from './scale.js';
import type { Slide } from './slider.js';

interface Props {
  /** The actual world, and the world with the previewed snapshot. */
  readonly world: World;
  readonly preview: World;
  readonly chosen: string;
  /** Null if that node cannot be made to take a snapshot. */
  readonly edge: Slide | null;
  readonly fate: Fate | null;
  readonly onPoint: (node: string, index: number) => void;
}

/* The index axis, the limits for a row, and the room beside a follower's log that its note needs. */
const AXIS = 2.5;
const ROW = { least: 2.7, twoLines: 3.7, roomy: 5.4, most: 8.5 };
const NOTE = { least: 8.5, whole: 15 };
const WIDE = 40;

/** All logs at full length, on one axis of indexes. */
export function Logs({ world, preview, chosen, edge, fate, onPoint }: Props) {
  const { raftarium } = useApp();
  const { log: names, tabs } = useMessages();
  const words = useWordsOf(foldWords);
  const isSeen = useIsSeen();
  const em = useTextSize();
  const [box, size] = useSize<HTMLDivElement>();
  const [track, { width }] = useSize<HTMLDivElement>();
  // The scale ignores the preview, so that nothing moves under the pointer.
  const logs = world.servers.map(({ node }) => node.log);
  const longest = Math.max(1, ...logs.map(({ length }) => length));
  // A log that lags behind a snapshot must not take the room of the others.
  const current = logs.filter(({ length }) => logs.every(({ start }) => start <= length));
  const scale = scaleOf(longest, Math.min(...current.map(({ start }) => start)), width, em);
  const row = Math.max(ROW.least, Math.min(ROW.most, (size.height / em - AXIS) / logs.length));
  const isRoomy = row >= ROW.roomy && size.width >= WIDE * em;

  function needOf(server: Server): readonly string[] {
    const index = lackedBy(server, preview);
    // A recording does not show which entries its leader keeps behind a snapshot.
    if (index === null || isSeen) return [];
    const isPlanned = lackedBy(server, world) === null;
    return [
      words.needs(server.id, isPlanned),
      words.gone(leaderOf(world)?.id ?? '', lackedBy(server, world) ?? index, isPlanned),
    ];
  }

  return (
    <div
      className={`fold-logs ${isRoomy ? 'roomy' : ''} ${row < ROW.twoLines ? 'one-line' : ''}`}
      ref={box}
      style={{ '--row': `${row}rem`, '--digits': `${longest}`.length }}
    >
      <div className="fold-axis">
        <h2>{tabs.log}</h2>
        <div ref={track} aria-hidden="true">
          <Indexes scale={scale} />
        </div>
        <small>{size.width >= WIDE * em && names.commit}</small>
      </div>
      <ul>
        {preview.servers.map((server) => {
          const { id, node } = server;
          const [need, why] = needOf(server);
          const end = scale.x(node.log.length);
          const isBeside = width - end >= NOTE.least * em;
          return (
            <li
              key={id}
              className={id === chosen ? `tabled ${preview === world ? '' : 'planned'}` : undefined}
            >
              <Name server={server} isChosen={id === chosen} hasDisc={isRoomy} />
              <div>
                <Entries
                  {...{ server, scale, fate }}
                  onPoint={(index) => onPoint(id, index)}
                  onOpen={() => raftarium.select({ kind: 'node', id })}
                />
                {id === chosen && edge !== null && edge.max > 0 && (
                  <Edge
                    node={id}
                    edge={edge}
                    scale={scale}
                    effects={preview.servers.flatMap(needOf)}
                  />
                )}
                {need !== undefined && (
                  <p
                    className={`needs-snapshot ${isBeside ? 'in-gap' : ''}`}
                    style={isBeside ? { left: end } : {}}
                  >
                    <b>{need}</b> {width - end >= NOTE.whole * em && <span>{why}</span>}
                  </p>
                )}
              </div>
              <b>{isRunning(server) ? node.commitIndex : '—'}</b>
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function Indexes({ scale: { squeezed, columns, x } }: { readonly scale: Scale }) {
  return range(Math.max(1, squeezed), columns).map((index) => {
    const from = index === squeezed ? 1 : index;
    return (
      <span
        key={index}
        className="log-index"
        style={{ left: x(from - 1), width: x(index) - x(from - 1) }}
      >
        {from < index ? `${from}–${index}` : index}
      </span>
    );
  });
}

export function Key({ skips }: { readonly skips: boolean }) {
  const { log } = useMessages();
  const words = useWordsOf(foldWords);
  return (
    <div className="log-key" aria-hidden="true">
      <ul>
        <li>
          <i className="swatch kept with-spine" /> {words.snapshot}
        </li>
        <li>
          <i className="swatch committed" /> {log.committed}
        </li>
        <li>
          <i className="swatch stored" /> {log.stored}
        </li>
        {skips && (
          <li>
            <i className="swatch crossed" /> {words.duplicate}
          </li>
        )}
        <li>
          <i className="commit-rule" /> commitIndex
        </li>
        <li>
          <i className="applied-mark" /> lastApplied
        </li>
        <li>
          <HardDrive size="1.1em" /> {words.onDisk}
        </li>
      </ul>
    </div>
  );
}
