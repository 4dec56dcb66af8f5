import { useState } from 'react';
import { LEADER } from '../../../core/simulation/command.js';
import { useApp, useIds, useSlice } from '../../ui/app-context.js';
import { useFaultWords } from './words.js';

/** Intervals between requests; null turns the stream off. */
const RHYTHMS: readonly (number | null)[] = [null, 500, 200, 100, 50];

export function StreamFields() {
  const words = useFaultWords().stream;
  const { raftarium } = useApp();
  const stream = useSlice((state) => state.moment.world.stream);
  const ids = useIds();
  const [chosen, setChosen] = useState(LEADER);
  const every = stream?.every ?? null;
  const to = stream?.to ?? chosen;
  const offered = RHYTHMS.includes(every) ? RHYTHMS : [...RHYTHMS, every];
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
            {offered.map((ms) => (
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
              setChosen(value);
              if (every !== null) raftarium.dispatch({ do: 'stream', to: value, every });
            }}
          >
            {[LEADER, ...ids].map((id) => (
              <option key={id} value={id}>
                {id === LEADER ? words.leader : id}
              </option>
            ))}
          </select>
        </label>
      </div>
    </section>
  );
}
