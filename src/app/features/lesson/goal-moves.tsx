import { lessonGoalWords } from '../../../i18n/catalogs/lesson-goals.js';
import { LESSON_GOALS, type GoalMove } from '../../../teaching/scenarios/lesson-goals.js';
import type { GoalAttempt } from '../../store/state/app-state.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { canMakeMove, makeGoalMove, nextWriteLabel } from './goal-runner.js';

const rowOf = ({ kind, server }: GoalMove) => (server === undefined ? null : kind);

/** A goal's moves: a row of servers for each action, and then the actions without a server. No button ever moves. */
export function GoalMoves({ attempt }: { readonly attempt: GoalAttempt }): Markup {
  const words = useLocalizedCatalog(lessonGoalWords);
  const write = useAppState((state) => nextWriteLabel(attempt, state));
  const { moves } = LESSON_GOALS[attempt.name];
  const labels: Partial<Record<GoalMove['kind'], string>> = words.rows(write);
  return (
    <div className="goal-moves" role="group" aria-label={words.moves} tabIndex={-1}>
      {[...new Set(moves.map(rowOf))].map((row) => (
        <div key={row}>
          {row !== null && <span aria-hidden="true">{labels[row]}</span>}
          {moves
            .filter((move) => rowOf(move) === row)
            .map((move) => (
              <MoveButton
                key={`${move.kind} ${move.server}`}
                attempt={attempt}
                move={move}
                label={words.move(move, write)}
              />
            ))}
        </div>
      ))}
    </div>
  );
}

interface ButtonProps {
  readonly attempt: GoalAttempt;
  readonly move: GoalMove;
  readonly label: string;
}

function MoveButton({ attempt, move, label }: ButtonProps): Markup {
  const { raftarium } = useApp();
  const isPossible = useAppState((state) => canMakeMove(attempt, move, state));
  return (
    <button
      type="button"
      aria-label={label}
      disabled={!isPossible}
      onClick={() => makeGoalMove(raftarium, move)}
    >
      {move.server === undefined ? label : <span translate="no">{move.server}</span>}
    </button>
  );
}
