import { findLogCheck, type LogCheck } from '../../../teaching/replication/log-check.js';
import { visibleStruckOutEntries } from '../../store/playback/visible-highlight.js';
import type { AppState } from '../../store/state/app-state.js';
import { useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { SignIcon } from '../../ui/sign-icon.js';
import { pictureNeedsOf } from '../subject/authored-subject.js';
import type { LogGeometry } from './annotation-geometry.js';
import './check-question.css';

/** Returns the check that the author's picture asks for. It gives way to the entries that it has led to delete. */
export const visibleLogCheck = (state: AppState): LogCheck | null =>
  pictureNeedsOf(state).marks?.includes('check') &&
  state.viewpoint === null &&
  visibleStruckOutEntries(state).length === 0
    ? findLogCheck(state.moment, pictureNeedsOf(state).messages)
    : null;

interface Props {
  readonly check: LogCheck;
  readonly geometry: LogGeometry;
  /** The unused height under the last row, in px. */
  readonly gap: number;
}

/** The leader's question and its result, under the column of the checked entry. */
export function CheckQuestion({ check, geometry: { columns, spans }, gap }: Props): Markup {
  const words = useWords().log.check;
  const { leader, follower, index, term, passes } = check;
  const x = spans.cells.left + (columns.x(index - 1) + columns.x(index)) / 2;
  const share = x / Math.max(x, spans.row.width);
  return (
    <div className="verdicts-below check-question" style={{ top: -gap }} role="note">
      <i style={{ left: x }} />
      <p className="line" style={{ left: x, translate: `${-100 * share}%` }}>
        <span translate="no">{`${leader} → ${follower}`}</span> <b>{words.question(index, term)}</b>{' '}
        {passes !== null && (
          <b key={index} className="check-result" data-passes={passes}>
            <SignIcon isTick={passes} /> {passes ? words.match : words.no}
          </b>
        )}
      </p>
    </div>
  );
}
