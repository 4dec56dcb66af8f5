// @module-tag slow
import { beforeAll, expect, it } from 'vitest';
import type { Log, NodeId } from '../../src/core/raft/node.js';
import { PAPER_SAFETY_PROPERTIES } from '../../src/core/safety/check-safety.js';
import type { World } from '../../src/core/simulation/world.js';
import { verdictsOf, type VerdictPhrase } from '../../src/i18n/describe/verdicts.js';
import { enVerdicts } from '../../src/i18n/en/verdicts.js';
import { highlightOf } from '../../src/teaching/annotations/highlight.js';
import { annotateEvent } from '../../src/teaching/annotations/annotate-event.js';
import type { IndexedEntry } from '../../src/teaching/annotations/annotation-types.js';
import { ClaimChecker } from './claim-checker.js';
import { entryIn, isSameEntry, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import { EARLIER_LOG_RUNS } from './rare-runs.js';
import { knownRuns, scriptedWorlds } from './runs.js';
import { scenesOf, type Scene } from './scene.js';

const claim = createPhraseClaimer<VerdictPhrase>();

/** The server's log as the leader of a term. */
function logAsLeader({ history, is, titleNode }: Scene, term: number) {
  const { leadership, currentTerm, log } = is(titleNode);
  return leadership !== null && currentTerm === term ? log : history.logOf(titleNode, term);
}

/** If `term` is given, it is the term of the entry before. */
type StoredEntry = IndexedEntry & { readonly term?: number };

const isIn = (log: Log, { index, entry, term }: StoredEntry): boolean =>
  isSameEntry(entryIn(log, index), entry) &&
  (term === undefined || termIn(log, index - 1) === term);

const hasNow = ({ is, titleNode }: Scene, stored: StoredEntry): boolean =>
  isIn(is(titleNode).log, stored);

const hadEarlier = ({ history, titleNode }: Scene, stored: StoredEntry): boolean =>
  history.logsOf(titleNode).some((log) => isIn(log, stored));

/** A server applies an entry in the event in which it marks it as committed. */
const hasMarked = ({ history, is, titleNode }: Scene, { index, entry }: IndexedEntry) =>
  history
    .committedBy(titleNode)
    .some((one) => one.index === index && isSameEntry(one.entry, entry)) ||
  (index <= is(titleNode).commitIndex && isSameEntry(entryIn(is(titleNode).log, index), entry));

const hasComputed = (
  { history, processIs, titleNode }: Scene,
  { key, value }: { key: string; value: string | null },
) =>
  history.hasHad(titleNode, key, value) ||
  (processIs(titleNode).machine.get(key) ?? null) === value;

const checker = new ClaimChecker(
  [
    claim('won-term', (scene, { term }) => logAsLeader(scene, term) !== undefined),
    claim(
      'deleted-entry',
      ({ was, is, titleNode }, { index, entry }) =>
        isSameEntry(entryIn(was(titleNode).log, index), entry) &&
        !isSameEntry(entryIn(is(titleNode).log, index), entry),
    ),
    claim('still-leads', ({ was, is, titleNode }, { term }) =>
      [was(titleNode), is(titleNode)].every(
        (node) => node.leadership !== null && node.currentTerm === term,
      ),
    ),
    claim('has-entry', hasNow),
    claim('has-after', hasNow),
    claim('had-entry', hadEarlier),
    claim('had-after', (scene, values) => hadEarlier(scene, values) && !hasNow(scene, values)),
    claim('marked-committed', hasMarked),
    claim('won-without', (scene, { term, index, entry }) => {
      const log = logAsLeader(scene, term);
      return log !== undefined && !isSameEntry(entryIn(log, index), entry);
    }),
    claim('applied-entry', hasMarked),
    claim(
      'applied-other',
      ({ was, is, titleNode }, { index }) =>
        was(titleNode).lastApplied < index && index <= is(titleNode).lastApplied,
    ),
    claim('computed', hasComputed),
    claim('computed-nothing', hasComputed),
  ],
  enVerdicts,
);

/** No known bug makes a leader delete its own entries, so this run ends with a changed world. */
function* untilLeaderLosesEntry(worlds: Iterable<World>): Generator<World> {
  for (const world of worlds) {
    yield world;
    const leader = world.servers.find(({ node }) => node.leadership && node.log.length > 0);
    if (leader === undefined) continue;
    const changed = { ...leader, node: { ...leader.node, log: leader.node.log.truncate(0) } };
    const servers = world.servers.map((server) => (server === leader ? changed : server));
    yield { ...world, events: world.events + 1, servers };
    return;
  }
}

function* runs(): ReturnType<typeof knownRuns> {
  const known = [...knownRuns()];
  const { name, worlds } = known.find((run) => run.name === 'scenario replication')!;
  yield { name, worlds: untilLeaderLosesEntry(worlds) };
  yield* known.filter((run) => !run.name.startsWith('scenario'));
  for (const [title, origin] of Object.entries(EARLIER_LOG_RUNS))
    yield { name: title, worlds: scriptedWorlds(origin, 100) };
}

const drawn: { name: string; property: string; rows: readonly NodeId[] }[] = [];
const wronglyStruck: string[] = [];

beforeAll(() => {
  for (const { name, worlds } of runs()) {
    for (const scene of scenesOf(worlds)) {
      const { before, after, moment } = scene;
      const violation = moment?.safety.violations.findLast(({ event }) => event === after.events);
      const property = PAPER_SAFETY_PROPERTIES.find((one) => one === violation?.property);
      if (moment === null || property === undefined) continue;
      const event = annotateEvent(before, moment);
      for (const { node, index, following } of event?.annotations.filter(
        (annotation) => annotation.kind === 'strike',
      ) ?? []) {
        if (
          following.some((entry, i) =>
            isSameEntry(entry, entryIn(scene.is(node).log, index + 1 + i)),
          )
        )
          wronglyStruck.push(name);
      }
      const halves = (event ? verdictsOf(highlightOf(event, [], after)) : []).flatMap(
        ({ node, phrase, compared }) =>
          [phrase, compared ?? []]
            .flat()
            .map(({ text, values }) => ({ text, values: { ...(values as object), node } })),
      );
      for (const half of halves) checker.check([half], scene, name);
      drawn.push({ name, property, rows: halves.map(({ values }) => values.node) });
    }
  }
});

it('Each of the five properties is violated in some run', () => {
  expect(new Set(drawn.map(({ property }) => property))).toEqual(new Set(PAPER_SAFETY_PROPERTIES));
});

it('Every violation of the five properties shows two conflicting actions', () => {
  expect(drawn).not.toEqual([]);
  expect(drawn.filter(({ rows }) => rows.length !== 2)).toEqual([]);
});

it('Entries that a bug keeps after a conflict are not crossed out', () => {
  expect(wronglyStruck).toEqual([]);
});

it('Each action shown for a violation is true of the server in that row', () => {
  expect(checker.unmatched).toEqual([]);
  expect(checker.results.filter(({ failures }) => failures > 0)).toEqual([]);
});
