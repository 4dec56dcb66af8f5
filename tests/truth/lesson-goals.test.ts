// @module-tag slow
import { randomLcg } from 'd3';
import { expect, it } from 'vitest';
import { roleOf } from '../../src/core/raft/node.js';
import type { World } from '../../src/core/simulation/world.js';
import { commandOfMove, whyMoveIsImpossible } from '../../src/teaching/scenarios/goal-turn.js';
import {
  LESSON_GOALS,
  type GoalFailure,
  type GoalMove,
  type MoveObstacle,
} from '../../src/teaching/scenarios/lesson-goals.js';
import type { LessonGoalName } from '../../src/teaching/scenarios/scenario-names.js';
import { GOAL_NAMES, PlayedGoal } from '../support/goal-attempts.js';
import { SEED } from '../support/seed.js';
import { READINGS, copies, leaders, logs, nodes } from './challenge-readings.js';

const down = ({ servers }: World) => servers.filter(({ status }) => status === 'down');
const nodeOf = (world: World, id: string) => nodes(world).find((node) => node.id === id)!;
const logOf = (world: World, id: string) =>
  [...nodeOf(world, id).log].map(({ command }) => command);
const factsOf = (worlds: readonly World[]) => worlds.flatMap(({ event }) => event.facts);
const hasCrashed = (history: readonly World[], id: string) =>
  history.flatMap(down).some((server) => server.id === id);

/** What the sentence about each goal's rule says of the attempt. */
const RULES: Record<LessonGoalName, (end: World, history: readonly World[]) => boolean> = {
  'crash-the-most': (end) => copies(end, 'x = 2') === 3,
  'split-in-two': (end) =>
    down(end).length === 1 && nodes(end).filter(({ id, votedFor }) => id === votedFor).length === 2,
  'stored-not-applied': (end, history) =>
    copies(end, 'x = 1') === 3 &&
    down(end).length === 1 &&
    history.every((world) => nodeOf(world, down(end)[0]!.id).commitIndex === 0),
  'leader-without-write': (end) =>
    copies(end, 'x = 2') === 2 && leaders(end).every(({ id }) => id === 'S3'),
  'replace-a-write': (end, history) =>
    history.every((world) =>
      nodes(world).every(({ id, commitIndex }) =>
        logOf(world, id)
          .slice(0, commitIndex)
          .every((command) => logOf(end, id).includes(command)),
      ),
    ),
  'delete-two': (end) => logOf(end, 'S1').join() === 'SET a = 1,SET b = 1,SET x = 1',
  'vote-twice': (end, history) =>
    hasCrashed(history, 'S3') &&
    nodeOf(end, 'S3').votedFor === 'S2' &&
    leaders(end)
      .map(({ id, currentTerm }) => `${id} ${currentTerm}`)
      .join() === 'S1 1,S2 1',
  'majority-not-enough': (_, history) => history.flatMap(leaders).some(({ id }) => id === 'S5'),
};

