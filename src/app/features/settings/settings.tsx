import { limits } from '../../../core/simulation/settings.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { beginCluster } from './cluster.js';

/** Selects the number of nodes. A different number starts a new cluster. */
export function NodesPicker() {
  const words = useMessages();
  const { raftarium } = useApp();
  const nodes = useSlice((state) => state.moment.world.servers.length);
  const [min, max] = limits.nodes;
  return (
    <label className="picker" data-field="nodes">
      <span>{words.settings.nodes}</span>
      <select
        value={nodes}
        onChange={(event) => beginCluster(raftarium, { nodes: Number(event.target.value) })}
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
