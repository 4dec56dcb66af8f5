import { NAME, type FigureMarks } from '../../../../teaching/scenarios/figure-marks.js';
import type { LogFigureRow } from '../../../../teaching/scenarios/lesson-steps.js';
import { termColorClass } from '../../../ui/formatting.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import type { PressedObject } from './pressed-answer.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import './question-logs-figure.css';

interface Props {
  readonly rows: readonly LogFigureRow[];
  readonly marks?: readonly FigureMarks[];
  readonly onPress?: (pressed: PressedObject) => void;
}

/** Logs for a question, with the index and the term of each entry. They are not part of the run. */
export function QuestionLogsFigure({ rows, marks, onPress }: Props): Markup {
  const words = useLessonWords();
  const columns = Math.max(0, ...rows.map(({ log }) => log.length));
  const markAt = (name: string, index: number): true | undefined =>
    marks?.some((one) => one[name]?.includes(index)) || undefined;
  return (
    <table className="figure" style={{ '--columns': columns, '--nodes': rows.length }}>
      <thead>
        <tr>
          <th scope="col">{words.index}</th>
          {Array.from({ length: columns }, (_, i) => (
            <th scope="col" key={i}>
              {i + 1}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, log }) => (
          <tr key={name}>
            <th translate="no" scope="row" onClick={() => onPress?.({ server: name })}>
              <span data-marked={markAt(name, NAME)}>{name}</span>
            </th>
            {log.map((term, i) => (
              <td key={i} onClick={() => onPress?.({ server: name, index: i + 1 })}>
                {term === null ? (
                  '–'
                ) : (
                  <span
                    className={`log-entry ${termColorClass(term)}`}
                    data-marked={markAt(name, i + 1)}
                  >{`t${term}`}</span>
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
