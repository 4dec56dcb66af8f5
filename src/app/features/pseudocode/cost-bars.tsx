import { costRows, survivalWords, usefulness } from '../../../i18n/catalogs/survival.js';
import type { Costs } from '../../../teaching/model-check/cost.js';
import { useWordsOf } from '../../ui/app-context.js';

/** Performance under normal load: a solid bar for correct Raft, a dashed one for the edited version. */
export function CostBars({ costs }: { readonly costs: Costs }) {
  const words = useWordsOf(survivalWords);
  return (
    <div className="cost">
      <p>{usefulness(costs, words)}</p>
      <table>
        <thead>
          <tr>
            <th scope="col">{words.cost}</th>
            <th scope="col">{words.figure2}</th>
            <th scope="col">{words.edited}</th>
          </tr>
        </thead>
        <tbody>
          {costRows.map(([key, shown]) => {
            const most = Math.max(1, costs.figure2[key], costs.edited[key]);
            return (
              <tr key={key}>
                <th scope="row">{words.costs[key]}</th>
                {(['figure2', 'edited'] as const).map((kind) => (
                  <td key={kind}>
                    <span>{shown(costs[kind][key])}</span>
                    <i style={{ width: `${(2.5 * costs[kind][key]) / most}rem` }} />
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
