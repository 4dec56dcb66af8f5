// @module-tag slow
import { randomLcg } from 'd3';
import { expect, it } from 'vitest';
import { roleOf } from '../../src/core/raft/node.js';
import type { World } from '../../src/core/simulation/world.js';
import { listTurnNews, type TurnNews } from '../../src/teaching/scenarios/goal-turn-news.js';
import { commandOfMove, endOfTurn, type GoalTurn } from '../../src/teaching/scenarios/goal-turn.js';
import { LESSON_GOALS, type GoalFailure } from '../../src/teaching/scenarios/lesson-goals.js';
import type { LessonGoalName } from '../../src/teaching/scenarios/scenario-names.js';
import { GOAL_NAMES, PlayedGoal, parseMoves } from '../support/goal-attempts.js';
import { SEED } from '../support/seed.js';
import { READINGS, copies, leaders, logs, nodes } from './challenge-readings.js';

const down = ({ servers }: World) => servers.filter(({ status }) => status === 'down');
const nodeOf = (world: World, id: string) => nodes(world).find((node) => node.id === id)!;
const logOf = (world: World, id: string) =>
  [...nodeOf(world, id).log].map(({ command }) => command);
const factsOf = (worlds: readonly World[]) => worlds.flatMap(({ event }) => event.facts);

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
  'lost-write': (end, history) =>
    history.every((world) =>
      nodes(world).every(({ id, commitIndex }) =>
        logOf(world, id)
          .slice(0, commitIndex)
          .every((command) => logOf(end, id).includes(command)),
      ),
    ),
  'delete-two': (end) => logOf(end, 'S1').join() === 'SET a = 1,SET b = 1,SET x = 1',
  'forgotten-vote': (end, history) =>
    ['S1', 'S3'].some(
      (id) =>
        history.some(
          (world) => nodeOf(world, id).votedFor === 'S2' && nodeOf(world, id).currentTerm === 1,
        ) && history.some((world) => down(world).some((server) => server.id === id)),
    ) && nodeOf(end, 'S2').currentTerm === 1,
  'make-figure-8': (_, history) => history.flatMap(leaders).some(({ id }) => id === 'S5'),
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
      return copies(end, 'x = 2') > 2 && leaders(end).some(({ id }) => id === failure.server);
    case 'deletedTooMany':
      return failure.count === 3 && logOf(end, 'S1').join() === 'SET a = 1,SET b = 2';
    case 'copiedToOthers':
      return logs(end).every((log) => log.length === 4) && leaders(end)[0]?.id === 'S1';
    case 'heardHeartbeat':
      return (
        end.event.kind === 'message' &&
        leaders(end).some(({ id, currentTerm }) => id === 'S1' && currentTerm === 1) &&
        roleOf(nodeOf(end, 'S2')) === 'follower' &&
        nodeOf(end, 'S2').currentTerm === 1
      );
    case 'missedTermOne':
      return nodes(end).every(({ currentTerm }) => currentTerm > 0);
    case 'votersMovedOn':
      return ['S1', 'S3'].every((id) => nodeOf(end, id).currentTerm >= 2);
    case 'oldEntryCommitted':
      return leaders(end).some(
        ({ log, commitIndex, currentTerm }) =>
          commitIndex > 2 && log.at(commitIndex).term === currentTerm,
      );
    case 'rivalDeleted':
      return logOf(end, 'S5')[1] === 'SET x = 2';
    default:
      return copies(end, 'x = 3') > 2 && history.every((world) => copies(world, 'x = 2') < 3);
  }
}

function isNewsTrue(news: TurnNews, turn: GoalTurn): boolean {
  const worlds = turn.moments.map(({ world }) => world);
  const [start, end, facts] = [worlds[0]!, worlds.at(-1)!, factsOf(worlds.slice(1))];
  const { votes } = endOfTurn(turn);
  switch (news.kind) {
    case 'won':
      return facts.some(
        (fact) =>
          fact.kind === 'became-leader' && fact.node === news.server && fact.term === news.term,
      );
    case 'steppedDown':
      return facts.some(
        (fact) =>
          fact.kind === 'term-adopted' && fact.node === news.server && fact.role === 'leader',
      );
    case 'staysCutOff':
      return worlds.every(
        ({ cuts }) =>
          cuts.filter((cut) => cut.includes(news.server)).length === 2 * (end.servers.length - 1),
      );
    case 'campaigns':
      return (
        roleOf(nodeOf(end, news.server)) === 'candidate' &&
        news.needed === (end.servers.length + 1) / 2 &&
        [...votes]
          .find(({ term }) => term === news.term)
          ?.ballots.filter(
            ({ candidate, state }) => candidate === news.server && state !== 'refused',
          ).length === news.votes
      );
    case 'refused':
      return news.servers.every((id) =>
        worlds.some(({ exchanges }) =>
          exchanges.some(
            ({ from, to, reply }) =>
              from === news.candidate &&
              to === id &&
              JSON.stringify(reply).includes('"voteGranted":false'),
          ),
        ),
      );
    case 'deleted':
      return news.servers.every((id) => {
        const lost = logOf(start, id).filter((command) => !logOf(end, id).includes(command));
        return lost.join() === news.commands.join();
      });
    case 'stored':
      return news.servers.every((id) =>
        news.commands.every(
          (one) => logOf(end, id).includes(one) && !logOf(start, id).includes(one),
        ),
      );
    default:
      return news.servers.every((id) => {
        const index = logOf(end, id).indexOf(news.commands[0]!) + 1;
        return nodeOf(start, id).commitIndex < index && index <= nodeOf(end, id).commitIndex;
      });
  }
}

