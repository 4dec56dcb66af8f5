import { HardDrive } from 'lucide-react';
import { stateMachineWords } from '../../../i18n/catalogs/state-machine.js';
import { isServerRunning, type Server } from '../../../core/server/server.js';
import { findLeader, type World } from '../../../core/simulation/world.js';
import { useApp, useIsRecorded, useWords, useCatalogWords } from '../../ui/app-context.js';
import { useTextSize } from '../../ui/use-text-size.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { inclusiveRange } from '../../diagrams/log/log-row.js';
import { SnapshotDragHandle } from './snapshot-handle.js';
import { SelectableLogEntries } from './selectable-log.js';
import type { EntryEffect } from './entry-effect.js';
import { LogRowNodeButton } from './row-header.js';
import { indexNeedingSnapshot } from './snapshot-preview.js';
import { createLogIndexScale, type LogIndexScale } from './log-scale.js';
import type { SliderState } from './slider.js';

interface Props {
  /** The actual world, and the world with the previewed snapshot. */
  readonly world: World;
  readonly preview: World;
  readonly shownNode: string;
  /** Null if that node cannot be made to take a snapshot. */
  readonly snapshotSlider: SliderState | null;
  readonly effect: EntryEffect | null;
  readonly onPoint: (node: string, index: number) => void;
}

/* The index axis, the limits for a row, and the room beside a follower's log that its note needs. */
const AXIS_HEIGHT_EM = 2.5;
const ROW_HEIGHT_EM = { min: 2.7, twoLines: 3.7, roomy: 5.4, max: 8.5 };
const NOTE_WIDTH_EM = { min: 8.5, withReason: 15 };
const WIDE_LAYOUT_EM = 40;

/** All logs at full length, on one axis of indexes. */
export function FullLengthLogs({
  world,
  preview,
  shownNode,
  snapshotSlider,
  effect,
  onPoint,
}: Props) {
  const { raftarium } = useApp();
  const { log: names, tabs } = useWords();
  const words = useCatalogWords(stateMachineWords);
  const isRecorded = useIsRecorded();
  const em = useTextSize();
  const [box, size] = useElementSize<HTMLDivElement>();
  const [track, { width }] = useElementSize<HTMLDivElement>();
  // The scale ignores the preview, so that nothing moves under the pointer.
  const logs = world.servers.map(({ node }) => node.log);
  const longest = Math.max(1, ...logs.map(({ length }) => length));
  // A log that lags behind a snapshot must not take the room of the others.
  const upToDateLogs = logs.filter(({ length }) => logs.every(({ start }) => start <= length));
  const scale = createLogIndexScale(
    longest,
    Math.min(...upToDateLogs.map(({ start }) => start)),
    width,
    em,
  );
  const rowHeight = Math.max(
    ROW_HEIGHT_EM.min,
    Math.min(ROW_HEIGHT_EM.max, (size.height / em - AXIS_HEIGHT_EM) / logs.length),
  );
  const isRoomy = rowHeight >= ROW_HEIGHT_EM.roomy && size.width >= WIDE_LAYOUT_EM * em;

  function snapshotNeedTexts(server: Server): readonly string[] {
    const index = indexNeedingSnapshot(server, preview);
    // A recording does not show which entries its leader keeps behind a snapshot.
    if (index === null || isRecorded) return [];
    const isPlanned = indexNeedingSnapshot(server, world) === null;
    return [
      words.needs(server.id, isPlanned),
      words.gone(
        findLeader(world)?.id ?? '',
        indexNeedingSnapshot(server, world) ?? index,
        isPlanned,
      ),
    ];
  }

  return (
    <div
      className={`fold-logs ${isRoomy ? 'roomy' : ''} ${rowHeight < ROW_HEIGHT_EM.twoLines ? 'one-line' : ''}`}
      ref={box}
      style={{ '--row': `${rowHeight}rem`, '--digits': `${longest}`.length }}
    >
      <div className="fold-axis">
        <h2>{tabs.log}</h2>
        <div ref={track} aria-hidden="true">
          <IndexAxis scale={scale} />
        </div>
        <small>{size.width >= WIDE_LAYOUT_EM * em && names.commit}</small>
      </div>
      <ul>
        {preview.servers.map((server) => {
          const { id, node } = server;
          const [need, why] = snapshotNeedTexts(server);
          const end = scale.x(node.log.length);
          const isBeside = width - end >= NOTE_WIDTH_EM.min * em;
          return (
            <li
              key={id}
              className={
                id === shownNode ? `tabled ${preview === world ? '' : 'planned'}` : undefined
              }
            >
              <LogRowNodeButton server={server} isChosen={id === shownNode} hasDisc={isRoomy} />
              <div>
                <SelectableLogEntries
                  {...{ server, scale, effect }}
                  onPoint={(index) => onPoint(id, index)}
                  onOpen={() => raftarium.select({ kind: 'node', id })}
                />
                {id === shownNode && snapshotSlider !== null && snapshotSlider.max > 0 && (
                  <SnapshotDragHandle
                    node={id}
                    edge={snapshotSlider}
                    scale={scale}
                    effects={preview.servers.flatMap(snapshotNeedTexts)}
                  />
                )}
                {need !== undefined && (
                  <p
                    className={`needs-snapshot ${isBeside ? 'in-gap' : ''}`}
                    style={isBeside ? { left: end } : {}}
                  >
                    <b>{need}</b>{' '}
                    {width - end >= NOTE_WIDTH_EM.withReason * em && <span>{why}</span>}
                  </p>
                )}
              </div>
              <b>{isServerRunning(server) ? node.commitIndex : '—'}</b>
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function IndexAxis({ scale: { squeezed, columns, x } }: { readonly scale: LogIndexScale }) {
  return inclusiveRange(Math.max(1, squeezed), columns).map((index) => {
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

export function SnapshotLogLegend({ showsDuplicates }: { readonly showsDuplicates: boolean }) {
  const { log } = useWords();
  const words = useCatalogWords(stateMachineWords);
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
        {showsDuplicates && (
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
