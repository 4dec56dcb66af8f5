import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import { limits, SNAPSHOT_AFTER } from '../../../core/simulation/settings.js';
import { firstMembersOf } from '../../../core/simulation/first-members.js';
import { useApp, useIds, useSlice, useStill, useWordsOf } from '../../ui/app-context.js';
import { NumberField } from '../settings/number-field.js';
import { beginCluster, changesMembers } from '../settings/cluster.js';
import '../../ui/check.css';

/** The number of entries after which nodes take a snapshot automatically. It can change while the cluster runs. */
export function SnapshotAfter() {
  const words = useWordsOf(whichRaftWords);
  const { raftarium } = useApp();
  const after = useSlice(({ moment }) => moment.world.settings.snapshotAfter ?? SNAPSHOT_AFTER);
  const set = (snapshotAfter: number) =>
    raftarium.dispatch({ do: 'configure', settings: { snapshotAfter } });
  return (
    <div className="row snapshot-after">
      <label className="check">
        <input
          type="checkbox"
          checked={after > 0}
          onChange={() => set(after > 0 ? 0 : SNAPSHOT_AFTER)}
        />
        {words.byThemselves}
      </label>
      {after > 0 && (
        <NumberField
          label={words.snapshotAfter}
          unit={words.entries}
          value={after}
          limit={[1, limits.snapshotAfter[1]]}
          onChange={set}
        />
      )}
    </div>
  );
}

/** Selects the initial voters. The other nodes run, and wait to be added. */
export function FirstMembers() {
  const words = useWordsOf(whichRaftWords);
  const { raftarium } = useApp();
  const world = useStill();
  const ids = useIds();
  if (!changesMembers(world.capabilities)) return null;
  const { members = ids } = firstMembersOf(world);
  return (
    <div className="row first-members" role="group" aria-label={words.members}>
      <b>{words.members}</b>
      {ids.map((id) => {
        const others = ids.filter((one) => members.includes(one) !== (one === id));
        return (
          <button
            key={id}
            type="button"
            aria-pressed={members.includes(id)}
            disabled={others.length === 0}
            onClick={() => beginCluster(raftarium, { members: others })}
          >
            {id}
          </button>
        );
      })}
    </div>
  );
}
