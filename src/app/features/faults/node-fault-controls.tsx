import type { Server } from '../../../core/server/server.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { useFaultWords } from './words.js';

const CLOCK_RATES = [0.25, 0.5, 1, 2, 4];

/** Less common actions on a node: send its heartbeat now, change its clock rate, wipe its disk. */
export function NodeFaultControls({
  server: { id: node, status, node: raft },
}: {
  readonly server: Server;
}) {
  const words = useFaultWords().node;
  const { raftarium } = useApp();
  const isLeader = raft.leadership !== null;
  const canResend = status === 'up' && (isLeader || raft.candidacy !== null);
  return (
    <>
      {canResend && (
        <button
          type="button"
          title={isLeader ? words.beatNote : words.askAgainNote}
          onClick={() => raftarium.dispatch({ do: 'beat', node })}
        >
          {isLeader ? words.beat : words.askAgain}
        </button>
      )}
      <button
        type="button"
        title={words.wipeNote}
        onClick={() => raftarium.dispatch({ do: 'wipe', node })}
      >
        {words.wipe}
      </button>
      <ClockRatePicker node={node} />
    </>
  );
}

function ClockRatePicker({ node }: { readonly node: string }) {
  const words = useFaultWords().node;
  const { raftarium } = useApp();
  const rate = useAppState((state) => state.moment.world.oddities.clocks[node] ?? 1);
  const rates = CLOCK_RATES.includes(rate)
    ? CLOCK_RATES
    : [...CLOCK_RATES, rate].toSorted((a, b) => a - b);
  return (
    <label className="picker" title={words.clockNote}>
      <span>{words.clock}</span>
      <select
        value={rate}
        onChange={(event) =>
          raftarium.dispatch({ do: 'clock', node, rate: Number(event.target.value) })
        }
      >
        {rates.map((option) => (
          <option key={option} value={option}>
            {words.rate(option)}
          </option>
        ))}
      </select>
    </label>
  );
}
