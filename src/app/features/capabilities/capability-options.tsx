import { capabilityWords } from '../../../i18n/catalogs/capabilities.js';
import { SETTING_LIMITS, DEFAULT_ENTRIES_PER_SNAPSHOT } from '../../../core/simulation/settings.js';
import { initialMembersOf } from '../../../core/simulation/initial-members.js';
import {
  useApp,
  useNodeIds,
  useAppState,
  useWorldIgnoringTimers,
  useCatalogWords,
} from '../../ui/app-context.js';
import { NumberField } from '../settings/number-field.js';
import { restartClusterWith, allowsMembershipChanges } from '../settings/restart-cluster.js';
import '../../ui/check.css';

/** The number of entries after which nodes take a snapshot automatically. It can change while the cluster runs. */
export function SnapshotThresholdField() {
  const words = useCatalogWords(capabilityWords);
  const { raftarium } = useApp();
  const threshold = useAppState(
    ({ moment }) => moment.world.settings.snapshotAfter ?? DEFAULT_ENTRIES_PER_SNAPSHOT,
  );
  const setThreshold = (snapshotAfter: number) =>
    raftarium.dispatch({ do: 'configure', settings: { snapshotAfter } });
  return (
    <div className="row snapshot-after">
      <label className="check">
        <input
          type="checkbox"
          checked={threshold > 0}
          onChange={() => setThreshold(threshold > 0 ? 0 : DEFAULT_ENTRIES_PER_SNAPSHOT)}
        />
        {words.byThemselves}
      </label>
      {threshold > 0 && (
        <NumberField
          label={words.snapshotAfter}
          unit={words.entries}
          value={threshold}
          limit={[1, SETTING_LIMITS.snapshotAfter[1]]}
          onChange={setThreshold}
        />
      )}
    </div>
  );
}

/** Selects the initial voters. The other nodes run, and wait to be added. */
export function InitialMembersPicker() {
  const words = useCatalogWords(capabilityWords);
  const { raftarium } = useApp();
  const world = useWorldIgnoringTimers();
  const ids = useNodeIds();
  if (!allowsMembershipChanges(world.capabilities)) return null;
  const { members = ids } = initialMembersOf(world);
  return (
    <div className="row first-members" role="group" aria-label={words.members}>
      <b>{words.members}</b>
      {ids.map((id) => {
        const toggledMembers = ids.filter((one) => members.includes(one) !== (one === id));
        return (
          <button
            key={id}
            type="button"
            aria-pressed={members.includes(id)}
            disabled={toggledMembers.length === 0}
            onClick={() => restartClusterWith(raftarium, { members: toggledMembers })}
          >
            {id}
          </button>
        );
      })}
    </div>
  );
}
