import { ArrowUpRight } from 'lucide-react';
import { useMemo } from 'react';
import { capabilityComparisonWords } from '../../../../i18n/catalogs/capability-comparisons.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import { createAnnouncer } from '../../../ui/screen-reader-announcer.js';
import { AppProvider, useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import { useRootFontSizePx } from '../../../ui/use-root-font-size.js';
import { useElementSize } from '../../../ui/use-element-size.js';
import { openScenario } from '../scenarios/open-scenario.js';
import { Stage } from '../../../diagrams/stage/stage.js';
import { ComparisonChart } from './comparison-chart.js';
import { layOutComparisonChart } from './comparison-chart-layout.js';
import type { PairedRuns, ComparisonSide } from './paired-runs.js';
import { ComparisonLogs } from './comparison-logs.js';

/** The diagram beside the chart: the one that shows the capability's effect best. */
const SIDE_DIAGRAM: Readonly<Record<CapabilityName, 'logs' | 'cluster'>> = {
  'no-op': 'logs',
  'fast-backup': 'logs',
  'pre-vote': 'cluster',
  'check-quorum': 'cluster',
  transfer: 'cluster',
  'read-index': 'logs',
  'lease-reads': 'cluster',
  snapshots: 'logs',
  sessions: 'logs',
  learners: 'logs',
  'joint-consensus': 'logs',
  'single-server': 'logs',
};

interface Props {
  readonly runs: PairedRuns;
  readonly name: CapabilityName;
  readonly side: ComparisonSide;
}

/** One of the two compared runs: its result, its chart, and its state at the playhead. */
export function ComparedRunPanel({ runs, name, side }: Props) {
  const app = useApp();
  const words = useLocalizedCatalog(capabilityWords);
  const { title, why } = useLocalizedCatalog(capabilityComparisonWords)[name][side];
  const { raftarium, frames, chartData } = runs.sides[side];
  // This announcer has no output, because the headline already announces the result.
  const sideApp = useMemo(
    () => ({ raftarium, frames, announcer: createAnnouncer(), root: app.root }),
    [frames, app.root, raftarium],
  );
  const [box, size] = useElementSize<HTMLDivElement>();
  const em = useRootFontSizePx();
  const layout = useMemo(
    () => layOutComparisonChart(chartData, runs, size, em),
    [runs, em, size, chartData],
  );
  const entries = Math.max(
    runs.sides.without.chartData.maxLogLength,
    runs.sides.with.chartData.maxLogLength,
  );

  function openAsScenario(): void {
    openScenario(app.raftarium, `${side}-${name}`);
  }

  return (
    <div className={`half beside-${SIDE_DIAGRAM[name]}`}>
      <h2>{title}</h2>
      <p>{why}</p>
      <button
        type="button"
        className="icon"
        aria-label={words.open(title)}
        title={words.open(title)}
        onClick={openAsScenario}
      >
        <ArrowUpRight size="1.3em" />
      </button>
      <AppProvider value={sideApp}>
        <div className="chart" ref={box} aria-hidden="true">
          {size.width > 0 && <ComparisonChart data={chartData} layout={layout} />}
        </div>
        <div className="at-playhead" aria-hidden="true" inert>
          {SIDE_DIAGRAM[name] === 'cluster' ? (
            <Stage />
          ) : (
            <ComparisonLogs layout={layout} columns={entries} />
          )}
        </div>
      </AppProvider>
    </div>
  );
}
