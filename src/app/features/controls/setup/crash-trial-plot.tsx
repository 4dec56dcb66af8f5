import { useEffect, useRef, useState } from 'react';
import type { Origin } from '../../../../core/simulation/world.js';
import { formatMs } from '../../../../i18n/format-ms.js';
import type { CrashTrial } from '../../../../teaching/trials/crash-trials.js';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { TrialPlot } from '../trials/trial-plot.js';
import { axisEndFor, dotOfCrash } from './describe-trials.js';
import { useClusterSetupWords } from './number-field.js';
import { SELECTED_TRIAL_DRAFT_KEY } from './setup-draft.js';
import { watchTrial } from './watch-trial.js';

interface Props {
  /** The trials to plot, fastest first. */
  readonly trials: readonly CrashTrial[];
  /** The cluster that the trials have in common. */
  readonly origin: Origin;
  /** True while the plot still shows results for earlier settings. */
  readonly isStale: boolean;
  readonly summaryId: string;
}

/** Plots how long each trial took to replace its crashed leader. Choosing a dot plays that trial. */
export function CrashTrialPlot({ trials, origin, isStale, summaryId }: Props): Markup {
  const words = useClusterSetupWords().newLeader;
  const { raftarium } = useApp();
  const { drafts } = raftarium;
  const box = useRef<HTMLDivElement>(null);
  const [watched] = useState(() => drafts.read(SELECTED_TRIAL_DRAFT_KEY));
  useEffect(() => {
    drafts.write(SELECTED_TRIAL_DRAFT_KEY, undefined);
    // When the user returns from watching a trial, focus the plot again, unless the focus has moved elsewhere.
    if (watched !== undefined && box.current?.closest('.sheet')?.matches(':focus') === true)
      box.current.querySelector<HTMLElement>('[role="slider"]')?.focus();
  }, [drafts, watched]);

  const positionOf = (seed: number): number => trials.findIndex((one) => one.origin.seed === seed);
  function describe(seed: number): string {
    const trial = trials[positionOf(seed)]!;
    return words.dot(
      words.outcome(trial),
      trial.hasSplitVote ? words.withSplit : words.withoutSplit,
    );
  }
  return (
    <div className="crash-trials" inert={isStale} ref={box}>
      <p className="trial-key" aria-hidden="true">
        <span>{words.withoutSplit}</span> <span className="split">{words.withSplit}</span>
      </p>
      <TrialPlot
        series={[{ dots: trials.map(dotOfCrash) }]}
        axis={{ end: axisEndFor(trials, origin), overflow: words.longer, formatTick: formatMs }}
        label={words.plot}
        summaryId={summaryId}
        caption={words.axis}
        describe={describe}
        initialSeed={trials[watched ?? 0]?.origin.seed}
        onChoose={(seed) => void watchTrial(raftarium, trials[positionOf(seed)]!, positionOf(seed))}
      />
    </div>
  );
}
