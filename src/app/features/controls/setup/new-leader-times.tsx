import { useId } from 'react';
import { useApp } from '../../../ui/app-context.js';
import { describeTrials, crashTrialsByDuration } from './describe-trials.js';
import { useClusterSetupWords } from './number-field.js';
import { toleratedFailures, type SetupDraft } from './setup-draft.js';
import { TrialPlot } from './trial-plot.js';
import { useCrashTrials } from './use-crash-trials.js';
import { watchTrial } from './watch-trial.js';
import './new-leader-times.css';

interface Props {
  readonly draft: SetupDraft;
}

/** Plots how long a cluster with the settings entered in Setup takes to replace a crashed leader. */
export function LeaderFailoverTimePlot({ draft }: Props) {
  const words = useClusterSetupWords().newLeader;
  return (
    <div className="new-leader column">
      <h3>{words.question}</h3>
      {toleratedFailures(draft) === 0 ? (
        <p className="muted">{words.noMajority}</p>
      ) : (
        <Trials draft={draft} />
      )}
    </div>
  );
}

function Trials({ draft }: Props) {
  const words = useClusterSetupWords().newLeader;
  const { raftarium } = useApp();
  const summaryId = useId();
  const latest = useCrashTrials(draft);
  const isCurrent = latest?.draft === draft;
  const crashes = crashTrialsByDuration(latest?.trials ?? []);
  return (
    <>
      <p className="muted" id={summaryId} aria-live="polite" aria-busy={!isCurrent}>
        {isCurrent ? describeTrials(latest.trials, words) : words.pending}
      </p>
      {latest !== null && crashes.length > 0 && (
        <TrialPlot
          trials={crashes}
          settings={latest.draft.settings}
          isStale={!isCurrent}
          summaryId={summaryId}
          onWatch={(trial, watched) => void watchTrial(raftarium, trial, watched)}
        />
      )}
    </>
  );
}
