import { lessonGoalWords } from '../../../../i18n/catalogs/lesson-goals.js';
import { LESSON_GOALS, type GoalMove } from '../../../../teaching/scenarios/lesson-goals.js';
import type { GoalAttempt } from '../../../store/state/app-state.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { explainDisabledMove, makeGoalMove, nextWriteLabel } from './goal-runner.js';

interface Props {
  readonly attempt: GoalAttempt;
  /** Called with a disabled move when it is pressed or focused, and with null when a possible move is focused. */
  readonly onExplain: (move: GoalMove | null) => void;
}

const rowOf = ({ kind, server }: GoalMove) => (server === undefined ? null : kind);

/** A goal's moves: a row of servers for each action, and then the actions without a server. No button ever moves. */
export function GoalMoves({ attempt, onExplain }: Props): Markup {
  const words = useLocalizedCatalog(lessonGoalWords);
  const write = useAppState((state) => nextWriteLabel(attempt, state));
  const { moves } = LESSON_GOALS[attempt.name];
  const labels: Partial<Record<GoalMove['kind'], string>> = words.rows(write);
  return (
    <div className="goal-moves" role="group" aria-label={words.moves} tabIndex={-1}>
      {[...new Set(moves.map(rowOf))].map((row) => (
        <div key={row} className="line">
          {row !== null && <span aria-hidden="true">{labels[row]}</span>}
          {moves
            .filter((move) => rowOf(move) === row)
            .map((move) => (
              <MoveButton
                key={`${move.kind} ${move.server}`}
                attempt={attempt}
                move={move}
                onExplain={onExplain}
                label={words.move(move, write)}
              />
            ))}
        </div>
      ))}
    </div>
  );
}

interface ButtonProps extends Props {
  readonly move: GoalMove;
  readonly label: string;
}

function MoveButton({ attempt, move, label, onExplain }: ButtonProps): Markup {
  const { raftarium } = useApp();
  const isPossible = useAppState((state) => explainDisabledMove(attempt, move, state) === null);
  return (
    <button
      type="button"
      aria-label={label}
      // Unlike `disabled`, this lets the button be pressed and reached with Tab.
      aria-disabled={!isPossible}
      onFocus={() => onExplain(isPossible ? null : move)}
      data-acts
      onClick={() => (isPossible ? makeGoalMove(raftarium, move) : onExplain(move))}
    >
      {move.server === undefined ? label : <span translate="no">{move.server}</span>}
    </button>
  );
}
