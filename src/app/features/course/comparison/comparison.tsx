import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import { COMPARISON_SIDES } from '../../../../teaching/comparison/run-pair.js';
import type { TrialOutcome } from '../../../../teaching/comparison/trial-verdict.js';
import type { ComparisonSubject } from '../../../store/state/app-state.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import {
  AppProvider,
  useApp,
  useAppState,
  useLocalizedCatalog,
  useWords,
} from '../../../ui/app-context.js';
import { mayTakeFocus } from '../../../ui/is-embedded.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { ComparisonChartLegend } from './comparison-chart.js';
import { ComparisonPlaybackControls } from './comparison-controls.js';
import { comparisonStopHeadline, describeComparison } from './comparison-text.js';
import type { PairedRuns } from './paired-runs.js';
import { usePairedRuns } from './use-paired-runs.js';
import { ComparisonTrialPlot } from './comparison-trial-plot.js';
import { useTrials } from '../../controls/trials/use-trials.js';
import { ComparedRunPanel } from './compared-run-panel.js';
import './comparison.css';

/** Shows one run under two setups. The user's own run is hidden meanwhile, and does not change. */
export function Comparison({
  subject,
  isPicture = false,
}: {
  readonly subject: ComparisonSubject;
  /** A picture shows the end of both runs, without controls. */
  readonly isPicture?: boolean;
}): Markup {
  const { raftarium } = useApp();
  const { obstacles } = useLocalizedCatalog(capabilityWords);
  const words = useLocalizedCatalog(setupComparisonWords);
  const [loading, plan] = usePairedRuns(subject);
  const latest = useTrials('comparison', plan);
  if (typeof loading === 'object') {
    const played = latest?.input === plan ? latest.result : null;
    return (
      <LoadedComparison
        runs={loading}
        trials={plan === null ? 'by-hand' : played}
        isPicture={isPicture}
      />
    );
  }
  if (typeof loading === 'string')
    return (
      <div className="comparison" role="main">
        <div className="headline-bar">
          <HeadlineText title={words.notRepeatable} why={obstacles[loading]} isAnnounced />
        </div>
      </div>
    );
  return (
    <div className="comparison-progress" role="main" aria-busy="true">
      <p>{words.repeating}</p>
      <progress value={loading} max={100} aria-label={words.repeating} />
      <button type="button" onClick={raftarium.exit}>
        {words.cancel}
      </button>
    </div>
  );
}

/** Playback waits for the trials for at most this long, in ms. On two cores, its frames would delay the verdict. */
const MAX_WAIT_FOR_TRIALS_MS = 1500;

/** Plays both runs, unless the user has already moved their clock. Returns a function that ends the wait for the trials. */
function playOnce(runs: PairedRuns, awaitsTrials: boolean): () => void {
  const isStill = window.matchMedia('(prefers-reduced-motion: reduce)').matches;
  function start(): void {
    if (runs.clock.getState() !== runs.clock.getInitialState()) return;
    if (isStill) runs.toEnd();
    else runs.toggle();
  }
  if (isStill || !awaitsTrials) start();
  const timer = setTimeout(start, MAX_WAIT_FOR_TRIALS_MS);
  return () => clearTimeout(timer);
}

function LoadedComparison({
  runs,
  trials,
  isPicture,
}: {
  readonly runs: PairedRuns;
  /** It is null while they are played. A prepared comparison ignores them. */
  readonly trials: TrialOutcome | null;
  readonly isPicture: boolean;
}): Markup {
  const app = useApp();
  const { raftarium } = app;
  const { twice } = useLocalizedCatalog(capabilityWords);
  const page = useWords();
  const preferences = useAppState((state) => state.preferences);
  const { language } = preferences;
  useEffect(() => {
    for (const side of COMPARISON_SIDES) runs.sides[side].raftarium.store.setState({ preferences });
  }, [runs, preferences]);
  const text = useMemo(
    () => describeComparison(runs, trials, page, language),
    [runs, trials, page, language],
  );
  const pausedAt = useStore(runs.clock, ({ time, playing }) => (playing ? null : time));
  const stop = pausedAt === null ? null : comparisonStopHeadline(runs, text, page, language);
  const { title, why } = stop ?? text.headline;
  // A server's name has the colour of its term in the run that the headline is about.
  const { raftarium: described } = runs.sides[stop?.side ?? 'with'];
  const headlineApp = useMemo(() => ({ ...app, raftarium: described }), [app, described]);
  const results = useAnnouncedRef<HTMLElement>();
  useEffect(() => {
    if (isPicture) return runs.toEnd();
    // Move the focus to the results, because the card or button that opened the comparison is no longer on the page.
    const isChoosingPair =
      results.current?.parentElement?.querySelector('.trial-plot:focus') != null;
    if (mayTakeFocus() && !isChoosingPair) results.current?.focus({ preventScroll: true });
  }, [runs, results, isPicture]);
  const awaitsTrials = trials === null;
  useEffect(() => {
    // In presenter mode, stay paused, because the lecturer steps through it from the start.
    if (isPicture || raftarium.store.getState().presenting) return undefined;
    return playOnce(runs, awaitsTrials);
  }, [runs, raftarium, isPicture, awaitsTrials]);
  const { servers } = runs.sides.with.chartData.lastMoment.world;
  return (
    <div className="comparison" role="main" style={{ '--lanes': servers.length }}>
      <div className="headline-bar">
        <AppProvider value={headlineApp}>
          <HeadlineText title={title} why={why} isAnnounced />
        </AppProvider>
      </div>
      {'plan' in runs.compared && (
        <ComparisonTrialPlot comparison={runs.compared} trials={trials} />
      )}
      <section className="difference" aria-label={twice} ref={results} tabIndex={-1}>
        {COMPARISON_SIDES.map((side) => (
          <ComparedRunPanel key={side} runs={runs} side={side} text={text[side]} />
        ))}
        <ComparisonChartLegend
          charts={COMPARISON_SIDES.map((side) => runs.sides[side].chartData)}
        />
      </section>
      {!isPicture && <ComparisonPlaybackControls runs={runs} text={text} />}
    </div>
  );
}
