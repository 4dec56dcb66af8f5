import { RotateCcw } from 'lucide-react';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { WayBack } from '../../ui/previous-run-button.js';
import { NetworkFields, TimeoutFields } from './fields.js';
import { newRun } from './runs.js';
import { NodesPicker } from './settings.js';

/** The settings of every run: number of nodes, seed, timeouts and network. */
export function Basics() {
  const words = useMessages();
  const { raftarium } = useApp();
  const { electionTimeout, latency, loss } = useSlice((state) => state.moment.world.settings);
  const seed = useSlice((state) => state.moment.world.seed);
  const hasBefore = useSlice((state) => state.before !== null);
  const { noLoss, range, someLoss, network, timeout } = words.settings;
  return (
    <div className="basics">
      <div className="row">
        <NodesPicker />
        <button type="button" title={words.top.newRunNote} onClick={() => newRun(raftarium)}>
          <RotateCcw size="1.2em" aria-hidden="true" /> {words.top.newRun}
        </button>
        {hasBefore && <WayBack />}
        <span className="note">{words.top.seed(seed)}</span>
      </div>
      <details>
        <summary>
          <span data-field="timeout">{timeout}</span> <b>{range(...electionTimeout)}</b>
        </summary>
        <TimeoutFields />
      </details>
      <details>
        <summary>
          <span data-field="network">{network}</span>{' '}
          <b>
            {range(...latency)}
            {loss === 0 ? noLoss : someLoss(Math.round(loss * 100))}
          </b>
        </summary>
        <NetworkFields />
      </details>
    </div>
  );
}
