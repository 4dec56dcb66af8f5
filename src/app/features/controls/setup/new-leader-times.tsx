import { useId, useMemo } from 'react';
import type { World } from '../../../../core/simulation/world.js';
import { withLinksOf } from '../../../../teaching/trials/crash-trials.js';
import { useTrials } from '../trials/use-trials.js';
import { CrashTrialPlot } from './crash-trial-plot.js';
import { describeLinks, describeTrials, crashTrialsByDuration } from './describe-trials.js';
import { useClusterSetupWords } from './number-field.js';
import { runOriginOfDraft, toleratedFailures, type SetupDraft } from './setup-draft.js';
import './new-leader-times.css';

interface Props {
  readonly draft: SetupDraft;
  /** The run from which Setup was opened. The trials use its links. */
  readonly world: World;
}

/** Plots how long a cluster with the settings entered in Setup takes to replace a crashed leader. */
export function LeaderFailoverTimePlot({ draft, world }: Props) {
  const words = useClusterSetupWords().newLeader;
  return (
    <div className="new-leader column">
      <h3>{words.question}</h3>
      {toleratedFailures(draft) === 0 ? (
        <p className="muted">{words.noMajority}</p>
      ) : (
        <Trials draft={draft} world={world} />
      )}
    </div>
  );
}

function Trials({ draft, world }: Props) {
  const words = useClusterSetupWords().newLeader;
  const summaryId = useId();
  const origin = useMemo(() => withLinksOf(world, runOriginOfDraft(draft)), [draft, world]);
  const links = describeLinks(origin, words);
  const latest = useTrials('crashes', origin);
  const isCurrent = latest?.input === origin;
  const crashes = crashTrialsByDuration(latest?.result ?? []);
  return (
    <>
      <p className="muted" id={summaryId} aria-live="polite" aria-busy={!isCurrent}>
        {isCurrent ? describeTrials(latest.result, words) : words.pending}
      </p>
      {latest !== null && crashes.length > 0 && (
        <CrashTrialPlot
          trials={crashes}
          origin={latest.input}
          isStale={!isCurrent}
          summaryId={summaryId}
        />
      )}
      {links !== null && <p className="note">{links}</p>}
    </>
  );
}
