import { ArrowLeft } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { stateMachineWords } from '../../../i18n/catalogs/state-machine.js';
import { lastOpaqueEntryIndex } from '../../../external/trace-replay/opaque-etcd-commands.js';
import type { Server } from '../../../core/server/server.js';
import { findLeader, rulesOf, findServer } from '../../../core/simulation/world.js';
import { areWorldsEqualIgnoringTimers } from '../../store/equal-ignoring-timers.js';
import {
  useApp,
  useIsRecorded,
  useAppState,
  useIsLive,
  useCatalogWords,
} from '../../ui/app-context.js';
import { isSnapshotContentUnknown } from '../../diagrams/log/applied-entries.js';
import { TakeSnapshotButtons } from './snapshot-handle.js';
import { describeEntryEffect, entryEffectOf } from './entry-effect.js';
import { animateEntryIntoTable } from './fly-to-table.js';
import { SnapshotLogLegend, FullLengthLogs } from './full-logs.js';
import { worldAfterSnapshot } from './snapshot-preview.js';
import type { SliderState } from './slider.js';
import { SnapshotMetadata, KeyValueTable } from './key-value-table.js';
import './state-machine-view.css';

interface EntryPosition {
  readonly node: string;
  readonly index: number;
}

/** All logs beside the key-value table of the selected node, or of the leader. */
export function StateMachineView() {
  const { raftarium } = useApp();
  const words = useCatalogWords(stateMachineWords);
  const moment = useAppState(
    (state) => state.moment,
    (a, b) => areWorldsEqualIgnoringTimers(a.world, b.world),
  );
  const { world } = moment;
  const selected = useAppState(({ selection }) => (selection?.kind === 'node' ? selection.id : ''));
  const shownServer =
    findServer(world, selected) ?? findLeader(world) ?? (world.servers[0] as Server);
  const snapshotSlider = useSnapshotSlider(shownServer);
  const upTo = snapshotSlider?.value ?? 0;
  const preview = useMemo(
    () => worldAfterSnapshot(world, shownServer, upTo),
    [shownServer, upTo, world],
  );
  const server = findServer(preview, shownServer.id) ?? shownServer;
  const { snapshot } = server.node.log;
  const { log, lastApplied } = shownServer.node;
  const lastUninterpreted = useMemo(
    () => lastOpaqueEntryIndex(log, lastApplied),
    [log, lastApplied],
  );

  const [pointed, setPointed] = useState<EntryPosition>({ node: '', index: 0 });
  const isUnknown = world.servers.some(({ node }) => isSnapshotContentUnknown(node.log.snapshot));
  const effect = useMemo(() => {
    const owner = findServer(moment.world, pointed.node);
    const exists = owner !== undefined && pointed.index <= owner.node.log.length;
    return exists && !isUnknown ? entryEffectOf(moment, owner, pointed.index) : null;
  }, [isUnknown, moment, pointed.index, pointed.node]);
  const [effectText, durationText] =
    effect === null
      ? ['', isUnknown ? words.unknown : words.point]
      : describeEntryEffect(effect, words);

  // The next scenario or lesson begins with its cluster in view. A page that has only just opened keeps its view.
  useEffect(
    () =>
      raftarium.store.subscribe(({ subject }, before) => {
        if (subject !== before.subject && before.moment.world.events > 0)
          raftarium.showView('cluster');
      }),
    [raftarium],
  );

  const values = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // This view was opened by keyboard from the log, which is hidden now.
    if (document.querySelector('.log :focus') !== null) values.current?.focus();
  }, []);
  useEffect(() => {
    const row = values.current?.querySelector<HTMLElement>('tr:has(.pointed)');
    if (pointed.index > 0 && row)
      values.current?.scrollTo({
        top: row.offsetTop + row.offsetHeight + 2 - values.current.clientHeight,
      });
  }, [pointed.index]);

  return (
    <section className="folding" aria-label={words.name} onAnimationStart={animateEntryIntoTable}>
      <div>
        <FullLengthLogs
          {...{ world, preview, snapshotSlider, effect }}
          shownNode={shownServer.id}
          onPoint={(node, index) => setPointed({ node, index })}
        />
        <SnapshotLogLegend showsDuplicates={world.capabilities.includes('sessions')} />
        {snapshotSlider !== null && (
          <TakeSnapshotButtons node={shownServer.id} edge={snapshotSlider} />
        )}
        <div className="fold-values">
          <header>
            <h2>{words.title(shownServer.id)}</h2>
            <button type="button" onClick={() => raftarium.showView('cluster')}>
              <ArrowLeft size="1.1em" aria-hidden="true" /> {words.close}
            </button>
          </header>
          <p className="idea">{words.idea}</p>
          {!isUnknown && (
            <div ref={values} role="group" aria-label={words.title(shownServer.id)} tabIndex={0}>
              {lastUninterpreted > 0 && (
                <p className="note">{words.unfollowed(lastUninterpreted)}</p>
              )}
              <KeyValueTable server={server} isPlanned={preview !== world} effect={effect} />
              {snapshot !== null && <SnapshotMetadata snapshot={snapshot} />}
            </div>
          )}
          <p className="entry-fate">
            <b>{effectText}</b> {durationText}
          </p>
        </div>
      </div>
    </section>
  );
}

/**
 * The slider for a node's snapshot index; null if the user cannot make it take one. A preview ends when the run moves
 * on.
 */
function useSnapshotSlider({ id, node, status }: Server): SliderState | null {
  const { raftarium } = useApp();
  const compacts = useAppState(({ moment }) => rulesOf(moment.world).compacts());
  const isExternal = [useIsLive(), useIsRecorded()].includes(true);
  const [planned, setPlanned] = useState<(EntryPosition & { readonly at: object }) | null>(null);
  const isPlanCurrent = useAppState(({ moment }) => planned?.at === moment && planned.node === id);
  if (!compacts || isExternal || status !== 'up') return null;
  const min = node.log.start;
  return {
    min,
    max: Math.max(min, Math.min(node.lastApplied, node.log.length)),
    value: isPlanCurrent && planned !== null ? Math.max(min, planned.index) : min,
    onChange(index) {
      raftarium.pause();
      setPlanned({ node: id, index, at: raftarium.store.getState().moment });
    },
  };
}
