/* Checks what a goal says after each action against the servers' states and the messages that they received. */
import { describe, expect, it } from 'vitest';
import type { RaftNode } from '../../src/core/raft/node.js';
import { findServer, type World } from '../../src/core/simulation/world.js';
import { describeNews } from '../../src/i18n/en/goal-results.js';
import { listTurnNews, type TurnNews } from '../../src/teaching/episodes/goal-turn-news.js';
import { endOfTurn, nextWriteOf, type GoalTurn } from '../../src/teaching/scenarios/goal-turn.js';
import type { GoalMove } from '../../src/teaching/scenarios/lesson-goals.js';
import {
  GOAL_BY_LESSON,
  type LessonGoalName,
} from '../../src/teaching/scenarios/scenario-names.js';
import { GOAL_NAMES, parseMoves, PlayedGoal } from '../support/goal-attempts.js';
import { receivedMessage } from './received-message.js';

const nodeIn = (world: World, id: string): RaftNode => findServer(world, id)!.node;
const indexIn = ({ log }: RaftNode, command: string): number =>
  [...log].findLastIndex((entry) => entry.command === command) + 1;
const runningIn = ({ servers }: World): string[] =>
  servers.filter(({ status }) => status === 'up').map(({ id }) => id);
const reachedBy = (world: World, id: string): string[] =>
  runningIn(world).filter((other) => !world.cuts.includes(`${id}>${other}`));
const majorityOf = ({ servers }: World): number => Math.floor(servers.length / 2) + 1;

/** Decides every RequestVote that arrived in some turns, by Figure 2. `reason` is null for a vote. */
function ballotsIn(turns: readonly GoalTurn[]) {
  return turns.flatMap(({ moments }) =>
    moments.slice(1).flatMap(({ world }, i) => {
      const before = moments[i]!.world;
      const message = receivedMessage(before, world);
      if (message?.leg !== 'request' || message.path !== '/request_vote') return [];
      const { from, to, request } = message;
      const { currentTerm, votedFor, log } = nodeIn(before, to);
      const lastTerm = log.last()?.term ?? 0;
      const reason = Object.entries({
        laterTerm: request.term < currentTerm,
        alreadyVoted: request.term === currentTerm && (votedFor ?? from) !== from,
        empty: request.lastLogIndex === 0 && log.length > 0,
        longerButOlder: request.lastLogTerm < lastTerm && request.lastLogIndex > log.length,
        older: request.lastLogTerm < lastTerm,
        shorter: request.lastLogTerm === lastTerm && request.lastLogIndex < log.length,
      }).find(([, applies]) => applies);
      return { voter: to, candidate: from, term: request.term, reason: reason?.[0] ?? null };
    }),
  );
}

const covers = (said: string, reason: string | null): boolean =>
  said === 'behind' ? reason === 'shorter' || reason === 'older' : said === reason;