function isFailureTrue(failure: GoalFailure, end: World, history: readonly World[]): boolean {
  const isConfirmed = factsOf([end]).some((fact) => 'answer' in fact && 'result' in fact.answer);
  switch (failure.why) {
    case 'confirmedEarly':
      return isConfirmed && down(end).length === failure.count && failure.count < 2;
    case 'userGaveUp':
      return !isConfirmed && nodeOf(end, 'S1').commitIndex < 2;
    case 'votedForOther':
      return nodeOf(end, failure.server).votedFor === failure.candidate;
    case 'threeCandidates':
      return nodes(end).every(({ id, votedFor }) => id === votedFor);
    case 'twoCrashed':
      return down(end).length === 2;
    case 'crashedTooEarly':
      return down(end).some(({ id }) => id === failure.server && logOf(end, id).length === 0);
    case 'appliedByAll':
      return nodes(end).every(({ commitIndex }) => commitIndex === 1);
    case 'keptByMajority':
      return (
        logs(end)
          .flat()
          .every((entry) => entry.startsWith('1 ')) &&
        copies(end, 'x = 2') > 2 &&
        leaders(end).some(({ id }) => id === failure.server)
      );
    case 'deletedTooMany': {
      const [winner, old] = [leaders(end)[0]!.log, nodeOf(history[0]!, 'S1').log];
      return (
        failure.count === 3 &&
        logOf(end, 'S1').join() === 'SET a = 1,SET b = 2' &&
        winner.length < old.length &&
        winner.last()!.term > old.last()!.term
      );
    }
    case 'copiedToOthers':
      return logs(end).every((log) => log.length === 4) && leaders(end)[0]?.id === 'S1';
    case 'committed':
    case 'oldEntryCommitted': {
      const { log, commitIndex } = nodeOf(end, failure.leader);
      const entry = failure.why === 'committed' ? 'SET x = 2' : log.at(commitIndex).command;
      return (
        leaders(end).some(
          ({ id, currentTerm }) => id === failure.leader && currentTerm === failure.term,
        ) &&
        logOf(end, failure.leader).slice(0, commitIndex).includes('SET x = 2') &&
        copies(end, `${failure.term} ${entry}`) > end.servers.length / 2
      );
    }
    case 'storedByAll':
      return (
        copies(end, 'x = 2') === 3 &&
        leaders(end).some(({ log, currentTerm }) => currentTerm > log.at(2).term)
      );
    case 'voteRemembered':
      return (
        !hasCrashed(history, 'S3') &&
        nodeOf(end, 'S3').votedFor === 'S1' &&
        roleOf(nodeOf(end, 'S2')) === 'candidate'
      );
    case 'leftTermOne':
      return nodeOf(end, failure.server).currentTerm === 2;
    case 'lostRole':
      return down(end).some(
        ({ id, node }) => id === failure.server && id !== 'S3' && node.currentTerm === 1,
      );
    case 'rivalDeleted':
      return (
        copies(end, 'x = 3') === 0 &&
        logOf(history.at(-2)!, failure.server).includes('SET x = 3') &&
        leaders(end)
          .map(({ id }) => id)
          .join() === failure.leader
      );
    default:
      return (
        copies(end, '3 SET x = 3') > 2 &&
        history.every((world) => copies(world, 'x = 2') < 3) &&
        logs(end).every((log) => !log.slice(0, -1).includes('2 SET x = 2'))
      );
  }
}

function isObstacleTrue(
  obstacle: MoveObstacle,
  { server }: GoalMove,
  { now: { world }, turns }: PlayedGoal,
): boolean {
  if ('server' in obstacle && obstacle.server !== server) return false;
  const hasMade = (kind: GoalMove['kind']) => turns.some(({ move }) => move.kind === kind);
  const isDown = down(world).some(({ id }) => id === server);
  const isLeader = leaders(world).some(({ id }) => id === server);
  return {
    down: isDown,
    running: !isDown,
    alreadyLeader: isLeader,
    notLeader: !isLeader,
    alreadyCutOff:
      world.cuts.filter((cut) => cut.includes(server!)).length === 2 * (world.servers.length - 1),
    alreadyCandidate: nodes(world).some(
      (node) => node.id === server && roleOf(node) === 'candidate',
    ),
    noLeader: leaders(world).length === 0,
    noCuts: world.cuts.length === 0,
    noWriteLeft: hasMade('write'),
    noWriteYet: !hasMade('write'),
    noElectionYet: !hasMade('elect'),
  }[obstacle.why];
}

function historyOf({ run, now }: PlayedGoal): readonly World[] {
  const moments = [run.at(0, 0)];
  while (moments.length <= now.world.events) moments.push(run.next(0, moments.at(-1)!));
  return moments.map(({ world }) => world);
}

/** Chooses the solution's next move if it is possible, except with the chance `straying`, and otherwise any move. */
function createPlayer(
  attempt: PlayedGoal,
  random: () => number,
  straying: number,
): () => GoalMove | undefined {
  const remaining = LESSON_GOALS[attempt.name].solution.map((move) => JSON.stringify(move));
  return () => {
    const possible = attempt.possibleMoves;
    const wanted = possible.find((move) => JSON.stringify(move) === remaining[0]);
    if (wanted === undefined || random() < straying)
      return possible[Math.floor(random() * possible.length)];
    remaining.shift();
    return wanted;
  };
}

