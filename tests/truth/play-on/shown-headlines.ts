import { originOfLogs } from '../../support/staged-run.js';
import { crash, cutOneWay, restart, timeOut, write, isolate } from '../../support/short-runs.js';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { headlineForMoment } from '../../../src/app/diagrams/headline/headline-content.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import type { Entry } from '../../../src/core/raft/node.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Origin, World } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { createRandom, randomCapabilities, randomCommand } from '../runs.js';
import { listNextEventChoices } from '../../../src/core/simulation/next-event-choices.js';

export interface IndexedEntry extends Entry {
  readonly index: number;
}

export interface ShownHeadline {
  /** Both lines, in English. */
  readonly text: string;
  readonly world: World;
  /** Every entry that a log has had so far, and those that a server has marked as committed. */
  readonly entries: readonly IndexedEntry[];
  readonly marked: readonly IndexedEntry[];
  readonly wasWiped: boolean;
}

const EVENTS = 250;

/** Every write has its own value, so that a sentence identifies its entry. */
function nextCommand(world: World, random: ReturnType<typeof createRandom>): SimulationCommand {
  const { pick, chance } = random;
  const leader = world.servers.find(({ node }) => node.leadership !== null);
  if (leader !== undefined && chance(0.35))
    return {
      do: 'request',
      to: 'leader',
      command: `SET ${pick(['x', 'y'])} = ${(world.seed % 10) * 1000 + world.events}`,
    };
  if (leader !== undefined && chance(0.15)) return { do: 'partition', groups: [[leader.id]] };
  if (world.cuts.length > 0 && chance(0.3)) return { do: 'heal-all' };
  for (;;) {
    const command = randomCommand(world, random);
    if (command.do === 'kill') return { do: 'kill', node: command.node };
    if (!['request', 'stream', 'wipe', 'mistake', 'cluster'].includes(command.do)) return command;
  }
}

/** Crashes servers whose replies are under way or counted, and starts elections before earlier ones have ended. */
function nextCommandByHand(
  world: World,
  { pick, chance }: ReturnType<typeof createRandom>,
): SimulationCommand {
  const {
    id: node,
    status,
    node: { leadership },
  } = pick(world.servers);
  const messages = listNextEventChoices(world).messages;
  const replies = messages.filter(({ reply }) => reply?.body != null);
  if (replies.length > 0 && chance(0.15)) return { do: 'kill', node: pick(replies).to };
  if (messages.length > 0 && chance(0.75)) return { do: 'deliver', exchange: pick(messages).id };
  if (status === 'down') return { do: 'restart', node };
  if (leadership !== null)
    return { do: 'request', to: node, command: chance(0.3) ? 'GET x' : `SET x = ${world.events}` };
  const leader = world.servers.find((one) => one.node.leadership !== null)?.id;
  if (chance(0.2))
    return chance(0.5) ? { do: 'heal-all' } : { do: 'partition', groups: [[leader ?? node]] };
  return leader !== undefined && chance(0.7)
    ? { do: 'beat', node: leader }
    : { do: 'time-out', node };
}

/** Commands, each with the time from which it is due. A run with a script has no random commands. */
type Script = readonly (readonly [number, SimulationCommand])[];

function* play(
  origin: Origin,
  canWipe: boolean,
  isByHand = false,
  cutsOneWay = false,
  script: Script | null = null,
): Generator<ShownHeadline, World> {
  const random = createRandom(origin.seed);
  const page = createRaftarium(origin, returningVisitorPreferences, {
    lingersAtStops: false,
    pausesAtEnd: false,
  });
  const [entries, marked] = [new Map<string, IndexedEntry>(), new Map<string, IndexedEntry>()];
  const commandRate = random.pick([0.06, 0.15]);
  let shown = new Set<string>();
  let wasWiped = false;
  let done = 0;
  for (let event = 0; event < EVENTS; event++) {
    const state = page.store.getState();
    const { world, safety } = state.moment;
    if (safety.violations.length > 0) break;
    for (const { node } of world.servers)
      for (let index = node.log.start + 1; index <= node.log.length; index++) {
        const entry = { ...node.log.at(index), index };
        entries.set(`${index} ${entry.term}`, entry);
        if (index <= node.commitIndex) marked.set(`${index} ${entry.term}`, entry);
      }
    const texts = new Set(
      [
        currentHeadline({ ...state, playing: true }, en),
        isByHand
          ? currentHeadline(state, en)
          : headlineForMoment(state.moment, en, world.event.facts),
        headlineForMoment(state.moment, en, []),
      ].map(({ title, why = '' }) => `${title} ${why}`),
    );
    // A command can make a sentence false that stays on the page.
    for (const text of texts)
      if (
        !shown.has(text) ||
        (world.event.kind === 'command' && world.event.command.do !== 'deliver')
      )
        yield {
          text,
          world,
          entries: [...entries.values()],
          marked: [...marked.values()],
          wasWiped,
        };
    shown = texts;
    // A wipe does most harm while the server's confirmation is on its way.
    const accepted = world.event.facts.find((fact) => fact.kind === 'append-accepted');
    if (script !== null) {
      if (world.time >= (script[done]?.[0] ?? Infinity)) page.dispatch(script[done++]![1]);
      else page.stepEvent();
    } else if (
      canWipe &&
      accepted !== undefined &&
      random.chance(accepted.stored > 0 ? 0.3 : 0.03)
    ) {
      wasWiped = true;
      page.dispatchAll([
        { do: 'wipe', node: accepted.node },
        { do: 'restart', node: accepted.node },
      ]);
    } else if (cutsOneWay && world.cuts.length === 0 && random.chance(0.1)) {
      const { id: to } = random.pick(world.servers);
      const others = world.servers.filter(({ id }) => id !== to);
      page.dispatchAll(others.map(({ id }) => ({ do: 'cut', from: id, to })));
    } else if (isByHand) page.dispatch(nextCommandByHand(world, random));
    else if (random.chance(commandRate)) page.dispatch(nextCommand(world, random));
    else page.stepEvent();
  }
  return page.playhead().moment.world;
}

