/* Steps through random runs, and compares each step's text with what the servers' states say has happened. */
import { announcedText } from './announced-text.js';
import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import type { StepSize } from '../../../src/app/store/state/preferences.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { nextMoment, type Moment } from '../../../src/core/history/moment.js';
import { CAPABILITY_NAMES, type CapabilityName } from '../../../src/core/raft/capabilities.js';
import { isInFlight } from '../../../src/core/simulation/exchange.js';
import type { World } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { runCount } from '../../support/sample-size.js';
import { SEED } from '../../support/seed.js';
import { isLogBehind, termIn } from '../paper-rules.js';
import { createRandom } from '../runs.js';
import { names } from './main-event-oracle.js';
import { findSubjectFailures } from './subject-oracle.js';
import { changesIn, reachedBy } from './state-changes.js';

const MOVES_PER_RUN = 70;

const worldOf = (page: Raftarium): World => page.playhead().moment.world;

type Random = ReturnType<typeof createRandom>;

/** Delays, drops or duplicates a message. Returns false if none is in flight. */
function disturbMessage(page: Raftarium, { integerBelow, pick }: Random): boolean {
  const messages = worldOf(page).exchanges.filter(isInFlight);
  if (messages.length === 0) return false;
  const { id: exchange } = pick(messages);
  page.dispatch(
    pick([
      { do: 'drop', exchange },
      { do: 'duplicate', exchange },
      { do: 'delay', exchange, by: 10 + integerBelow(60) },
    ] as const),
  );
  return true;
}

function act(page: Raftarium, { integerBelow, pick }: Random): void {
  const { servers, cuts } = worldOf(page);
  const { id: node, status } = pick(servers);
  const roll = integerBelow(12);
  if (status !== 'up') page.dispatch({ do: status === 'down' ? 'restart' : 'thaw', node });
  else if (roll < 4) page.dispatch({ do: pick(['kill', 'kill', 'freeze'] as const), node });
  else if (roll < 7 && cuts.length > 0) page.dispatch({ do: 'heal-all' });
  else if (roll < 6)
    page.dispatch({ do: 'partition', groups: [[...new Set([node, pick(servers).id])]] });
  else if (roll < 9) page.dispatch({ do: 'time-out', node });
  else page.dispatch({ do: 'request', to: 'leader', command: `SET x = ${roll}` });
}

/** Lists the leaders of a term if the run goes on without any action, until every server has left that term. */
function laterLeadersOf(start: Moment, term: number): readonly string[] {
  const leaders = new Set<string>();
  for (let moment = start; moment.world.time < start.world.time + 400;) {
    const next = nextMoment(moment);
    if (next === moment) break;
    moment = next;
    for (const { id, node } of moment.world.servers)
      if (node.leadership !== null && node.currentTerm === term) leaders.add(id);
  }
  return [...leaders];
}

/** True if a majority has voted for a candidate, or can hear it and would vote for it by Figure 2. */
function couldBeElected(world: World, id: string, term: number): boolean {
  const { log, candidacy } = world.servers.find((server) => server.id === id)!.node;
  const request = { lastLogIndex: log.length, lastLogTerm: termIn(log, log.length) ?? 0 };
  const voters = world.servers.filter(
    ({ id: voter, node }) =>
      candidacy!.granted.includes(voter) ||
      (reachedBy(world, id).includes(voter) &&
        !isLogBehind(request, node.log) &&
        (node.currentTerm < term || (node.currentTerm === term && (node.votedFor ?? id) === id))),
  );
  return candidacy?.term === term && 2 * voters.length > world.servers.length;
}

function findFalseOutlooks(text: string, moment: Moment): readonly string[] {
  const [, loser, lost] = /(S\d) cannot win term (\d+)/.exec(text) ?? [];
  const [, split] = /^Split vote in term (\d+)/.exec(text) ?? [];
  const [, hopeful, open] = /(S\d) can reach [^.]* may still win term (\d+)/.exec(text) ?? [];
  return [
    loser && laterLeadersOf(moment, +lost!).includes(loser) && `${loser} wins`,
    split && laterLeadersOf(moment, +split).length > 0 && 'The term gets a leader',
    hopeful && !couldBeElected(moment.world, hopeful, +open!) && `${hopeful} cannot win`,
  ].filter((failure) => typeof failure === 'string');
}

function findOmissions(text: string, worlds: readonly World[]): readonly string[] {
  return changesIn(worlds).flatMap((change) => {
    const { event } = change.after;
    const sentIn = event.kind === 'message' ? (event.exchange.sentInEvent ?? 0) : 0;
    // A leader's heartbeats, and its follow-up to a reply, play within the step that shows their effect.
    const sender = worlds.find(({ events }) => events === sentIn)?.event;
    const isRoutine =
      event.kind === 'message' &&
      event.exchange.path !== '/request_vote' &&
      (sender?.kind === 'timer' ||
        (sender?.kind === 'message' && sender.exchange.phase === 'reply')) &&
      changesIn(worlds.filter(({ events }) => events === sentIn || events === sentIn - 1))
        .length === 0;
    if (sentIn > worlds[0]!.events && !isRoutine)
      return `The step also sent the message to ${change.server}`;
    return names(text, change) ? [] : `Nothing says that ${change.server} ${change.name}`;
  });
}