/** Checks the obstacles of an open attempt, or the verdict of one that has ended. A failed attempt is played on. */
function expectTrueTexts(attempt: PlayedGoal, random: () => number): void {
  const { name, run, turns } = attempt;
  const outcome = turns.at(-1)?.outcome ?? null;
  const label = `${outcome?.why}: ${turns.map(({ move }) => Object.values(move).join(' ')).join(', ')}`;
  const [end, history] = [attempt.now.world, historyOf(attempt)];
  expect(READINGS[name](history), `verdict, ${label}`).toBe(outcome?.why === 'solved');
  const misexplained = LESSON_GOALS[name].moves.filter((move) => {
    const obstacle = outcome === null ? whyMoveIsImpossible(name, move, attempt.now) : null;
    return obstacle !== null && !isObstacleTrue(obstacle, move, attempt);
  });
  expect(misexplained, `obstacles, ${label}`).toEqual([]);
  if (outcome === null) return;
  const isTrue =
    outcome.why === 'solved' ? RULES[name](end, history) : isFailureTrue(outcome, end, history);
  expect(isTrue, `reason, ${label}`).toBe(true);
  if (outcome.why === 'solved') return;
  // A failure is final: further moves do not reach the goal either.
  const chooseMove = createPlayer(attempt, random, 0.2);
  for (let more = 0; more < 6; more++) {
    const move = chooseMove();
    const command = move && commandOfMove(move, attempt.now);
    const at = attempt.now.world.time;
    if (command) run.addAction(0, attempt.now, { at, command });
    while (run.nextAt(0, attempt.now) < at + 300) run.next(0, attempt.now);
  }
  expect(READINGS[name](historyOf(attempt)), `played on, ${label}`).toBe(false);
}

it('The goals of lessons 6, 8 and 9 start as their texts say', () => {
  const write = new PlayedGoal('replace-a-write').now.world;
  const vote = new PlayedGoal('vote-twice').now.world;
  const figure8 = new PlayedGoal('majority-not-enough').now.world;
  for (const world of [write, vote])
    expect(leaders(world)).toMatchObject([{ id: 'S1', currentTerm: 1 }]);
  expect(vote.cuts.map((cut) => cut.includes('S3'))).toEqual([false, false]);
  expect(down(figure8)).toMatchObject([{ id: 'S5' }]);
  expect(logs(figure8).map((log) => log[1])).toEqual([
    '2 SET x = 2',
    '2 SET x = 2',
    undefined,
    undefined,
    '3 SET x = 3',
  ]);
});

it.each(GOAL_NAMES)(
  'The goal %s tells the truth after every sequence of up to three moves',
  (name) => {
    const random = randomLcg(SEED);
    const sequences: (readonly GoalMove[])[] = [[]];
    for (const moves of sequences) {
      const attempt = new PlayedGoal(name);
      const isOpen = moves.every((move) => attempt.play(move).outcome === null);
      if (isOpen && moves.length < 3)
        sequences.push(...attempt.possibleMoves.map((move) => moves.concat(move)));
      expectTrueTexts(attempt, random);
    }
    expect(sequences.length).toBeGreaterThan(5);
  },
);

it.each(GOAL_NAMES)('The goal %s tells the truth in longer random attempts', (name) => {
  const random = randomLcg(SEED);
  const endings = new Set<string | undefined>();
  for (let i = 0; i < 40; i++) {
    const attempt = new PlayedGoal(name);
    const chooseMove = createPlayer(attempt, random, i / 40);
    while (attempt.turns.length < 8 && !attempt.turns.at(-1)?.outcome) attempt.play(chooseMove()!);
    endings.add(attempt.turns.at(-1)?.outcome?.why);
    expectTrueTexts(attempt, random);
  }
  expect(endings).toContain('solved');
  expect(endings.size).toBeGreaterThan(1);
});
