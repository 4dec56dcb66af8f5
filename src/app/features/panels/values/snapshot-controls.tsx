import { useMemo, useState } from 'react';
import { stateMachineWords } from '../../../../i18n/catalogs/state-machine.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import { initialMembersOf } from '../../../../core/simulation/initial-members.js';
import { findLeader, findServer, rulesOf, type World } from '../../../../core/simulation/world.js';
import {
  useApp,
  useLocalizedCatalog,
  useAppState,
  useIsRecorded,
} from '../../../ui/app-context.js';
import { MenuButton } from '../../../ui/menu.js';
import { allowsMembershipChanges } from '../../../../core/raft/capabilities.js';
import { indexNeedingSnapshot, worldAfterSnapshot } from './snapshot-preview.js';
import { SnapshotContents } from './state-machine-contents.js';

interface Props {
  readonly world: World;
  /** The server that the form offers first. */
  readonly initialId: string;
}

/**
 * The controls for taking a snapshot or enabling snapshots. They are hidden for recordings, and for real servers that
 * have snapshots disabled or run behind a proxy, as etcd does.
 */
export function SnapshotControls({ world, initialId }: Props) {
  const words = useLocalizedCatalog(stateMachineWords);
  const isOn = rulesOf(world).compacts();
  const isAllowed = useAppState(
    ({ liveSource }) =>
      liveSource === null ||
      (isOn && liveSource.supportsCommand?.({ do: 'compact', node: initialId }) === true),
  );
  if (useIsRecorded() || !isAllowed) return null;
  const label = isOn ? words.take : words.tryThem;
  return (
    <footer className="note">
      <MenuButton label={label} button={label}>
        {(close) =>
          isOn ? (
            <SnapshotForm world={world} initialId={initialId} onDone={close} />
          ) : (
            <SwitchOnOffer world={world} onDone={close} />
          )
        }
      </MenuButton>
    </footer>
  );
}

function SwitchOnOffer({ world, onDone }: { readonly world: World; readonly onDone: () => void }) {
  const words = useLocalizedCatalog(stateMachineWords);
  const { raftarium } = useApp();
  function switchOn(): void {
    raftarium.dispatch({
      do: 'cluster',
      nodes: world.servers.length,
      preset: 'figure-2',
      capabilities: [...world.capabilities, 'snapshots'],
      // Keep the initial members only if membership changes are enabled. Otherwise, the remaining servers could never
      // join.
      ...(allowsMembershipChanges(world.capabilities) && initialMembersOf(world)),
    });
    onDone();
  }
  return (
    <div className="snapshot-form stack">
      <p>{words.idea}</p>
      <p>
        {words.off} {words.startsNewCluster}
      </p>
      <button type="button" className="primary" data-acts onClick={switchOn}>
        {words.switchOn}
      </button>
    </div>
  );
}

/** Previews a snapshot. Nothing changes until it is taken. */
function SnapshotForm({ world, initialId, onDone }: Props & { readonly onDone: () => void }) {
  const words = useLocalizedCatalog(stateMachineWords);
  const { raftarium } = useApp();
  const [id, setId] = useState(initialId);
  const [chosenIndex, setChosenIndex] = useState(Infinity);
  const server = (findServer(world, id) ?? world.servers[0]) as RaftServer;
  const { log, lastApplied } = server.node;
  const [first, last] = [log.start + 1, Math.min(lastApplied, log.length)];
  const isPossible = server.status === 'up' && first <= last;
  const index = Math.min(last, Math.max(first, chosenIndex));
  const preview = useMemo(
    () => (isPossible ? worldAfterSnapshot(world, server, index) : world),
    [index, isPossible, server, world],
  );
  const snapshot = findServer(preview, server.id)?.node.log.snapshot;

  function describeObstacle(): string {
    if (server.status === 'up') return words.nothing(server.id);
    if (server.status === 'unreachable') return words.unreachable(server.id);
    return words.notRunning(server.id);
  }

  function take(): void {
    raftarium.dispatch({ do: 'compact', node: server.id, index });
    onDone();
  }

  return (
    <div className="snapshot-form stack">
      <p>{words.idea}</p>
      <label>
        {words.server}
        <select value={server.id} onChange={({ target }) => setId(target.value)}>
          {world.servers.map((option) => (
            <option key={option.id} value={option.id} translate="no">
              {option.id}
            </option>
          ))}
        </select>
      </label>
      {isPossible ? (
        <>
          <label>
            {words.lastEntry}
            <input
              type="range"
              min={first}
              max={last}
              value={index}
              onChange={({ target }) => setChosenIndex(target.valueAsNumber)}
            />
          </label>
          <div role="status">
            <p>{words.wouldDrop(server.id, first, index)}</p>
            {snapshot && <SnapshotContents snapshot={snapshot} />}
            {server.id === findLeader(world)?.id &&
              preview.servers.map((follower) => {
                const lacking = indexNeedingSnapshot(follower, preview);
                return (
                  lacking !== null && (
                    <p key={follower.id}>{words.wouldNeed(follower.id, lacking)}</p>
                  )
                );
              })}
          </div>
          <button type="button" className="primary" data-acts onClick={take}>
            {words.takeUpTo(index)}
          </button>
        </>
      ) : (
        <p role="status">{describeObstacle()}</p>
      )}
    </div>
  );
}
