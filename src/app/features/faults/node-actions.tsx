import type { Server } from '../../../core/server/server.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { useFaultWords } from './words.js';

const RATES = [0.25, 0.5, 1, 2, 4];

/** Less common actions on a node: send its heartbeat now, change its clock rate, wipe its disk. */
export function NodeDeeds({
  server: { id: node, status, node: raft },
}: {
  readonly server: Server;
}) {
  const words = useFaultWords().node;
  const { raftarium } = useApp();
  const leads = raft.leadership !== null;
  const beats = status === 'up' && (leads || raft.candidacy !== null);
  return (
    <>
      {beats && (
        <button
          type="button"
          title={leads ? words.beatNote : words.askAgainNote}
          onClick={() => raftarium.dispatch({ do: 'beat', node })}
        >
          {leads ? words.beat : words.askAgain}
        </button>
      )}
      <button
        type="button"
        title={words.wipeNote}
        onClick={() => raftarium.dispatch({ do: 'wipe', node })}
      >
        {words.wipe}
      </button>
      <Clock node={node} />
    </>
  );
}

function Clock({ node }: { readonly node: string }) {
  const words = useFaultWords().node;
  const { raftarium } = useApp();
  const rate = useSlice((state) => state.moment.world.oddities.clocks[node] ?? 1);
  const rates = RATES.includes(rate) ? RATES : [...RATES, rate].toSorted((a, b) => a - b);
  return (
    <label className="picker" title={words.clockNote}>
      <span>{words.clock}</span>
      <select
        value={rate}
        onChange={(event) =>
          raftarium.dispatch({ do: 'clock', node, rate: Number(event.target.value) })
        }
      >
        {rates.map((each) => (
          <option key={each} value={each}>
            {words.rate(each)}
          </option>
        ))}
      </select>
    </label>
  );
}
