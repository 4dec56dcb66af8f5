import { SETTING_LIMITS } from '../../../core/simulation/settings.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { restartClusterWith } from './restart-cluster.js';

/** Selects the number of nodes. A different number starts a new cluster. */
export function NodeCountPicker() {
  const words = useWords();
  const { raftarium } = useApp();
  const nodes = useAppState((state) => state.moment.world.servers.length);
  const [min, max] = SETTING_LIMITS.nodes;
  return (
    <label className="picker" data-field="nodes">
      <span>{words.settings.nodes}</span>
      <select
        value={nodes}
        onChange={(event) => restartClusterWith(raftarium, { nodes: Number(event.target.value) })}
      >
        {Array.from({ length: max - min + 1 }, (_, i) => min + i).map((count) => (
          <option key={count} value={count}>
            {count}
          </option>
        ))}
      </select>
    </label>
  );
}
