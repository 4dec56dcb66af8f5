import {
  PERFORMANCE_METRIC_FORMATTERS,
  counterexampleSearchWords,
  formatPerformanceVerdict,
} from '../../../../i18n/catalogs/counterexample-search.js';
import type { EditPerformanceComparison } from '../../../../teaching/model-check/measure-edit-performance.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';

/** Performance under normal load: a solid bar for correct Raft, a dashed one for the edited version. */
export function RuleEditPerformanceBars({ costs }: { readonly costs: EditPerformanceComparison }) {
  const words = useLocalizedCatalog(counterexampleSearchWords);
  return (
    <div className="cost">
      <p>{formatPerformanceVerdict(costs, words)}</p>
      <table className="data-table">
        <thead>
          <tr>
            <th scope="col">{words.cost}</th>
            <th scope="col">{words.figure2}</th>
            <th scope="col">{words.edited}</th>
          </tr>
        </thead>
        <tbody>
          {PERFORMANCE_METRIC_FORMATTERS.map(([key, format]) => {
            const max = Math.max(1, costs.figure2[key], costs.edited[key]);
            return (
              <tr key={key}>
                <th scope="row">{words.costs[key]}</th>
                {(['figure2', 'edited'] as const).map((kind) => (
                  <td key={kind}>
                    <span>{format(costs[kind][key])}</span>
                    <i style={{ width: `${(2.5 * costs[kind][key]) / max}rem` }} />
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
