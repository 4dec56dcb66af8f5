import type { FigureRow } from '../../../teaching/scenarios/steps.js';
import { useSlice } from '../../ui/app-context.js';
import { termClass } from '../../ui/terms.js';
import { stepHere } from './lesson-runner.js';

/** Logs for a question, with the term of each entry. They are not part of the run. */
export function Figure({ rows }: { readonly rows: readonly FigureRow[] }) {
  // Until the run moves on, there is nothing to watch in the diagram.
  const isStill = useSlice((state) => {
    const here = stepHere(state);
    return here !== null && here.events === here.stretch.begins;
  });
  return (
    <table className={isStill ? 'figure still' : 'figure'}>
      <tbody>
        {rows.map(({ name, log }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {log.map((term, i) => (
              // The position in a log is its index.
              // oxlint-disable-next-line react/no-array-index-key
              <td key={i}>
                {term === null ? '–' : <span className={termClass(term)}>t{term}</span>}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