interface Conditions {
  readonly capabilities?: readonly CapabilityName[];
  readonly disturbsMessages?: boolean;
}

/** A split that has already been announced needs no headline. An action in between can make it news again. */
function findRepeatedSplit(text: string, textsSinceAction: readonly string[]): readonly string[] {
  const [split] = /^Split vote in term \d+/.exec(text) ?? [];
  const isKnown =
    split !== undefined && textsSinceAction.some((one) => new RegExp(`${split}[:,]`).test(one));
  return isKnown ? ['The split was announced before'] : [];
}

function checkRun(
  seed: number,
  stepSize: StepSize,
  { capabilities = [], disturbsMessages }: Conditions = {},
) {
  const random = createRandom(seed);
  const page = createRaftarium(
    { seed, nodes: 3 + (seed % 5), capabilities },
    { ...returningVisitorPreferences, stepSize, skipQuiet: false },
  );
  const [failures, texts] = [[] as string[], [] as string[]];
  let lastAction = 0;
  for (let move = 0; move < MOVES_PER_RUN; move++) {
    const moments = [page.playhead().moment];
    const isAction = random.integerBelow(3) === 0;
    const preview = isAction ? null : currentHeadline(page.previewNextStep(), en).title;
    if (isAction) lastAction = move;
    if (!isAction) page.stepOver(1);
    else if (!(disturbsMessages && random.integerBelow(2) === 0 && disturbMessage(page, random)))
      act(page, random);
    // A step that begins inside a round must explain the whole round.
    const roundStart = worldOf(page).events - (page.playhead().spanLength ?? 0);
    const hasMoved = moments[0] !== page.playhead().moment;
    if (!isAction && hasMoved && roundStart < moments[0]!.world.events)
      moments[0] = page.run().at(page.branch().id, roundStart);
    while (moments.at(-1)!.world.events < worldOf(page).events)
      moments.push(page.run().peek(page.branch().id, moments.at(-1)!));
    const state = page.store.getState();
    const text = announcedText(state);
    const worlds = moments.map(({ world }) => world);
    const found = [
      ...(isAction ? [] : findOmissions(text, worlds)),
      ...(isAction || state.span === null
        ? []
        : findSubjectFailures(currentHeadline(state, en), state, worlds)),
      ...(state.span === null ? [] : findRepeatedSplit(text, texts.slice(lastAction))),
      ...findFalseOutlooks(text, page.playhead().moment),
      ...(preview === null || text.startsWith(preview) ? [] : [`Next was “${preview}”`]),
    ];
    failures.push(...found.map((one) => `Seed ${seed}, move ${move}. ${one}: ${text}`));
    texts.push(text);
  }
  return { failures, texts };
}

const CONDITIONS: readonly (Conditions & { name: string })[] = [
  { name: 'delayed, dropped and duplicated messages', disturbsMessages: true },
  { name: 'CheckQuorum', capabilities: ['check-quorum'] },
  { name: 'pre-vote and a no-op', capabilities: ['pre-vote', 'no-op'], disturbsMessages: true },
  {
    name: 'all capabilities',
    capabilities: CAPABILITY_NAMES.filter((name) => name !== 'single-server'),
  },
];

describe.each(['round', 'message'] as const)('A step of one %s', (stepSize) => {
  it('names every decision in a run with five servers', () => {
    expect(checkRun(2, stepSize).failures).toEqual([]);
  });

  it(
    'names every decision, and is right about elections, in random runs',
    { tags: 'slow', timeout: 0 },
    () => {
      const runs = Array.from({ length: runCount(40, 300) }, (_, i) =>
        checkRun(SEED * 10_000 + i, stepSize),
      );
      expect(runs.flatMap(({ failures }) => failures).slice(0, 20)).toEqual([]);
      const all = runs.flatMap(({ texts }) => texts).join('\n');
      for (const claim of [/^Split vote/m, /cannot win term \d+\./, /for now/, /may still win/])
        expect(all).toMatch(claim);
    },
  );

  it.for(CONDITIONS)('keeps to its subject with $name', { tags: 'slow' }, (conditions) => {
    const runs = Array.from({ length: runCount(stepSize === 'round' ? 8 : 3, 100) }, (_, i) =>
      checkRun(SEED * 10_000 + i, stepSize, conditions),
    );
    expect(runs.flatMap(({ failures }) => failures).slice(0, 14)).toEqual([]);
  });
});
