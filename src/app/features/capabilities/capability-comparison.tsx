import { useEffect, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { capabilityComparisonWords } from '../../../i18n/catalogs/capability-comparisons.js';
import { capabilityWords } from '../../../i18n/catalogs/capabilities.js';
import type { CapabilityName } from '../../../core/raft/capabilities.js';
import { comparisonForCapability } from '../../../teaching/scenarios/capability-comparisons.js';
import { useAnnouncedRef } from '../../ui/use-announced-ref.js';
import { AppProvider, useApp, useCatalogWords } from '../../ui/app-context.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { ComparisonChartLegend } from './comparison-chart.js';
import { ComparisonPlaybackControls } from './comparison-controls.js';
import { createPairedRuns, COMPARISON_SIDES } from './paired-runs.js';
import { ComparisonSidePanel } from './comparison-side.js';
import './capability-comparison.css';

interface Props {
  readonly name: CapabilityName;
  readonly onClose: () => void;
}

/** Compares a run without and with a capability. It replaces the headline, the cluster and the playback bar. */
export function CapabilityComparison({ name, onClose }: Props) {
  const app = useApp();
  const { raftarium, root } = app;
  const words = useCatalogWords(capabilityWords);
  const { setup } = useCatalogWords(capabilityComparisonWords)[name];
  const [runs] = useState(() =>
    createPairedRuns(comparisonForCapability(name), raftarium.store.getState().preferences),
  );
  const results = useAnnouncedRef<HTMLElement>();
  useEffect(() => {
    raftarium.pause();
    raftarium.setPanelExpanded(false);
    runs.seek(runs.to);
    if (!window.matchMedia('(prefers-reduced-motion: reduce)').matches) runs.toggle();
    // On a phone, the list has just become shorter.
    root.querySelector('.compared')?.scrollIntoView({ block: 'nearest' });
  }, [runs, raftarium, root]);
  // The setup can be open in the presenter window, but the comparison belongs on the projector.
  const mainWindowApp = useMemo(() => ({ ...app, root: document.documentElement }), [app]);
  const main = document.querySelector('.page > main');
  if (main?.parentElement == null) return null;
  return (
    <>
      {createPortal(
        <AppProvider value={mainWindowApp}>
          <div className="sentence of-difference">
            <HeadlineText title={words.headline(words.names[name])} why={setup} isAnnounced />
          </div>
          <section className="difference" aria-label={words.twice} ref={results}>
            {COMPARISON_SIDES.map((side) => (
              <ComparisonSidePanel key={side} runs={runs} name={name} side={side} />
            ))}
            <ComparisonChartLegend
              charts={COMPARISON_SIDES.map((side) => runs.sides[side].chartData)}
            />
          </section>
        </AppProvider>,
        main,
      )}
      {createPortal(
        <ComparisonPlaybackControls runs={runs} onClose={onClose} />,
        main.parentElement,
      )}
    </>
  );
}