function isTrue(news: TurnNews, turns: readonly GoalTurn[]): boolean {
  const turn = turns.at(-1)!;
  const [before, after] = [turn.moments[0].world, endOfTurn(turn).world];
  const [was, is] = [(id: string) => nodeIn(before, id), (id: string) => nodeIn(after, id)];
  const answered = (candidate: string, term: number, isVote: boolean) =>
    ballotsIn(turns)
      .filter(
        (one) =>
          one.candidate === candidate && one.term === term && isVote === (one.reason === null),
      )
      .map(({ voter }) => voter);
  if (
    'needed' in news &&
    (news.needed !== majorityOf(after) || news.total !== after.servers.length)
  )
    return false;
  if ('command' in news) return isTrueOfEntry(news, before, after);
  switch (news.kind) {
    case 'refused':
      return news.servers.every((id) =>
        ballotsIn([turn]).some(
          (one) =>
            one.voter === id && one.candidate === news.candidate && covers(news.reason, one.reason),
        ),
      );
    case 'campaigns':
      return (
        is(news.server).candidacy?.term === news.term &&
        news.votes === new Set([news.server, ...answered(news.server, news.term, true)]).size &&
        news.absent.every((id) => !reachedBy(after, news.server).includes(id)) &&
        news.refusedEarlier.every((id) => answered(news.server, news.term, false).includes(id)) &&
        (!news.isWaiting || after.exchanges.some(({ from }) => from === news.server))
      );
    case 'won':
      return (
        news.servers.length >= majorityOf(after) &&
        news.servers.every(
          (id) => id === news.server || answered(news.server, news.term, true).includes(id),
        )
      );
    case 'steppedDown':
      return turn.moments.some(
        ({ world }) =>
          nodeIn(world, news.server).leadership !== null &&
          nodeIn(world, news.server).currentTerm < is(news.server).currentTerm,
      );
    case 'unawareLeader':
      return (
        is(news.server).leadership !== null &&
        after.servers.some(({ node }) => node.currentTerm > is(news.server).currentTerm)
      );
    case 'forgotVote':
      return (
        nodeIn(turns[0]!.moments[0].world, news.server).votedFor !== null &&
        is(news.server).votedFor === null
      );
    case 'deleted':
      return news.servers.every((id) =>
        [...was(id).log].some(
          ({ command }, i) => indexIn(is(id), command) === 0 && is(news.leader).log.has(i + 1),
        ),
      );
    case 'keptExtra':
      return news.servers.every(
        (id) =>
          is(id).log.length > is(news.leader).log.length &&
          [...is(news.leader).log].every(({ term }, i) => is(id).log.at(i + 1).term === term),
      );
    case 'cluster':
      return news.leader === null
        ? news.count === runningIn(after).length &&
            runningIn(after).every((id) => is(id).leadership === null)
        : news.count === reachedBy(after, news.leader).length;
  }
}

function isTrueOfEntry(
  { kind, leader, servers, command }: Extract<TurnNews, { command: string }>,
  before: World,
  after: World,
): boolean {
  const node = nodeIn(after, leader);
  const index = indexIn(node, command);
  const holders = after.servers
    .filter((one) => indexIn(one.node, command) === index)
    .map(({ id }) => id);
  const [isCommitted, isOwn] = [
    node.commitIndex >= index,
    node.log.at(index).term === node.currentTerm,
  ];
  const areNew = servers.every(
    (id) => holders.includes(id) && indexIn(nodeIn(before, id), command) !== index,
  );
  const isPending = !isCommitted && String(holders) === String(servers);
  const isLost = after.servers.some(
    ({ node: other }) =>
      indexIn(other, command) !== index &&
      [...other.log].slice(0, other.commitIndex).some(({ term }) => term > node.currentTerm),
  );
  return {
    lost: isPending && isLost,
    stuck:
      isPending &&
      !isLost &&
      Math.max(holders.length, reachedBy(after, leader).length) < majorityOf(after),
    uncommitted: isPending,
    committed: isCommitted && isOwn && holders.length >= majorityOf(after),
    copied: areNew,
    copiedOlder: areNew && !isOwn && !isCommitted,
    applied: servers.every(
      (id) => nodeIn(before, id).lastApplied < index && nodeIn(after, id).lastApplied >= index,
    ),
    notApplied: isCommitted && servers.every((id) => nodeIn(after, id).commitIndex < index),
  }[kind];
}

/** Lists the refused votes and stuck writes of a turn that its news does not explain. */
function findUnexplained(news: readonly TurnNews[], turn: GoalTurn): unknown[] {
  const { world } = endOfTurn(turn);
  const refusals = ballotsIn([turn]).filter(
    ({ voter, reason }) =>
      reason !== null &&
      !news.some(
        (one) =>
          one.kind === 'refused' && covers(one.reason, reason) && one.servers.includes(voter),
      ),
  );
  const stuck = runningIn(world).filter((id) => {
    const { leadership, log, commitIndex, currentTerm } = nodeIn(world, id);
    const hasOpenWrite =
      leadership !== null && log.length > commitIndex && log.last()?.term === currentTerm;
    return (
      hasOpenWrite &&
      reachedBy(world, id).length < majorityOf(world) &&
      !news.some((one) => (one.kind === 'stuck' || one.kind === 'lost') && one.leader === id)
    );
  });
  return [...refusals, ...stuck];
}

