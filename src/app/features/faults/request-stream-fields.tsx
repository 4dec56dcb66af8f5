import { useState } from 'react';
import { CURRENT_LEADER } from '../../../core/simulation/command.js';
import { useApp, useNodeIds, useAppState } from '../../ui/app-context.js';
import { useFaultWords } from './words.js';

/** Intervals between requests; null turns the stream off. */
const INTERVALS_MS: readonly (number | null)[] = [null, 500, 200, 100, 50];

export function RequestStreamFields() {
  const words = useFaultWords().stream;
  const { raftarium } = useApp();
  const stream = useAppState((state) => state.moment.world.stream);
  const ids = useNodeIds();
  const [selectedTarget, setSelectedTarget] = useState(CURRENT_LEADER);
  const every = stream?.every ?? null;
  const to = stream?.to ?? selectedTarget;
  const intervals = INTERVALS_MS.includes(every) ? INTERVALS_MS : [...INTERVALS_MS, every];
  return (
    <section>
      <h3>{words.title}</h3>
      <div className="row">
        <label className="picker" title={words.note}>
          <span>{words.rhythm}</span>
          <select
            value={every ?? ''}
            onChange={({ target: { value } }) =>
              raftarium.dispatch({ do: 'stream', to, every: value === '' ? null : Number(value) })
            }
          >
            {intervals.map((ms) => (
              <option key={ms} value={ms ?? ''}>
                {ms === null ? words.off : words.every(ms)}
              </option>
            ))}
          </select>
        </label>
        <label className="picker">
          <span>{words.to}</span>
          <select
            value={to}
            onChange={({ target: { value } }) => {
              setSelectedTarget(value);
              if (every !== null) raftarium.dispatch({ do: 'stream', to: value, every });
            }}
          >
            {[CURRENT_LEADER, ...ids].map((id) => (
              <option key={id} value={id}>
                {id === CURRENT_LEADER ? words.leader : id}
              </option>
            ))}
          </select>
        </label>
      </div>
    </section>
  );
}
