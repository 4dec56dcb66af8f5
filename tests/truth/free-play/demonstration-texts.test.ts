/* Checks the written set-up and cause of each bug's demonstration against what its servers do. */
import { describe, expect, it } from 'vitest';
import { outlineDemonstration } from '../../../src/app/features/panels/violations/demonstration-outline.js';
import { BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import { createWorld, findAllLeaders } from '../../../src/core/simulation/world.js';
import { demonstrationWords } from '../../../src/i18n/catalogs/demonstrations.js';
import { findMeasuredHarm } from '../../../src/teaching/bug-lab/demonstration-end.js';
import { runSetupOfRepro } from '../../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import { observe } from './observations.js';

const NEEDLESS =
  'S3 wins t1; S2 gets append_entries S3; S2 votes S2; no S3 crashes; no S2 misses; no S1 misses';
const STALE_READ =
  'S1 wins t1; S2 wins t2; S2 commits x = 1; S1 is asked GET x; no S1 holds x = 1; no S1 steps down';

/**
 * What the texts of each demonstration claim, as the beginnings of lines from `observe`. These must occur in this
 * order before the end. A line after "no" must never occur, and one after "later" must occur soon after the end.
 * "pause" says that the line before it is the wrong step.
 */
const CLAIMS: Readonly<Record<BugName, string>> = {
  'one-timer': NEEDLESS,
  'log-from-zero':
    'S1 wins; S1 stores x = 1; S2 stores x = 1; pause; S3 stores x = 1; S1 hears yes S2; no S1 counts',
  'reply-term-ignored':
    'S1 wins t1; S2 wins t2; S3 gets append_entries S1; S1 hears no S3; S1 stores x = 1; no S1 steps down; no S1 commits',
  'reply-success-ignored':
    'S1 wins; S1 hears no S2; S1 counts S2; S1 commits y = 2; S1 hears no S3; S1 crashes; S2 wins; no S2 stores; no S3 stores',
  'no-bounds-check': 'S1 wins; S3 gets append_entries S1; S3 panics; no S3 stores',
  'votes-for-anyone': 'S3 votes S1 t1; S3 votes S2 t1; S1 wins t1; S2 wins t1',
  'vote-forgotten':
    'S3 votes S1 t1; S3 crashes; S3 votes nobody; S3 restarts; S3 votes S2 t1; S2 wins t1',
  'term-forgotten':
    'S3 votes S1 t1; S3 crashes; S3 enters t0; S3 restarts; S3 votes S2 t1; S2 wins t1',
  'half-is-majority':
    'S3 votes S1; S4 votes S2; S1 wins; pause; S2 wins; no S3 votes S2; no S4 votes S1; no S2 votes S1; no S1 votes S2',
  'no-up-to-date-check': 'S1 commits x = 1; S3 votes S3; S1 votes S3; S3 wins; no S3 stores',
  'longer-log-wins':
    'S1 stores x = 2 t1; S2 commits y = 3 t2; S1 votes S1; S2 votes S1; pause; S1 wins; no S1 stores y = 3',
  'later-term-wins':
    'S3 stores x = 1 t1; S1 commits y = 2 t1; S3 votes S3; S1 votes S3; pause; S3 wins; no S3 stores y = 2',
  'late-votes-counted':
    'S3 votes S1 t1; S1 votes S1 t2; S3 votes S2 t2; S1 hears yes S3 request_vote t1; S1 wins t2',
  'votes-counted-twice':
    'S2 votes S2; S1 hears yes S3; S1 hears yes S3; S1 wins; no S4 votes S1; no S5 votes S1; no S2 votes S1',
  'vote-freed-on-yielding':
    'S2 votes S2 t1; S3 votes S3 t1; S1 wins t1; S2 votes nobody; pause; S2 votes S3 t1; no S4 votes S3; no S5 votes S3; no S1 steps down',
  'candidate-keeps-term': 'S1 votes S1 t0; S1 wins t0; S2 votes S2 t0; S3 votes S2; S2 wins t0',
  'timeouts-not-random':
    'S1 votes S1 t1; pause; S5 votes S5 t1; S1 votes S1 t2; S5 votes S5 t2; S1 votes S1 t3; S5 votes S5 t3; S5 hears no S1 request_vote t3; no S1 votes S1 t4',
  'heartbeats-do-not-count': NEEDLESS.replace('; S2 votes', '; pause; S2 votes'),
  'old-terms-restart-timer':
    'S1 wins t1; S2 wins t2; S2 crashes; S3 gets append_entries S1 t1; S3 resets timer; pause; S1 misses S3; S1 stores x = 1; no S1 commits; no S3 votes S3',
  'refusals-restart-timer':
    'S2 stores x = 1; S1 crashes; S3 votes S3 t2; S2 resets timer; pause; S3 votes S3 t3; S2 resets timer; no S3 stores; no S2 votes S2',
  'log-forgotten':
    'S2 stores x = 1; S1 commits x = 1; S1 crashes; S1 loses x = 1; S2 crashes; S2 loses x = 1; S2 votes S3; no S3 stores',
  'log-cut-on-stepping-down':
    'S1 commits x = 1; S2 wins; S3 votes S3; S2 steps down; S2 loses x = 1; S2 votes S3; no S2 commits; no S3 stores',
  'heartbeats-unchecked':
    'S1 stores x = 1; S1 misses S2; S2 commits y = 2; S1 gets append_entries; S1 holds x = 1; no S1 stores y = 2',
  'always-truncates':
    'S1 stores x = 1; S2 stores y = 2; S1 commits y = 2; S2 loses y = 2; S1 crashes; S2 wins',
  'tail-kept':
    'S1 wins; S2 stores x = 1; S2 stores x = 2; S3 wins; S2 loses x = 1; S2 stores y = 3; no S2 loses x = 2',
  'appends-blindly':
    'S2 stores x = 1; S1 misses S2; S1 stores y = 2 t1; S2 stores x = 1 t1; S2 stores y = 2',
  'commits-old-terms':
    'S1 stores x = 1 t1; S1 wins t3; S3 stores x = 1 t1; S1 commits x = 1 t1; S2 stores x = 2 t2; S2 wins t4',
  'commits-own-tail':
    'S3 stores x = 1; S1 commits x = 2; S3 gets append_entries; S3 commits x = 1; no S3 stores x = 2',
  'commits-blindly': 'S1 commits x = 2; S3 gets append_entries; S3 panics; no S3 stores',
  'late-acks-counted':
    'S1 wins t2; S1 loses x = 1; S1 wins t4; S4 stores z = 4; S1 hears yes S2 append_entries t2; S1 counts S2 at 2; S1 commits z = 4; S1 crashes; S3 wins; no S2 stores z; no S3 stores z; no S5 stores z',
  'match-is-last-index':
    'S1 stores x = 1; S1 counts S2 at 1; S2 stores x = 1; S1 stores y = 2; S1 hears yes S2; S1 commits y = 2; S1 crashes; S2 wins; no S2 stores y; no S3 stores y',
  'match-not-reset':
    'S1 counts S2 at 2; S1 steps down; S1 wins t4; S1 counts S2 at 2; S4 stores z = 4; S1 commits z = 4; S1 crashes; S3 wins; no S2 stores z; no S3 stores z; no S5 stores z',
  'no-op-of-old-term': 'S1 stores x = 1 t1; S2 wins t2; S2 stores no-op t1; no S2 stores x',
  'no-op-not-understood': 'S1 wins; S2 stores no-op; S1 panics',
  'hint-is-own-end':
    'S3 crashes; S1 wins; S1 hears no S2; S1 stores y = 1; S1 hears no S2; no S1 commits; no S1 counts S2; no S2 loses',
  'late-hint-believed': 'S1 counts S2 at 5; S1 hears no S2; S2 gets append_entries S1',
  'pre-vote-is-vote':
    'S1 votes S1 t1; S1 hears yes S3 pre_vote; S1 wins t1; S3 votes S2 t1; no S3 votes S1',
  'pre-vote-term-ignored':
    'S2 enters t5; S3 crashes; S1 hears no S2 pre_vote; S2 hears no S1 pre_vote; S1 hears no S2 pre_vote; no S1 enters t5',
  'pre-vote-restarts-timer':
    'S2 gets pre_vote S1; S2 resets timer; pause; S3 gets pre_vote S1; S3 resets timer; no S1 hears; no S1 gets',
  'sticky-without-check':
    'S1 wins; pause; S1 misses S2; S3 votes S3; S3 hears no S2; S1 stores x = 1; no S1 steps down; no S1 commits',
  'sticky-adopts-term':
    'S1 wins; S3 misses S1; S2 gets request_vote S3; S2 enters t2; pause; S1 hears no S2; S1 steps down',
  'leader-counts-late-answers':
    'S1 wins; S1 hears yes; S2 wins; S1 hears yes S2; S2 commits x = 1; S1 is asked GET x; no S1 steps down',
  'transfer-to-laggard':
    'S1 commits x = 1; S3 gets timeout_now S1; S3 votes S3; S1 steps down; no S3 stores; no S3 wins',
  'commands-during-transfer':
    'S1 stores x = 1; S2 gets timeout_now S1; S1 steps down; S2 hears no; no S2 stores; no S2 wins',
  'transfer-never-ends':
    'S1 wins; S2 crashes; S1 hears yes S3; S1 is asked x = 1; no S1 stores; no S1 steps down',
  'reads-unconfirmed': STALE_READ,
  'reads-before-first-commit':
    'S1 commits x = 1; S2 wins; S2 stores no-op t2; S2 is asked GET x; S2 hears no S3; no S2 commits no-op t2; no S2 holds x = 1',
  'lease-trusts-clock': STALE_READ,
  'lease-outlives-transfer':
    'S2 gets timeout_now S1; S2 wins t2; S2 commits x = 1; S1 is asked GET x; no S1 steps down',
  'lease-forgotten':
    'S3 misses S1; S1 hears yes S2; S2 crashes; S2 restarts; S2 votes S3; S3 commits x = 1; S1 is asked GET x; no S1 steps down',
  'old-snapshot-installed':
    'S2 gets install_snapshot S1; S1 commits x = 2; S2 gets install_snapshot S1; S2 loses x = 2; S2 votes S3; no S3 stores x = 2',
  'restart-from-nothing':
    'S2 holds x = 1; S2 has snapshot 1; S2 crashes; S2 holds x = undefined; S2 restarts',
  'snapshot-of-now':
    'S2 holds x = 1; S2 holds x = 2; S2 has snapshot 1; S2 crashes; S2 restarts; S2 holds x = 2; later S2 holds x = 3',
  'sessions-of-the-leader':
    'S1 is asked ADD x 1; S2 holds x = 1; pause; S2 wins; S2 is asked ADD x 1; S2 holds x = 2',
  'sessions-not-in-snapshot':
    'S1 is asked ADD x 1; S1 holds x = 1; S2 has snapshot; S2 restarts; S1 is asked ADD x 1; S2 holds x = 2; no S1 holds x = 2',
  'learner-counted':
    'S3 crashes; S4 crashes; S1 stores MEMBERS S1 S2 S3 LEARNERS S4; S1 counts S2 at 1; no S1 commits',
  'learner-refuses-vote':
    'S2 stores MEMBERS S1 S2 S3; S1 crashes; S2 hears no S3 request_vote; no S3 stores MEMBERS S1 S2 S3; no S2 wins',
  'learner-stands':
    'S4 stores MEMBERS S1 S2 S3 LEARNERS S4; S4 misses S1; S4 votes S4; S1 steps down',
  'no-joint':
    'S3 votes S2 t2; S2 wins t2; S1 stores MEMBERS S1 S4 S5; S5 votes S4 t2; S4 wins t2; no S2 stores MEMBERS',
  'one-majority':
    'S1 counts S5 at 2; S1 commits MEMBERS S1 S2 S3 + S1 S4 S5; pause; S1 counts S4 at 3; S1 commits MEMBERS S1 S4 S5; S3 votes S2; S2 wins; no S2 stores MEMBERS; no S3 stores MEMBERS',
  'removed-leader-counts-itself':
    'S1 counts S2 at 2; S1 commits MEMBERS S1 S2 S3 + S2 S3 S4; pause; S1 counts S3 at 2; S1 counts S4 at 2; S4 stores MEMBERS S2 S3 S4; S1 commits MEMBERS S2 S3 S4; S2 wins; no S2 stores MEMBERS S2; no S3 stores MEMBERS S2',
  'single-without-no-op':
    'S1 stores MEMBERS S1 S3 S4; S2 wins; S2 stores MEMBERS S2 S3 S4; pause; S2 commits no-op t2; S2 counts S3 at 3; S2 commits MEMBERS; S4 votes S1 t3; S1 wins t3',
  'changes-overlap':
    'S1 stores MEMBERS S1 S2 S3 S4 t1; S1 stores MEMBERS S1 S2 S3 S4 S5; pause; S1 commits MEMBERS S1 S2 S3 S4 t1; S3 votes S2; S2 wins; no S2 stores MEMBERS',
};

/** Returns the servers, the commands and the terms that a text names. */
const namesIn = (text: string): readonly string[] =>
  [
    ...new Set(text.replaceAll(/(?:term|任期) (\d)/g, ' t$1').match(/S\d|[xyz] = \d|\bt\d/g)),
  ].toSorted();

function findUntrueClaims(bug: BugName): readonly string[] {
  const [origin, harm] = [runSetupOfRepro(bug, BUG_REPROS[bug]), findMeasuredHarm(bug)];
  const { stops } = outlineDemonstration(origin, bug, ({ world }) => world.events === harm?.event)!;
  const worlds = [createWorld(origin)];
  while (worlds.length <= stops.at(-1)!.events!) worlds.push(advanceWorldOneEvent(worlds.at(-1)!));
  const events = observe(worlds);
  const afterwards = [worlds.at(-1)!];
  while (afterwards.length < 30) afterwards.push(advanceWorldOneEvent(afterwards.at(-1)!));
  const find = (claim: string, from: number): number =>
    events.findIndex((lines, i) => i >= from && lines.some((line) => line.startsWith(claim)));
  let [position, previous] = [0, ''];
  return CLAIMS[bug].split('; ').filter((claim) => {
    if (claim === 'pause') return position !== stops[1]!.events;
    if (claim.startsWith('later '))
      return !observe(afterwards).slice(1).flat().includes(claim.slice('later '.length));
    if (claim.startsWith('no ')) return find(claim.slice('no '.length), 0) >= 0;
    const found = find(claim, claim === previous ? position + 1 : position);
    [position, previous] = [Math.max(position, found), claim];
    return found < 0;
  });
}

describe('The texts of a bug’s demonstration', () => {
  const bugs = Object.keys(BUG_EDITS) as BugName[];

  it('tell what happens when a vote is not on disk', () => {
    expect(findUntrueClaims('vote-forgotten')).toEqual([]);
  });

  it('tell what happens, for every bug', { tags: 'slow' }, () => {
    expect(bugs.flatMap((bug) => findUntrueClaims(bug).map((one) => `${bug}: ${one}`))).toEqual([]);
  });

  it('are right that equal timeouts go on splitting the vote', () => {
    let world = createWorld(
      runSetupOfRepro('timeouts-not-random', BUG_REPROS['timeouts-not-random']),
    );
    while (world.time < 3000) {
      world = advanceWorldOneEvent(world);
      expect(findAllLeaders(world)).toEqual([]);
    }
  });

  it('name only servers, commands and terms about which a claim is checked', () => {
    const unchecked = bugs.flatMap((bug) =>
      namesIn(Object.values(demonstrationWords.en.bugs[bug]).join(' '))
        .filter((name) => !CLAIMS[bug].includes(name))
        .map((name) => `${bug}: ${name}`),
    );
    expect(unchecked).toEqual([]);
  });

  it('name the same things in both languages', () => {
    const [en, zh] = [demonstrationWords.en, demonstrationWords.zh].map((words) =>
      bugs.map(
        (bug) =>
          `${bug}: ${Object.entries(words.bugs[bug])
            .map(([key, text]) => `${key} ${namesIn(text).join()}`)
            .join(' / ')}`,
      ),
    );
    expect(zh).toEqual(en);
  });
});

const setUpOf = (bug: BugName) =>
  outlineDemonstration({ ...runSetupOfRepro(null, BUG_REPROS[bug]), edits: BUG_EDITS[bug] }, null)
    ?.stops[1]?.watch;

it('A counterexample of an edited rule counts what happens before its first stop', () => {
  expect(setUpOf('log-forgotten')).toMatchObject({
    en: 'The set-up has 1 election, 1 client request, 1 crash and broken links.',
  });
  // The second election of this run comes after its wrong step.
  expect(setUpOf('candidate-keeps-term')).toMatchObject({
    en: 'The set-up has 1 election and broken links.',
  });
  expect(setUpOf('no-bounds-check')).toMatchObject({ en: 'The set-up has 1 election.' });
});
