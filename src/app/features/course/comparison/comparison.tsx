import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import type { RepeatObstacle } from '../../../../teaching/comparison/compare-setups.js';
import type { ComparisonSubject } from '../../../store/state/app-state.js';
import { runInTimeSlices } from '../../../store/util/time-slicing.js';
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
import { COMPARISON_SIDES, loadPairedRuns, type PairedRuns } from './paired-runs.js';
import { ComparedRunPanel } from './compared-run-panel.js';
import './comparison.css';

/** Both runs, the reason why there is no second one, or the percentage that has been played. */
type Loading = PairedRuns | RepeatObstacle | number;

/** Plays both runs in time slices, for as long as the comparison is shown. */
function usePairedRuns(subject: ComparisonSubject): Loading {
  const { raftarium } = useApp();
  const [state, setState] = useState<{ subject: ComparisonSubject; loading: Loading }>();
  useEffect(() => {
    let isShown = true;
    let percent = 0;
    function show(loading: Loading | null): boolean {
      if (isShown && loading !== null) setState({ subject, loading });
      return isShown;
    }
    function showProgress(fraction: number): boolean {
      if (100 * fraction < percent + 1) return isShown;
      percent = Math.floor(100 * fraction);
      return show(percent);
    }
    const own = { run: raftarium.run(), branch: raftarium.branch().id };
    const work = loadPairedRuns(subject, own, raftarium.store.getState().preferences);
    void runInTimeSlices(work, showProgress).then(show);
    return () => {
      isShown = false;
    };
  }, [raftarium, subject]);
  return state?.subject === subject ? state.loading : 0;
}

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
  const loading = usePairedRuns(subject);
  if (typeof loading === 'object') return <LoadedComparison runs={loading} isPicture={isPicture} />;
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

function LoadedComparison({
  runs,
  isPicture,
}: {
  readonly runs: PairedRuns;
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
  const text = useMemo(() => describeComparison(runs, page, language), [runs, page, language]);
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
    if (mayTakeFocus()) results.current?.focus({ preventScroll: true });
    // In presenter mode, stay paused, because the lecturer steps through it from the start.
    if (raftarium.store.getState().presenting) return;
    runs.seek(runs.to);
    if (!window.matchMedia('(prefers-reduced-motion: reduce)').matches) runs.toggle();
  }, [runs, raftarium, results, isPicture]);
  const { servers } = runs.sides.with.chartData.lastMoment.world;
  return (
    <div className="comparison" role="main" style={{ '--lanes': servers.length }}>
      <div className="headline-bar">
        <AppProvider value={headlineApp}>
          <HeadlineText title={title} why={why} isAnnounced />
        </AppProvider>
      </div>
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