function historyOf({ run, now }: PlayedGoal): readonly World[] {
  const moments = [run.at(0, 0)];
  while (moments.length <= now.world.events) moments.push(run.next(0, moments.at(-1)!));
  return moments.map(({ world }) => world);
}

it('The goal lost-write names its first leader, and the entry that is replaced', () => {
  const attempt = new PlayedGoal('lost-write');
  expect(leaders(attempt.now.world).map(({ id }) => id)).toEqual(['S3']);
  for (const move of LESSON_GOALS['lost-write'].solution) attempt.play(move);
  expect(listTurnNews(attempt.turns.at(-1)!)).toContainEqual({
    kind: 'deleted',
    servers: ['S3'],
    commands: ['SET x = 2'],
  });
});

it('In make-figure-8, a cut-off server raises its term with each election, and asks again after a heal', () => {
  const attempt = new PlayedGoal('make-figure-8');
  const terms = parseMoves('cutOff S5, cutOff S4, elect S5, elect S5').map((move) => {
    attempt.play(move);
    return nodeOf(attempt.now.world, 'S5').currentTerm;
  });
  expect(terms).toEqual([3, 3, 4, 5]);
  expect(attempt.now.world.cuts).toHaveLength(14);
  attempt.play({ kind: 'heal' });
  expect(leaders(attempt.now.world)).toMatchObject([{ id: 'S5', currentTerm: 5 }]);
});

it.each(GOAL_NAMES)('Everything that the goal %s says is true in random attempts', (name) => {
  const random = randomLcg(SEED);
  const { solution } = LESSON_GOALS[name];
  const endings = new Set<string | undefined>();
  for (let i = 0; i < 25; i++) {
    const attempt = new PlayedGoal(name);
    const made: string[] = [];
    let followed = 0;
    // Mix the solution with random moves, so that many attempts come close.
    function chooseMove() {
      const possible = attempt.possibleMoves;
      const wanted = possible.find(
        (one) => JSON.stringify(one) === JSON.stringify(solution[followed]),
      );
      const isFollowing = wanted !== undefined && random() >= i / 25;
      if (isFollowing) followed++;
      const move = isFollowing ? wanted : possible[Math.floor(random() * possible.length)];
      made.push(`${move?.kind} ${move?.server}`);
      return move;
    }
    let outcome: GoalTurn['outcome'] = null;
    while (outcome === null && made.length < 8) {
      const turn = attempt.play(chooseMove()!);
      ({ outcome } = turn);
      const shown = listTurnNews(turn).filter(
        ({ kind }) => turn.outcome === null || kind === 'deleted',
      );
      expect(
        shown.filter((news) => !isNewsTrue(news, turn)),
        `${name}: ${made.join()}`,
      ).toEqual([]);
    }
    endings.add(outcome?.why);
    const [end, history] = [attempt.now.world, historyOf(attempt)];
    expect(READINGS[name](history), `${name}: ${made.join()}`).toBe(outcome?.why === 'solved');
    if (outcome === null) continue;
    const isTrue =
      outcome.why === 'solved' ? RULES[name](end, history) : isFailureTrue(outcome, end, history);
    expect(isTrue, `${outcome.why}: ${made.join()}`).toBe(true);
    if (outcome.why === 'solved') continue;
    // A failure is final: further moves do not reach the goal either.
    const { run } = attempt;
    for (let more = 0; more < 4; more++) {
      const move = chooseMove();
      const command = move && commandOfMove(move, attempt.now);
      const at = attempt.now.world.time;
      if (command) run.addAction(0, attempt.now, { at, command });
      while (run.nextAt(0, attempt.now) < at + 150) run.next(0, attempt.now);
    }
    expect(READINGS[name](historyOf(attempt)), `${outcome.why}: ${made.join()}`).toBe(false);
  }
  expect(endings).toContain('solved');
  expect(endings.size).toBeGreaterThan(1);
});
