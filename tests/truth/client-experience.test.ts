// @module-tag slow
/* Checks every duration and count that the page gives about clients, against a log that the clients could keep. */
import { beforeAll, expect, it } from 'vitest';
import { RequestIndex } from '../../src/app/diagrams/timeline/request-index.js';
import type { Moment } from '../../src/core/history/moment.js';
import { REQUEST_STATUSES } from '../../src/core/history/record/client-calls.js';
import { visibleClientRequests } from '../../src/core/history/tracked-client-requests.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { createWorld, nextEventAt, type World } from '../../src/core/simulation/world.js';
import { chooseReason } from '../../src/teaching/headline/choose-reason.js';
import { findClosedEpisode } from '../../src/teaching/episodes/episode.js';
import { reasonPhrase } from '../../src/i18n/describe/reasons.js';
import { findRequestEnd, listClientRows } from '../../src/teaching/story/client-rows.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import { leaderIn } from './client-calls.js';
import type { ClientLog } from './client-log.js';
import { outageClaims } from './outage-claims.js';
import { configurationIn, isQuorum } from './paper-rules.js';
import { createRandom, handDrivenRuns, randomRuns } from './runs.js';
import { scenesOf, type Scene } from './scene.js';

const RUNS = runCount(12, 60);

/** A user sends automatic requests, and keeps breaking and mending the cluster. It ends with a quiet time. */
function* outageWorlds(seed: number): Generator<World> {
  const { pick } = createRandom(seed);
  const capabilities = pick([[], ['no-op'], ['pre-vote', 'check-quorum']] as const);
  const settings = { loss: pick([0, 0, 0.15]) };
  let world = createWorld({ seed, nodes: pick([3, 5]), capabilities, settings });
  const ids = world.servers.map(({ id }) => id);
  const repairs = ids.flatMap((node) => [
    { do: 'restart', node } as const,
    { do: 'thaw', node } as const,
  ]);
  let now = 0;
  function* play(ms: number, commands: () => readonly SimulationCommand[]): Generator<World> {
    now += ms;
    while (nextEventAt(world) <= now) yield (world = advanceWorldOneEvent(world));
    for (const command of commands()) yield (world = applyUserCommand(world, { at: now, command }));
  }
  yield world;
  const to = pick(['leader', 'leader', 'S2']);
  yield* play(400, () => [{ do: 'stream', to, every: pick([17, 60, 200]) }]);
  for (let round = 0; round < 3; round++) {
    yield* play(pick([310, 465, 622]), () => {
      const node = leaderIn(world) ?? 'S1';
      return [
        { do: 'request', to: pick(ids), command: pick([`SET y = ${round}`, 'GET x']) },
        pick<SimulationCommand>([
          { do: 'kill', node },
          { do: 'kill', node },
          { do: 'freeze', node },
          { do: 'partition', groups: [[node]] },
          { do: 'cut', from: pick(ids), to: node },
        ]),
      ];
    });
    yield* play(pick([150, 700, 1400]), () => [{ do: 'heal-all' }, ...repairs]);
  }
  yield* play(1200, () => []);
}

/** True if some leader can exchange messages with a majority of servers that have no higher term. */
const hasWorkingLeader = ({ servers, cuts }: World): boolean =>
  servers.some(({ id, node, status }) => {
    const reached = servers.filter(
      (one) =>
        one.status === 'up' &&
        one.node.currentTerm <= node.currentTerm &&
        !cuts.includes(`${id}>${one.id}`) &&
        !cuts.includes(`${one.id}>${id}`),
    );
    const ids = reached.map((one) => one.id);
    return status === 'up' && node.leadership !== null && isQuorum(configurationIn(node), ids);
  });

/** For each kind of figure, what the page gives and what the clients' log says. */
const pairs = new Map<string, { place: string; shown: unknown; expected: unknown }[]>();

function note(kind: string, place: string, shown: unknown, expected: unknown): void {
  if (!pairs.has(kind)) pairs.set(kind, []);
  pairs.get(kind)!.push({ place, shown, expected });
}

