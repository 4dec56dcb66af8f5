import type { LogFigureRow } from '../../../teaching/scenarios/lesson-steps.js';
import { useAppState } from '../../ui/app-context.js';
import { termColorClass } from '../../ui/formatting.js';
import { activeLessonStep } from './lesson-runner.js';

/** Logs for a question, with the term of each entry. They are not part of the run. */
export function QuestionLogsFigure({ rows }: { readonly rows: readonly LogFigureRow[] }) {
  // Until the run moves on, there is nothing to watch in the diagram.
  const isAtStepStart = useAppState((state) => {
    const current = activeLessonStep(state);
    return current !== null && current.events === current.range.begins;
  });
  return (
    <table className={isAtStepStart ? 'figure still' : 'figure'}>
      <tbody>
        {rows.map(({ name, log }) => (
          <tr key={name}>
            <th translate="no" scope="row">
              {name}
            </th>
            {log.map((term, i) => (
              <td key={i}>
                {term === null ? (
                  '–'
                ) : (
                  <span className={`log-entry ${termColorClass(term)}`}>{`t${term}`}</span>
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
