/*
 * Plays a lesson's goal. The challenge's run takes the place of the lesson's, while the lesson stays open at its last
 * step. The picture therefore hides what the lesson hides, and a link leads to the lesson.
 */
import { deepEqual } from 'fast-equals';
import { lessonGoalWords } from '../../../../i18n/catalogs/lesson-goals.js';
import { commandInSentence } from '../../../../i18n/short-command-formats.js';
import { findLeader } from '../../../../core/simulation/world.js';
import type { NodeId } from '../../../../core/raft/node.js';
import {
  commandOfMove,
  endOfTurn,
  offeredWriteOf,
  planTurn,
  whyMoveIsImpossible,
} from '../../../../teaching/scenarios/goal-turn.js';
import { LESSON_GOALS, type GoalMove } from '../../../../teaching/scenarios/lesson-goals.js';
import { loadScenario } from '../../../../teaching/scenarios/load-scenario.js';
import type { LessonGoalName } from '../../../../teaching/scenarios/scenario-names.js';
import { openRunDocument } from '../../../store/runs/run-document.js';
import {
  lessonGoalOf,
  lessonProgressOf,
  type AppState,
  type GoalAttempt,
  type LessonProgress,
  type ToolAction,
} from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { saveChallengeScore } from '../scenarios/challenge-scores.js';
import { saveGoalAttempt, type SavedGoalAttempt } from './goal-storage.js';
import { openAdjacentStep, seekOnBranch } from './lesson-runner.js';
import { resumeLessonStep } from './open-lesson.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import { headlineOfText } from './step-headline.js';

/** Simulated ms per real ms. Playback pauses for highlights only at the slower speed, which suits a short turn. */
const TURN_SPEEDS = { short: 1 / 25, long: 1 / 18 };
const SHORT_TURN_MS = 60;

/** Starts a new attempt at the open lesson's goal. */
export function openGoal(raftarium: Raftarium, name: LessonGoalName, isSolution = false): void {
  replayGoalAttempt(raftarium, name, { moves: [], isSolution });
  if (isSolution) continueSolution(raftarium);
}

/** Opens the open lesson's goal, and makes the given moves at once. It stops at a move that the goal does not offer. */
export function replayGoalAttempt(
  raftarium: Raftarium,
  name: LessonGoalName,
  { moves, isSolution }: SavedGoalAttempt,
): void {
  const { runDescription, tool } = raftarium.store.getState();
  const progress = lessonProgressOf(tool);
  if (runDescription?.lesson === undefined || progress === undefined) return;
  const step = countLessonSteps(runDescription.lesson) - 1;
  openRunDocument(raftarium, { ...loadScenario(name), runDescription });
  const { isStepwise = false } = LESSON_GOALS[name];
  const attempt = { name, isStepwise, moves: [], turn: null, solutionMoves: isSolution ? 0 : null };
  setGoalTool(raftarium, { ...progress, step, path: raftarium.branch().id }, attempt);
  raftarium.hideControls();
  for (const saved of moves) {
    const move = LESSON_GOALS[name].moves.find((one) => deepEqual(one, saved));
    if (move === undefined) break;
    makeGoalMove(raftarium, move);
  }
  skipToEndOfTurn(raftarium, lessonGoalOf(raftarium.store.getState().tool) ?? attempt);
}

/** Undoes the last move. If there is none, it returns to the lesson. */
export function goBackInGoal(raftarium: Raftarium, attempt: GoalAttempt): void {
  const { runDescription } = raftarium.store.getState();
  const moves = attempt.moves.slice(0, -1);
  const isSolution = attempt.solutionMoves !== null && moves.length > 0;
  if (attempt.moves.length > 0) replayGoalAttempt(raftarium, attempt.name, { moves, isSolution });
  else if (runDescription !== null) resumeLessonStep(raftarium, runDescription);
}

/** Returns the move that the played solution makes next, if it is playing. */
export const nextSolutionMove = ({ name, solutionMoves }: GoalAttempt): GoalMove | undefined =>
  solutionMoves === null ? undefined : LESSON_GOALS[name].solution[solutionMoves];

