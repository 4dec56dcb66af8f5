/* Checks what the headline says about timers that the user has set. It reads only the servers' states and the messages. */
import { randomInt, randomLcg, range } from 'd3';
import { expect, it } from 'vitest';
import { nextMoment, type Moment } from '../../src/core/history/moment.js';
import { findServer, type World } from '../../src/core/simulation/world.js';
import {
  findComingReset,
  findTimerResult,
  type TimerResult,
} from '../../src/teaching/episodes/timer-result.js';
import type { ReasonIn } from '../../src/teaching/headline/reason.js';
import { listTimerReasons } from '../../src/teaching/headline/reasons/cause-reasons.js';
import {
  crash,
  cutOneWay,
  playMoves,
  setTimer,
  timeOut,
  write,
  type Move,
} from '../support/short-runs.js';
import { TIMER_REASONS } from './checked-elsewhere.js';
import { receivedMessage } from './received-message.js';

/** Sets up a race, with or without a leader, faults and pre-vote. */
function randomSetup(seed: number): Moment {
  const int = randomInt.source(randomLcg(Math.sin(seed) ** 2));
  const pick = <T>(options: readonly T[]): T => options[int(options.length)()]!;
  const ids = range(pick([3, 5])).map((i) => `S${i + 1}`);
  const moves: Move[] = [
    ...pick([
      [],
      [timeOut('S1'), 50],
      [timeOut('S1'), 50, write(1)],
      [timeOut('S1'), 50, crash('S1')],
      [timeOut('S1'), 50, write(1), crash('S1')],
    ]),
    ...pick([[], [], [crash(pick(ids))], [cutOneWay(pick(ids), pick(ids))]]),
    ...ids.map((id) => setTimer(id, pick([20, 20, 25, 40, 90, 400]))),
    ...range(pick([0, 3, 8])).map((): Move => ({
      do: 'link',
      from: pick(ids),
      to: pick(ids),
      latency: [50, 60],
      loss: null,
    })),
  ];
  return playMoves(moves, {
    seed,
    nodes: ids.length,
    capabilities: pick([[], [], [], ['pre-vote']]),
    settings: { electionTimeout: [150, 300], latency: [10, pick([10, 25])] },
  });
}

const nodeIn = (world: World, id: string) => findServer(world, id)!.node;

type TimerReason = ReasonIn<typeof listTimerReasons>;

/** `worlds` begins with the world after the user's last action. */
function isTrue({ kind: text, values }: TimerReason, worlds: readonly World[]): boolean {
  const start = worlds[0]!;
  const events = worlds.slice(1).map((after, i) => ({
    before: worlds[i]!,
    after,
    message: receivedMessage(worlds[i]!, after),
  }));
  const timeouts = events.flatMap(({ before, after: { event, time } }, i) =>
    event.kind === 'timer' && nodeIn(before, event.node).electionTimer?.deadline === time
      ? { id: event.node, time, i }
      : [],
  );
  const timeoutOf = (id: string) => timeouts.find((one) => one.id === id)?.time ?? NaN;
  const winOf = (id: string) => worlds.find((world) => nodeIn(world, id).leadership)?.time;
  const firstRequestTo = (id: string, path: string) =>
    events.findIndex(
      ({ message }) => message?.leg === 'request' && message.to === id && message.path === path,
    );
  const latencyOf = (from: string, to: string) =>
    start.oddities.links[`${from}>${to}`]?.latency ?? start.settings.latency;

  const isApart = ({ first, second, gap }: { first: string; second: string; gap: number }) =>
    first !== second && timeoutOf(second) - timeoutOf(first) === gap;
  const cameFirst = ({ node, voters }: { node: string; voters: readonly string[] }) =>
    winOf(node) !== undefined &&
    voters.every((id) => events[firstRequestTo(id, '/request_vote')]?.message?.from === node);

  switch (text) {
    case 'reset-comes-first':
    case 'reset-came-first':
    case 'reset-before-crash':
    case 'reset-prevents-election':
      if (text === 'reset-before-crash' && findServer(start, values.leader)?.status !== 'down')
        return false;
      return values.nodes.every((id) => {
        const { before, after, message } = events[firstRequestTo(id, '/append_entries')]!;
        const [set, was, is] = [start, before, after].map(
          (world) => nodeIn(world, id).electionTimer,
        );
        return set === was && was !== is && message?.from === values.leader;
      });
    case 'won-unopposed':
      return (
        timeouts.length === 1 &&
        timeoutOf(values.node) === values.at &&
        winOf(values.node) === values.wonAt
      );
    case 'timed-out-together':
    case 'timed-out-close':
      return (
        isApart(values) &&
        timeouts.length > 1 &&
        timeouts.every(({ id, i }) => !range(i).includes(firstRequestTo(id, '/request_vote')))
      );
    case 'timed-out-before':
    case 'request-came-first':
      return isApart(values) && cameFirst(values);
    case 'first-but-slower':
      return (
        isApart(values) &&
        cameFirst({ ...values, node: values.second }) &&
        values.voters.every(
          (id) => latencyOf(values.first, id)[0] > latencyOf(values.second, id)[1],
        )
      );
  }
}

it('says only true things about set timers, and uses every sentence', { tags: 'slow' }, () => {
  const used = new Set<string>();
  for (const seed of range(1, 1000)) {
    const worlds: World[] = [];
    const check = (result: TimerResult | null): void => {
      const said = listTimerReasons(result).find((one) => one !== false);
      if (said === undefined) return;
      used.add(said.kind);
      expect(isTrue(said, worlds), `seed ${seed}: ${JSON.stringify(said)}`).toBe(true);
    };
    for (let moment = randomSetup(seed); moment.world.time < 400; moment = nextMoment(moment)) {
      worlds.push(moment.world);
      check(findTimerResult(moment));
    }
    check(findComingReset(worlds[0]!));
  }
  expect(used).toEqual(new Set(TIMER_REASONS));
});
