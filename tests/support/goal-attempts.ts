import { Run } from '../../src/core/history/run.js';
import {
  endOfTurn,
  planTurn,
  whyMoveIsImpossible,
  type GoalTurn,
} from '../../src/teaching/scenarios/goal-turn.js';
import { LESSON_GOALS, type GoalMove } from '../../src/teaching/scenarios/lesson-goals.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import {
  GOAL_BY_LESSON,
  type LessonGoalName,
} from '../../src/teaching/scenarios/scenario-names.js';

export const GOAL_NAMES: readonly LessonGoalName[] = Object.values(GOAL_BY_LESSON);

/** Reads moves such as `crash S2, write`. */
export const parseMoves = (text: string): readonly GoalMove[] =>
  text.split(', ').map((words) => {
    const [kind, server] = words.split(' ');
    return (server === undefined ? { kind } : { kind, server }) as GoalMove;
  });

/** An attempt at a lesson's goal, played without a page. */
export class PlayedGoal {
  readonly name: LessonGoalName;
  readonly run: Run;
  readonly turns: GoalTurn[] = [];

  constructor(name: LessonGoalName) {
    const { run, from = 0 } = loadScenario(name);
    this.name = name;
    this.run = new Run(run.origin);
    while (this.run.nextAt(0, this.now) <= from) this.run.next(0, this.now);
  }

  get now() {
    return this.run.branch(0).tip;
  }

  get possibleMoves(): readonly GoalMove[] {
    return LESSON_GOALS[this.name].moves.filter(
      (move) => whyMoveIsImpossible(this.name, move, this.now) === null,
    );
  }

  play(move: GoalMove): GoalTurn {
    const turn = planTurn(this.name, this.run, 0, move);
    const { command } = turn;
    if (command !== null) this.run.addAction(0, this.now, { at: this.now.world.time, command });
    while (this.now.world.events < endOfTurn(turn).world.events) this.run.next(0, this.now);
    this.turns.push(turn);
    return turn;
  }
}
