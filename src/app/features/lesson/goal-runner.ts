/*
 * Plays a lesson's goal. The challenge's run takes the place of the lesson's, while the lesson stays open at its last
 * step. The picture therefore hides what the lesson hides, and a reload or a link leads to the lesson.
 */
import { lessonGoalWords } from '../../../i18n/catalogs/lesson-goals.js';
import { commandInSentence } from '../../../i18n/short-command-formats.js';
import { findLeader } from '../../../core/simulation/world.js';
import type { NodeId } from '../../../core/raft/node.js';
import {
  commandOfMove,
  endOfTurn,
  isMovePossible,
  offeredWriteOf,
  planTurn,
} from '../../../teaching/scenarios/goal-turn.js';
import { LESSON_GOALS, type GoalMove } from '../../../teaching/scenarios/lesson-goals.js';
import { loadScenario } from '../../../teaching/scenarios/load-scenario.js';
import type { LessonGoalName } from '../../../teaching/scenarios/scenario-names.js';
import { openRunDocument } from '../../store/runs/run-document.js';
import {
  lessonGoalOf,
  lessonProgressOf,
  type AppState,
  type GoalAttempt,
  type LessonProgress,
  type ToolAction,
} from '../../store/state/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { saveChallengeScore } from '../scenarios/challenge-scores.js';
import { seekOnBranch } from './lesson-runner.js';

/** Simulated ms per real ms. Playback pauses for highlights only at the slower speed, which suits a short turn. */
const TURN_SPEEDS = { short: 1 / 25, long: 1 / 18 };
const SHORT_TURN_MS = 60;

/** Starts a new attempt at the open lesson's goal. */
export function openGoal(raftarium: Raftarium, name: LessonGoalName, isSolution = false): void {
  const { runDescription, tool } = raftarium.store.getState();
  const progress = lessonProgressOf(tool);
  if (runDescription === null || progress === undefined) return;
  openRunDocument(raftarium, { ...loadScenario(name), runDescription });
  const attempt = { name, turn: null, solutionMoves: isSolution ? 0 : null };
  setGoalTool(raftarium, { ...progress, path: raftarium.branch().id }, attempt);
  if (isSolution) continueSolution(raftarium);
}

/** Returns the move that the played solution makes next, if it is playing. */
export const nextSolutionMove = ({ name, solutionMoves }: GoalAttempt): GoalMove | undefined =>
  solutionMoves === null ? undefined : LESSON_GOALS[name].solution[solutionMoves];

export function continueSolution(raftarium: Raftarium): void {
  const attempt = lessonGoalOf(raftarium.store.getState().tool);
  const move = attempt && nextSolutionMove(attempt);
  if (move !== undefined) makeGoalMove(raftarium, move);
}

/** Returns whether a move is possible. During a turn, the answer is the same as at its end. */
export function canMakeMove(
  attempt: GoalAttempt,
  move: GoalMove,
  { moment }: Pick<AppState, 'moment'>,
): boolean {
  const { name, turn, solutionMoves } = attempt;
  if (solutionMoves !== null)
    return JSON.stringify(move) === JSON.stringify(nextSolutionMove(attempt));
  return (
    turn?.outcome == null && isMovePossible(name, move, turn === null ? moment : endOfTurn(turn))
  );
}

/** Returns the write that the buttons name, as a sentence shows it. */
export const nextWriteLabel = (
  { name, turn }: GoalAttempt,
  { moment }: Pick<AppState, 'moment'>,
): string => commandInSentence(offeredWriteOf(name, turn === null ? moment : endOfTurn(turn)));

/** Makes a move and plays its turn. If the previous turn is still playing, it skips to the end of that turn first. */
export function makeGoalMove(raftarium: Raftarium, move: GoalMove): void {
  const { tool } = raftarium.store.getState();
  const [attempt, progress] = [lessonGoalOf(tool), lessonProgressOf(tool)];
  if (attempt === undefined || progress === undefined) return;
  skipToEndOfTurn(raftarium, attempt);
  raftarium.seekEnd();
  if (!canMakeMove(attempt, move, raftarium.playhead())) return;
  const { name, solutionMoves } = attempt;
  const turn = planTurn(name, raftarium.run(), raftarium.branch().id, move);
  setGoalTool(raftarium, progress, {
    name,
    turn,
    solutionMoves: solutionMoves === null ? null : solutionMoves + 1,
  });
  if (turn.command !== null) raftarium.dispatch(turn.command);
  raftarium.clearUndoHistory();
  if (turn.outcome?.why === 'solved' && solutionMoves === null)
    saveChallengeScore(name, turn.outcome.steps);
  const { time, events } = endOfTurn(turn).world;
  const isShort = time - raftarium.playhead().time <= SHORT_TURN_MS;
  raftarium.setSpeed(isShort ? TURN_SPEEDS.short : TURN_SPEEDS.long);
  if (raftarium.playhead().moment.world.events < events) raftarium.play();
}

function skipToEndOfTurn(raftarium: Raftarium, { turn }: GoalAttempt): void {
  if (turn !== null) seekOnBranch(raftarium, raftarium.branch().id, endOfTurn(turn).world.events);
}

function setGoalTool(raftarium: Raftarium, progress: LessonProgress, attempt: GoalAttempt): void {
  const { name, turn } = attempt;
  const { moves } = LESSON_GOALS[name];
  const end = (turn === null ? raftarium.playhead().moment : endOfTurn(turn)).world.events;

  function actionsOfServer(id: NodeId): readonly ToolAction[] {
    const state = raftarium.store.getState();
    const leader = findLeader(state.moment.world)?.id;
    return moves
      .filter(({ kind, server }) => (server ?? (kind === 'write' && leader)) === id)
      .map((move) => ({
        label: lessonGoalWords[state.preferences.language].move(
          move,
          nextWriteLabel(attempt, state),
        ),
        isPossible: canMakeMove(attempt, move, state),
        perform: () => makeGoalMove(raftarium, move),
      }));
  }

  raftarium.setTool({
    name: 'lesson',
    lessonProgress: progress,
    goal: attempt,
    shownTexts: () => [lessonGoalWords.en.goals[name].goal],
    actionsOfServer,
    stopAt({ world: { events } }) {
      if (events >= end) return 'before';
      return events + 1 === end ? 'after' : null;
    },
    onAdvance(how) {
      const isInTurn = raftarium.playhead().moment.world.events < end;
      if (isInTurn && how === 'play') return false;
      if (isInTurn) skipToEndOfTurn(raftarium, attempt);
      else if (attempt.solutionMoves !== null) continueSolution(raftarium);
      else if (LESSON_GOALS[name].isStepwise) makeGoalMove(raftarium, { kind: 'playOn' });
      return true;
    },
    onStepBack: () => true,
    onNodePress(id) {
      if (actionsOfServer(id).length > 0) raftarium.select({ kind: 'node', id });
      return true;
    },
    onEntryPress: () => true,
    onMessagePress: () => {},
    ignoresLinks: true,
    // A shortcut key makes the move that has its command. Commands that the goal does not offer are ignored.
    onCommand(command) {
      if (command === turn?.command) return false;
      const { moment } = raftarium.playhead();
      const json = JSON.stringify(command);
      const move = moves.find((one) => JSON.stringify(commandOfMove(one, moment)) === json);
      if (move !== undefined) makeGoalMove(raftarium, move);
      return true;
    },
  });
}