/** The words that each lesson and the lessons before it have not taught. */
const UNTAUGHT_WORDS: Partial<Record<LessonGoalName, RegExp>> = {
  [GOAL_BY_LESSON.majority]: /lead|term|vote|commit|appl|entr|log/,
  [GOAL_BY_LESSON.leader]: /commit|appl|entr|log/,
};

/** Checks the news of an attempt's last turn, and returns its text. */
function checkAttempt(goal: PlayedGoal): string {
  const turn = goal.turns.at(-1)!;
  const news = listTurnNews(turn);
  const text = news.map(describeNews).join(' ');
  const label = `${goal.turns.map(({ move }) => Object.values(move).join(' ')).join(', ')}: ${text}`;
  expect(
    news.filter((one) => !isTrue(one, goal.turns)),
    `after ${label}`,
  ).toEqual([]);
  expect(findUnexplained(news, turn), `after ${label}`).toEqual([]);
  expect(text, `after ${label}`).not.toMatch(UNTAUGHT_WORDS[goal.name] ?? /^$/);
  return text;
}

function play(name: LessonGoalName, moves: readonly GoalMove[]): PlayedGoal {
  const goal = new PlayedGoal(name);
  for (const move of moves) goal.play(move);
  return goal;
}

/** Checks every continuation of some moves, and returns how many there were. */
function checkContinuations(
  name: LessonGoalName,
  moves: readonly GoalMove[],
  maxMoves: number,
): number {
  const goal = play(name, moves);
  if (goal.turns.at(-1)?.outcome) return 0;
  if (moves.length > 0) checkAttempt(goal);
  const next = moves.length < maxMoves ? goal.possibleMoves : [];
  return next.reduce(
    (count, move) => count + checkContinuations(name, [...moves, move], maxMoves),
    1,
  );
}

describe('The reply to an action in a goal', () => {
  it.each([
    ['majority', 'crash S2, crash S3, crash S4, write', '3 of all 5 servers'],
    ['write', 'write, playOn', 'as committed until'],
    ['leader-dies', 'elect S3', 'S2 refused'],
    ['leader-dies', 'elect S4', 'log is empty'],
    ['two-leaders', 'cutOff S1, write S1, write S2', 'it is lost'],
    ['two-leaders', 'cutOff S1, write S2, write S1', 'it is lost'],
    ['disk', 'crash S3, restart S3', 'forgotten its vote'],
    ['five-logs', 'elect S2', 'extra entries'],
  ] as const)('says what stands in the way in lesson %s after %s', (lesson, moves, reason) => {
    expect(checkAttempt(play(GOAL_BY_LESSON[lesson], parseMoves(moves)))).toContain(reason);
  });

  it.each(GOAL_NAMES)(
    'is true and complete for up to three actions in %s',
    { tags: 'slow' },
    (name) => {
      expect(checkContinuations(name, [], 3)).toBeGreaterThan(3);
    },
  );
});

it('offers no write with the value of an entry that has been replaced', () => {
  const goal = play(GOAL_BY_LESSON['own-term'], parseMoves('elect S1, restart S5'));
  expect(nextWriteOf(goal.now)).toBe('SET x = 4');
});

it.each(['S2', 'S3'])('is right that %s can win with a shorter log than S1', (id) => {
  const { turns, now } = play(GOAL_BY_LESSON['five-logs'], parseMoves(`elect ${id}`));
  const start = turns[0]!.moments[0].world;
  expect(nodeIn(start, id).log.length).toBeLessThan(nodeIn(start, 'S1').log.length);
  expect(nodeIn(now.world, id).leadership).not.toBeNull();
});
