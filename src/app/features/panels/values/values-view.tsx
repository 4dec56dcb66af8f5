import { useEffect, useMemo, useRef } from 'react';
import { stateMachineWords } from '../../../../i18n/catalogs/state-machine.js';
import { lastOpaqueEntryIndex } from '../../../../external/trace-replay/opaque-etcd-commands.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import { findLeader, findServer } from '../../../../core/simulation/world.js';
import {
  useAppState,
  useLocalizedCatalog,
  useShowsRealServers,
  useUnrecordedFields,
  useWorldIgnoringTimers,
} from '../../../ui/app-context.js';
import { useNodePerspective } from '../../../ui/use-node-view.js';
import { ServerName } from '../../../diagrams/log/log-row.js';
import { SnapshotControls } from './snapshot-controls.js';
import {
  isSnapshotContentUnknown,
  SnapshotContents,
  StateMachineContents,
} from './state-machine-contents.js';
import './values-view.css';

/** Each server's state machine. The selected server, or else the leader, also shows its snapshot. */
export function StateMachineValuesView() {
  const words = useLocalizedCatalog(stateMachineWords);
  const world = useWorldIgnoringTimers();
  const selectedId = useAppState(({ selection }) =>
    selection?.kind === 'node' ? selection.id : '',
  );
  const viewer = useNodePerspective()?.knowledge.node;
  const shownId = (findServer(world, selectedId) ?? findLeader(world) ?? world.servers[0])?.id;
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Take the focus if nothing has it. Clicking a snapshot opens this view and removes the clicked element.
    const page = list.current?.ownerDocument;
    if (page?.activeElement === page?.body) list.current?.focus({ preventScroll: true });
  }, []);
  return (
    <section className="values-view" aria-label={words.name}>
      <header className="spread note" aria-hidden="true">
        <span>{words.heading}</span>
        <span data-field="lastApplied">{words.applied}</span>
      </header>
      <div className="scrolling" ref={list} role="group" aria-label={words.heading} tabIndex={0}>
        <ul>
          {world.servers
            .filter(({ id }) => id === (viewer ?? id))
            .map((server) => (
              <ValuesRow
                key={server.id}
                server={server}
                isSelected={server.id === selectedId}
                showsSnapshot={server.id === shownId}
              />
            ))}
        </ul>
      </div>
      <SnapshotControls world={world} initialId={shownId ?? ''} />
    </section>
  );
}

interface RowProps {
  readonly server: RaftServer;
  readonly isSelected: boolean;
  readonly showsSnapshot: boolean;
}

function ValuesRow({ server, isSelected, showsSnapshot }: RowProps) {
  const words = useLocalizedCatalog(stateMachineWords);
  const { log, lastApplied } = server.node;
  const isReal = useShowsRealServers();
  const isUnrecorded = useUnrecordedFields().has('log');
  const lastOpaque = useMemo(
    () => (showsSnapshot ? lastOpaqueEntryIndex(log, lastApplied) : 0),
    [showsSnapshot, log, lastApplied],
  );
  const isDown = server.status === 'down';
  const isUnknown = isUnrecorded || isSnapshotContentUnknown(log.snapshot);
  const contents = isUnknown ? (
    <small>{words.unknownValues}</small>
  ) : (
    <StateMachineContents state={server} />
  );
  return (
    <li className={isSelected ? 'selected' : undefined} aria-label={words.row(server.id)}>
      <ServerName server={server} />
      <div>
        <p className="state-contents row">
          {isDown ? (
            <small className="caption">{isReal ? words.realServerDown : words.down}</small>
          ) : (
            contents
          )}
          {lastOpaque > 0 && <small>{words.unfollowed(lastOpaque)}</small>}
        </p>
        {showsSnapshot && log.snapshot !== null && <SnapshotContents snapshot={log.snapshot} />}
      </div>
      <b>
        <span className="log-label">{words.applied} </span>
        {isDown ? '–' : lastApplied}
      </b>
    </li>
  );
}