/** The playing and paused headlines of a random run. Some runs start from the logs of another, as if those were typed in. */
export function* shownHeadlines(seed: number): Generator<ShownHeadline> {
  const random = createRandom(-seed);
  const nodes = random.pick([3, 3, 4, 5, 5]);
  const earlier = seed % 3 === 0 ? yield* play({ seed: seed + 1_000_001, nodes }, false) : null;
  const disks = (earlier?.servers ?? []).map(({ node: { currentTerm, votedFor, log } }) => ({
    currentTerm,
    votedFor,
    log: log.slice(1),
  }));
  const capabilities = random.chance(0.5) ? randomCapabilities(random) : [];
  yield* play({ seed, nodes, disks, capabilities }, seed % 4 === 0);
  if (seed % 4 === 1) yield* play({ seed, nodes }, false, true);
  if (seed % 10 === 2) yield* play({ seed, nodes }, false, true, true);
}

const STEADY = { settings: { latency: [10, 10] } } as const;

/** The headlines of runs with what random runs rarely show. */
export function* scriptedHeadlines(): Generator<ShownHeadline> {
  const start = [0, timeOut('S1')] as const;
  const runs: readonly (readonly [Partial<Origin>, Script])[] = [
    [
      { capabilities: ['pre-vote'] },
      [start, [100, cutOneWay('S1', 'S2')], [100, cutOneWay('S3', 'S2')]],
    ],
    [{}, [start, [100, { do: 'stream', to: 'leader', every: 100 }], [150, write(77)]]],
    [originOfLogs('1,4/1,4/1,4/1,2/1,3,3'), [start]],
    // A new leader overwrites one entry, or two.
    ...['1,3/1,3/1,2', '1,3/1,3/1,2,2'].flatMap((logs) => [
      [originOfLogs(logs), [start]] as const,
      [originOfLogs(logs), [[0, crash('S3')], start, [100, restart('S3')]]] as const,
    ]),
    [{}, [start, [100, write(1)], [250, crash('S1')], [250, restart('S1')], [250, timeOut('S1')]]],
    // S1 crashes before it commits a write, or before the others learn of the commit.
    ...[130, 140, 150].map(
      (at) =>
        [
          STEADY,
          [start, [100, write(1)], [at, crash('S1')], [at, timeOut('S2')], [200, write(2)]],
        ] as const,
    ),
    // S1 is cut off with two writes, of which the others have the first. The last action decides both.
    ...[write(3), { do: 'stream', to: 'leader', every: 100 } as const].map(
      (last) =>
        [
          STEADY,
          [
            start,
            [100, write(1)],
            [115, isolate('S1')],
            [115, write(2, 'S1')],
            [130, timeOut('S2')],
            [200, last],
          ],
        ] as const,
    ),
    [
      STEADY,
      [
        start,
        [100, isolate('S1')],
        [100, write(1, 'S1')],
        [130, timeOut('S2')],
        [200, { do: 'stream', to: 'leader', every: 100 }],
      ],
    ],
    // Only S2 gets the first of two writes, and is elected.
    [
      { ...STEADY, nodes: 5 },
      [
        start,
        [100, isolate('S1', 'S2')],
        [100, write(1, 'S1')],
        [130, isolate('S1')],
        [130, write(2, 'S1')],
        [130, timeOut('S2')],
      ],
    ],
    [{}, [start, [100, cutOneWay('S1', 'S2')], [100, cutOneWay('S3', 'S2')], [100, timeOut('S2')]]],
    [{}, [start, [100, cutOneWay('S2', 'S1')], [100, cutOneWay('S3', 'S1')], [300, write(1)]]],
    [{ ...originOfLogs('1/1/1/1,1/1,1'), capabilities: ['pre-vote'] }, [start]],
    [
      { capabilities: ['single-server', 'no-op'] },
      [start, [100, { do: 'reconfigure', voters: ['S1', 'S2'] }]],
    ],
  ];
  for (const [origin, script] of runs)
    yield* play({ seed: 1, ...origin }, false, false, false, script);
}