export function continueSolution(raftarium: Raftarium): void {
  const attempt = lessonGoalOf(raftarium.store.getState().tool);
  const move = attempt && nextSolutionMove(attempt);
  if (move !== undefined) makeGoalMove(raftarium, move);
}

/** Says why a move cannot be made, or returns null if it can. During a turn, the answer is the same as at its end. */
export function explainDisabledMove(
  attempt: GoalAttempt,
  move: GoalMove,
  { moment, preferences }: Pick<AppState, 'moment' | 'preferences'>,
): string | null {
  const { name, turn, solutionMoves } = attempt;
  const words = lessonGoalWords[preferences.language];
  if (turn?.outcome != null) return words.attemptIsOver;
  if (solutionMoves !== null)
    return deepEqual(move, nextSolutionMove(attempt)) ? null : words.notInSolution;
  const obstacle = whyMoveIsImpossible(name, move, turn === null ? moment : endOfTurn(turn));
  return obstacle === null ? null : words.obstacle(obstacle);
}

/** Returns the write that the buttons name, as a sentence shows it. */
export const nextWriteLabel = (
  { name, turn }: GoalAttempt,
  { moment }: Pick<AppState, 'moment'>,
): string => commandInSentence(offeredWriteOf(name, turn === null ? moment : endOfTurn(turn)));

/** Makes a move and plays its turn. If the previous turn is still playing, it skips to the end of that turn first. */
export function makeGoalMove(raftarium: Raftarium, move: GoalMove): void {
  const { tool, preferences } = raftarium.store.getState();
  const [attempt, progress] = [lessonGoalOf(tool), lessonProgressOf(tool)];
  if (attempt === undefined || progress === undefined) return;
  skipToEndOfTurn(raftarium, attempt);
  raftarium.seekEnd();
  const { moment } = raftarium.playhead();
  if (explainDisabledMove(attempt, move, { moment, preferences }) !== null) return;
  const { name, solutionMoves } = attempt;
  const turn = planTurn(name, raftarium.run(), raftarium.branch().id, move);
  setGoalTool(raftarium, progress, {
    ...attempt,
    moves: [...attempt.moves, move],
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
        whyDisabled: explainDisabledMove(attempt, move, state),
        perform: () => makeGoalMove(raftarium, move),
      }));
  }

  saveGoalAttempt(attempt.name, {
    moves: attempt.moves,
    isSolution: attempt.solutionMoves !== null,
  });
  raftarium.setTool({
    name: 'lesson',
    lessonProgress: progress,
    goal: attempt,
    shownTexts: () => [lessonGoalWords.en.goals[name].goal],
    headlineAt({ preferences }) {
      const { goal } = lessonGoalWords[preferences.language].goals[name];
      return goal === undefined ? null : headlineOfText(goal);
    },
    actionsOfServer,
    stopAt({ world: { events } }) {
      if (events >= end) return 'before';
      return events + 1 === end ? 'after' : null;
    },
    onAdvance(how) {
      const isInTurn = raftarium.playhead().moment.world.events < end;
      if (isInTurn && how === 'play') return false;
      const { runDescription } = raftarium.store.getState();
      // A clicker can skip the goal, but a stray press must not end an attempt.
      const mayLeave = how !== 'play' && (turn === null || turn.outcome?.why === 'solved');
      if (isInTurn) skipToEndOfTurn(raftarium, attempt);
      else if (mayLeave && runDescription !== null)
        void openAdjacentStep(raftarium, runDescription, progress.step, 1);
      else if (attempt.solutionMoves !== null) continueSolution(raftarium);
      else if (attempt.isStepwise) makeGoalMove(raftarium, { kind: 'playOn' });
      return true;
    },
    onStepBack() {
      goBackInGoal(raftarium, attempt);
      return true;
    },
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
      const move = moves.find((one) => deepEqual(commandOfMove(one, moment), command));
      if (move !== undefined) makeGoalMove(raftarium, move);
      return true;
    },
  });
}
