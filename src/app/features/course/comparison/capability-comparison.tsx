import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { capabilityComparisonWords } from '../../../../i18n/catalogs/capability-comparisons.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import { comparisonForCapability } from '../../../../teaching/scenarios/capability-comparisons.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { mayTakeFocus } from '../../../ui/is-embedded.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { ComparisonChartLegend } from './comparison-chart.js';
import { ComparisonPlaybackControls } from './comparison-controls.js';
import { comparisonStopHeadline } from './comparison-headline.js';
import { createPairedRuns, COMPARISON_SIDES } from './paired-runs.js';
import { ComparedRunPanel } from './compared-run-panel.js';
import './capability-comparison.css';

/** Compares a run without and with a capability. The user's own run is hidden meanwhile, and does not change. */
export function CapabilityComparison({
  name,
  isPicture = false,
}: {
  readonly name: CapabilityName;
  /** A picture shows the end of both runs, without controls. */
  readonly isPicture?: boolean;
}) {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(capabilityWords);
  const { setup } = useLocalizedCatalog(capabilityComparisonWords)[name];
  const [runs] = useState(() =>
    createPairedRuns(comparisonForCapability(name), raftarium.store.getState().preferences),
  );
  const language = useAppState((state) => state.preferences.language);
  const pausedAt = useStore(runs.clock, ({ time, playing }) => (playing ? null : time));
  const stop = pausedAt === null ? null : comparisonStopHeadline(runs, pausedAt, words, language);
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
  return (
    <div className="comparison" role="main">
      <div className="headline-bar">
        <HeadlineText
          title={stop?.title ?? words.headline(words.names[name])}
          why={stop?.why ?? setup}
          isAnnounced
        />
      </div>
      <section className="difference" aria-label={words.twice} ref={results} tabIndex={-1}>
        {COMPARISON_SIDES.map((side) => (
          <ComparedRunPanel key={side} runs={runs} name={name} side={side} />
        ))}
        <ComparisonChartLegend
          charts={COMPARISON_SIDES.map((side) => runs.sides[side].chartData)}
        />
      </section>
      {!isPicture && <ComparisonPlaybackControls runs={runs} />}
    </div>
  );
}
