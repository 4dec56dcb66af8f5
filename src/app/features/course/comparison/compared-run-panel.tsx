import { ArrowUpRight } from 'lucide-react';
import { useMemo } from 'react';
import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import { createAnnouncer } from '../../../ui/screen-reader-announcer.js';
import { AppProvider, useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import { useRootFontSizePx } from '../../../ui/use-root-font-size.js';
import { useElementSize } from '../../../ui/use-element-size.js';
import { openScenario } from '../scenarios/open-scenario.js';
import { Stage } from '../../../diagrams/stage/stage.js';
import { ComparisonChart } from './comparison-chart.js';
import { layOutComparisonChart } from './comparison-chart-layout.js';
import type { PairedRuns } from './paired-runs.js';
import type { ComparisonSide } from '../../../../teaching/comparison/run-pair.js';
import type { ComparisonRowText } from './comparison-text.js';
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
  readonly side: ComparisonSide;
  readonly text: ComparisonRowText;
}

/** The user's own run has the logs beside it if they matter: if a request was sent, or a server has lost data. */
function sideDiagramOf({ compared }: PairedRuns): 'logs' | 'cluster' {
  if ('capability' in compared) return SIDE_DIAGRAM[compared.capability];
  const summaries = [compared.without.summary, compared.with.summary];
  return summaries.some(({ requests, diskLoss }) => requests > 0 || diskLoss !== null)
    ? 'logs'
    : 'cluster';
}

/** One of the two compared runs: its result, its chart, and its state at the playhead. */
export function ComparedRunPanel({ runs, side, text }: Props) {
  const app = useApp();
  const { continueHere } = useLocalizedCatalog(setupComparisonWords);
  const { compared } = runs;
  const diagram = sideDiagramOf(runs);
  const { raftarium, frames, chartData } = runs.sides[side];
  // This announcer has no output, because the headline already announces the result.
  const sideApp = useMemo(
    () => ({ raftarium, frames, announcer: createAnnouncer(), root: app.root }),
    [frames, app.root, raftarium],
  );
  const [box, size] = useElementSize<HTMLDivElement>();
  const em = useRootFontSizePx();
  const layout = useMemo(() => layOutComparisonChart(chartData, size, em), [em, size, chartData]);
  const entries = Math.max(
    runs.sides.without.chartData.maxLogLength,
    runs.sides.with.chartData.maxLogLength,
  );

  function open(): void {
    if ('capability' in compared)
      return openScenario(app.raftarium, `${side}-${compared.capability}`);
    const { run, branch } = compared[side];
    app.raftarium.replaceRun({ run: run.copy(), branch, playhead: raftarium.playhead() });
  }

  return (
    <div className={`half beside-${diagram}`}>
      <h2>
        {text.title} {text.figures !== undefined && <small>{text.figures}</small>}
      </h2>
      <p>{text.why}</p>
      <button
        type="button"
        className="icon"
        aria-label={text.open}
        title={text.open}
        onClick={open}
      >
        {!('capability' in compared) && <span>{continueHere}</span>}
        <ArrowUpRight size="1.3em" />
      </button>
      <AppProvider value={sideApp}>
        <div className="chart" ref={box} aria-hidden="true">
          {size.width > 0 && <ComparisonChart data={chartData} layout={layout} />}
        </div>
        <div className="at-playhead" aria-hidden="true" inert>
          {diagram === 'cluster' ? <Stage /> : <ComparisonLogs layout={layout} columns={entries} />}
        </div>
      </AppProvider>
    </div>
  );
}
