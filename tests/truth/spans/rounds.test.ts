/* Steps through random runs, and compares each step's text with what the servers' states say has happened. */
import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import type { StepSize } from '../../../src/app/store/state/preferences.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { nextMoment, type Moment } from '../../../src/core/history/moment.js';
import type { World } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { runCount } from '../../support/sample-size.js';
import { SEED } from '../../support/seed.js';
import { isLogBehind, termIn } from '../paper-rules.js';
import { createRandom } from '../runs.js';
import { names } from './main-event-oracle.js';
import { changesIn, reachedBy } from './state-changes.js';

const MOVES_PER_RUN = 70;

const worldOf = (page: Raftarium): World => page.playhead().moment.world;

function textOf(page: Raftarium): string {
  const { title, why = '' } = currentHeadline(page.store.getState(), en);
  return `${title} ${why}`;
}

function act(page: Raftarium, { integerBelow, pick }: ReturnType<typeof createRandom>): void {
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
    if (sentIn > worlds[0]!.events) return `The step also sent the message to ${change.server}`;
    return names(text, change) ? [] : `Nothing says that ${change.server} ${change.name}`;
  });
}

function checkRun(seed: number, stepSize: StepSize) {
  const random = createRandom(seed);
  const page = createRaftarium(
    { seed, nodes: 3 + (seed % 5) },
    { ...returningVisitorPreferences, stepSize, skipQuiet: false },
  );
  const [failures, texts] = [[] as string[], [] as string[]];
  for (let move = 0; move < MOVES_PER_RUN; move++) {
    const moments = [page.playhead().moment];
    const isAction = random.integerBelow(3) === 0;
    const preview = isAction ? null : currentHeadline(page.previewNextStep(), en).title;
    if (isAction) act(page, random);
    else page.stepOver(1);
    while (moments.at(-1)!.world.events < worldOf(page).events)
      moments.push(page.run().peek(page.branch().id, moments.at(-1)!));
    const text = textOf(page);
    const worlds = moments.map(({ world }) => world);
    const found = [
      ...(isAction ? [] : findOmissions(text, worlds)),
      ...findFalseOutlooks(text, page.playhead().moment),
      ...(preview === null || text.startsWith(preview) ? [] : [`Next was “${preview}”`]),
    ];
    failures.push(...found.map((one) => `Seed ${seed}, move ${move}. ${one}: ${text}`));
    texts.push(text);
  }
  return { failures, texts };
}

describe.each(['round', 'message'] as const)('A step of one %s', (stepSize) => {
  it('names every decision in a run with five servers', () => {
    expect(checkRun(2, stepSize).failures).toEqual([]);
  });

  it('names every decision, and is right about elections, in random runs', { tags: 'slow' }, () => {
    const runs = Array.from({ length: runCount(40, 300) }, (_, i) =>
      checkRun(SEED * 10_000 + i, stepSize),
    );
    expect(runs.flatMap(({ failures }) => failures).slice(0, 20)).toEqual([]);
    const all = runs.flatMap(({ texts }) => texts).join('\n');
    for (const claim of [/^Split vote/m, /cannot win term \d+\./, /for now/, /may still win/])
      expect(all).toMatch(claim);
  });
});