function checkEvent(scene: Scene, moment: Moment, index: RequestIndex, place: string): void {
  const { clients } = scene.history;
  for (const request of clients.requests.filter(({ ended }) => ended === scene.after)) {
    if (request.id === null) continue;
    const ms = clients.msBetween(request.sent, scene.after);
    const { status } = request;
    note(
      'Story’s note',
      place,
      findRequestEnd(moment, { kind: 'request', event: request.sent.events }),
      { status, ms },
    );
    const client = visibleClientRequests(moment).find(({ call }) => call === request.id);
    if (client)
      note(
        'a client',
        place,
        client.end?.ms,
        status === 'answered' ? (ms ?? undefined) : undefined,
      );
  }
  const ofCommit = findRequestEnd(moment, { kind: 'commit', event: scene.after.events });
  if (ofCommit !== null) {
    const durations = clients.requests
      .filter(({ ended, status }) => ended === scene.after && status === 'answered')
      .map(({ sent }) => clients.msBetween(sent, scene.after));
    note('Story’s note', place, durations.includes(ofCommit.ms), true);
  }
  const marks = index.at(moment);
  // The clients' log begins again with each cluster.
  if (hasNewCluster(moment)) return;
  if (scene.after.events % 20 === 0)
    for (const status of REQUEST_STATUSES) {
      const sent = clients.requests.filter((one) => one.status === status).map((one) => one.sent);
      const times = marks[status].map(({ at }) => at);
      note('the timeline', place, String(times), String(sent.map(({ time }) => time)));
    }
  const reason = chooseReason({ kind: 'conclusion', episode: findClosedEpisode(moment) }, moment);
  for (const claim of outageClaims) {
    const values = reason && claim.read(reasonPhrase(reason));
    if (values)
      note('a headline', `${place}: ${JSON.stringify(reason)}`, claim.holds!(scene, values), true);
  }
}

const hasNewCluster = ({ record }: Moment): boolean =>
  [...record.actions].some(({ fact }) => fact.kind === 'cluster-begun');

/** Results are checked at the end of the run, so a write that was called lost has had time to come back. */
function checkRows(moment: Moment, clients: ClientLog, worlds: readonly World[], place: string) {
  const rows = listClientRows(moment);
  const sumOf = (about: string): number =>
    rows.reduce((sum, row) => sum + (row.about === about && 'count' in row ? row.count : 0), 0);
  const leaderless = worlds.flatMap((world, i) => {
    if (i === 0 || !hasWorkingLeader(world) || hasWorkingLeader(worlds[i - 1]!)) return [];
    const led = worlds.slice(0, i).findLastIndex(hasWorkingLeader);
    const ms = led < 0 ? 0 : world.time - worlds[led + 1]!.time;
    return ms > 0 ? { event: world.events, ms } : [];
  });
  const shown = rows.flatMap((row) =>
    row.about === 'leaderless' ? { event: row.event, ms: row.ms } : [],
  );
  note('a time without a leader', place, shown, leaderless);
  const gaps = clients.gaps();
  for (const row of rows)
    if (row.about === 'outage') {
      const gap = gaps.find(({ to }) => to.events === row.event);
      note('an outage', place, [row.ms, row.refused], [gap?.ms, gap?.refused]);
    }
  const felt = gaps.filter(
    ({ from, to, refused }) =>
      refused > 0 && leaderless.some(({ event }) => from.events < event && event <= to.events),
  );
  for (const { to } of felt)
    note(
      'every outage',
      place,
      rows.some((row) => row.about === 'outage' && row.event === to.events),
      true,
    );
  const unsent = clients.requests.filter(({ id }) => id === null);
  note('refused requests', place, sumOf('no-leader'), unsent.length);
  note(
    'committed writes',
    place,
    sumOf('committed-write'),
    clients.unansweredSince(0, true).length,
  );
  const lost = clients.unansweredSince(0, false).filter(({ isAutomatic }) => isAutomatic);
  note('lost writes', place, sumOf('lost-write'), lost.length);
  const kept = moment.world.servers.flatMap(({ node }) => node.log.slice(1, node.commitIndex));
  for (const { command } of lost)
    note(
      'a loss',
      place,
      kept.some((entry) => entry.command === command),
      false,
    );
}

beforeAll(() => {
  const first = SEED * 10_000;
  const outages = Array.from({ length: RUNS }, (_, i) => ({
    name: `outages ${first + i}`,
    worlds: outageWorlds(first + i),
  }));
  for (const { name, worlds } of [
    ...outages,
    ...randomRuns(first, RUNS),
    ...handDrivenRuns(first, RUNS),
  ]) {
    const index = new RequestIndex();
    const scenes: Scene[] = [];
    for (const scene of scenesOf(worlds)) {
      checkEvent(scene, scene.moment!, index, `${name}, event ${scene.after.events}`);
      scenes.push(scene);
    }
    const { moment, history } = scenes.at(-1)!;
    if (name.startsWith('outages'))
      checkRows(
        moment!,
        history.clients,
        scenes.map(({ after }) => after),
        name,
      );
  }
}, 0);

it.each([
  'a client',
  'Story’s note',
  'the timeline',
  'a headline',
  'a time without a leader',
  'an outage',
  'every outage',
  'refused requests',
  'committed writes',
  'lost writes',
  'a loss',
])('The page agrees with the clients’ log about %s', (kind) => {
  const all = pairs.get(kind) ?? [];
  expect(all.length).toBeGreaterThan(0);
  const wrong = all.filter(
    ({ shown, expected }) => JSON.stringify(shown) !== JSON.stringify(expected),
  );
  expect(wrong.slice(0, 5)).toEqual([]);
});
