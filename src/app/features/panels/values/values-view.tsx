import { useEffect, useMemo } from 'react';
import { stateMachineWords } from '../../../../i18n/catalogs/state-machine.js';
import { lastOpaqueEntryIndex } from '../../../../external/trace-replay/opaque-etcd-commands.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import { findLeader, findServer } from '../../../../core/simulation/world.js';
import { useLogEm } from '../../../diagrams/log/use-log-em.js';
import {
  useApp,
  useAppState,
  useLocalizedCatalog,
  useWorldIgnoringTimers,
} from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useElementSize } from '../../../ui/use-element-size.js';
import { useNodePerspective } from '../../../ui/use-node-view.js';
import { LogsWithValues } from './logs-with-values.js';
import { SnapshotControls } from './snapshot-controls.js';
import { SnapshotContents } from './state-machine-contents.js';
import './values-view.css';

export { LogsWithValues };

/** The heights in em of each row and of the lines around the rows, from which another line can be spared. */
const ROOMY_EM = { frame: 5, row: 1.8 } as const;

/** The Values tab. Below the rows, it shows the snapshot of the selected server, or else of the leader. */
export function StateMachineValuesView(): Markup {
  const words = useLocalizedCatalog(stateMachineWords);
  const { raftarium } = useApp();
  const world = useWorldIgnoringTimers();
  const selectedId = useAppState(({ selection }) =>
    selection?.kind === 'node' ? selection.id : '',
  );
  const viewer = useNodePerspective()?.knowledge.node;
  const shown = findServer(world, viewer ?? selectedId) ?? findLeader(world) ?? world.servers[0];
  const [view, { height }] = useElementSize<HTMLElement>();
  const namesLog = height / useLogEm() >= ROOMY_EM.frame + ROOMY_EM.row * world.servers.length;
  useEffect(() => {
    // Clicking a snapshot selects its server, opens this view and removes the clicked element, which had the focus.
    // A link or a stop that opens the view leaves the focus alone.
    const { selection } = raftarium.store.getState();
    if (selection?.kind !== 'node' || selection.by === 'saved-run') return;
    const page = view.current?.ownerDocument;
    if (page?.activeElement === page?.body)
      view.current?.querySelector<HTMLElement>('.log-rows')?.focus({ preventScroll: true });
  }, [view, raftarium]);
  return (
    <section className="values-view" aria-label={words.name} ref={view}>
      <LogsWithValues isTab namesLog={namesLog} />
      {shown && <ServerDetails server={shown} />}
      <SnapshotControls world={world} initialId={shown?.id ?? ''} />
    </section>
  );
}

function ServerDetails({ server: { id, node } }: { readonly server: RaftServer }): Markup {
  const words = useLocalizedCatalog(stateMachineWords);
  const { log, lastApplied } = node;
  const lastOpaque = useMemo(() => lastOpaqueEntryIndex(log, lastApplied), [log, lastApplied]);
  if (log.snapshot === null && lastOpaque === 0) return null;
  return (
    <div className="values-details scrolling" role="group" aria-label={id} tabIndex={0}>
      {lastOpaque > 0 && <small>{words.unfollowed(lastOpaque)}</small>}
      {log.snapshot !== null && <SnapshotContents snapshot={log.snapshot} owner={id} />}
    </div>
  );
}
