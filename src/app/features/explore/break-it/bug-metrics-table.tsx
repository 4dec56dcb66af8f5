import { useEffect, useState } from 'react';
import { runSetupOfRepro } from '../../../../teaching/bug-lab/repro-builders.js';
import { measureRun, type RunMetrics } from '../../../../teaching/bug-lab/measure-run.js';
import { BUG_REPROS } from '../../../../teaching/bug-lab/repros.js';
import type { BugName } from '../../../../core/edits/bugs.js';
import { formatMs } from '../../../ui/formatting.js';
import { useBugLabWords } from '../../panels/violations/words.js';
import './bug-metrics-table.css';

interface MetricsComparison {
  readonly withBug: RunMetrics;
  readonly withoutBug: RunMetrics;
}

/** Runs are deterministic, so each bug is measured only once. */
const cache = new Map<BugName, MetricsComparison>();

/** The effect of a bug in numbers: ten seconds of a run with the bug and ten without it, played here. */
export function BugMetricsTable({
  bug,
  metric,
}: {
  readonly bug: BugName;
  readonly metric: keyof RunMetrics;
}) {
  const words = useBugLabWords().metrics;
  const metrics = useMetricsComparison(bug);
  return (
    <table className="figures data-table">
      <caption className="caption faint">
        {metrics === undefined ? words.measuring : words.title}
      </caption>
      <thead>
        <tr>
          <th className="detail" scope="col">
            {words.figure}
          </th>
          <th className="detail" scope="col">
            {words.withIt}
          </th>
          <th className="detail" scope="col">
            {words.without}
          </th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{words.names[metric]}</th>
          <td className="bad error-text">
            {metrics === undefined ? '…' : formatMs(metrics.withBug[metric])}
          </td>
          <td>{metrics === undefined ? '…' : formatMs(metrics.withoutBug[metric])}</td>
        </tr>
      </tbody>
    </table>
  );
}

/**
 * Measures a run with and without a bug, and returns undefined until done. Each run takes a few ms, so it gets its own
 * task and the page can render in between.
 */
function useMetricsComparison(bug: BugName): MetricsComparison | undefined {
  const [, setDone] = useState(0);
  useEffect(() => {
    if (cache.has(bug)) return undefined;
    let timer = setTimeout(() => {
      const withBug = measureRun(runSetupOfRepro(bug, BUG_REPROS[bug]));
      timer = setTimeout(() => {
        cache.set(bug, { withBug, withoutBug: measureRun(runSetupOfRepro(null, BUG_REPROS[bug])) });
        setDone((done) => done + 1);
      });
    });
    return () => clearTimeout(timer);
  }, [bug]);
  return cache.get(bug);
}
