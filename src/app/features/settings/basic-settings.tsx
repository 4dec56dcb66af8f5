import { RotateCcw } from 'lucide-react';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { PreviousRunButton } from '../../ui/previous-run-button.js';
import { NetworkFields, TimeoutFields } from './timing-fields.js';
import { startRunWithNewSeed } from './new-run.js';
import { NodeCountPicker } from './node-count-picker.js';

/** The settings of every run: number of nodes, seed, timeouts and network. */
export function BasicRunSettings() {
  const words = useWords();
  const { raftarium } = useApp();
  const { electionTimeout, latency, loss } = useAppState((state) => state.moment.world.settings);
  const seed = useAppState((state) => state.moment.world.seed);
  const hasPreviousRun = useAppState((state) => state.previousRun !== null);
  const { noLoss, range, someLoss, network, timeout } = words.settings;
  return (
    <div className="basics">
      <div className="row">
        <NodeCountPicker />
        <button
          type="button"
          title={words.top.newRunNote}
          onClick={() => startRunWithNewSeed(raftarium)}
        >
          <RotateCcw size="1.2em" aria-hidden="true" /> {words.top.newRun}
        </button>
        {hasPreviousRun && <PreviousRunButton />}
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
