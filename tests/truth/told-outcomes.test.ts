// @module-tag slow
/*
 * Plays random runs at the default speed, and compares the headline with the test's own account of each run.
 * `RUNS=60 SEED=2` plays more runs, and prints the share of the stories that were told.
 */
import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { foldsOf } from '../../src/app/store/playback/folds.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { findAllLeaders, findLeader, type World } from '../../src/core/simulation/world.js';
import { en } from '../../src/i18n/en/words.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import { FRAME_MS } from '../support/improvisations.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { SEED } from '../support/seed.js';
import { majorityOf } from './paper-rules.js';
import { RunAccount, type Candidacy, type Deletion, type RefusalReason } from './run-account.js';
import { createRandom } from './runs.js';

const RUNS = Number(process.env['RUNS'] ?? 20);
/** These runs have the rarest stories: refused candidates, and a forced timeout in a minority. */
const STAGED_SEEDS = [10_002, 10_007, 10_009];
const ACTIONS = 12;
/** Ten words at 300 words a minute. */
const READING_MS = 2000;
/** The user acts when no term, role or log has changed for this long, or else after the longest wait. */
const CALM_MS = 7000;
const LONGEST_WAIT_MS = 30_000;

type Key = HeadlinePhrase['text'];
const WINS: readonly Key[] = [
  'took-over',
  'elected-first',
  'elected-again',
  'was-elected',
  'is-leading',
  'another-leads',
  'leads-differing-logs',
];
const SPLITS: readonly Key[] = ['split', 'split-without'];
const REFUSALS: Partial<Record<Key, RefusalReason>> = {
  'lost-log-behind': 'log-behind',
  'lost-already-voted': 'already-voted',
  'lost-stale-term': 'stale-term',
};
const CANDIDATE_LACKS_MAJORITY: readonly Key[] = [
  'campaigns-in-vain',
  'lost-no-majority',
  'in-minority',
];
const ALL_LACK_MAJORITY: readonly Key[] = [
  'no-majority',
  'too-few-run',
  'majority-not-connected',
  'no-connected-majority',
];
const DELETIONS: readonly Key[] = [
  'deleted-entry',
  'deleted-entries',
  'deleted-various',
  'deleted-uncommitted-entry',
  'deleted-uncommitted-entries',
  'deleted-uncommitted-various',
  'deleted-to-catch-up',
  'deleted-several-to-catch-up',
];
const DELETION_REASONS: readonly Key[] = [
  'conflicted-with-leader',
  'deleted-to-catch-up',
  'deleted-several-to-catch-up',
];
const STILL_POSSIBLE: readonly Key[] = [
  'can-commit-write',
  'write-blocked',
  'write-pending',
  'write-unsure',
  'next-marks-it',
  'replicating',
  'older-write-committed',
  'waits-for-new-write',
  'entry-left-behind',
  'old-leader-has-write',
];
const OTHERS: readonly Key[] = ['lost-too-few-votes', 'older-write-lost'];

const SERVERS = String.raw`S\d(?:(?:, | and )S\d)*`;
const VALUE_PATTERNS: Readonly<Record<string, string>> = {
  command: String.raw`x = \d+(?: \(entry \d+\))?|entry \d+ from term \d+`,
  term: String.raw`\d+`,
  count: String.raw`\d+`,
  needed: String.raw`\d+`,
  nodes: String.raw`\d+`,
  who: '[^.]+',
  causes: '[^.]+',
};

/** A template as a pattern, with a named group for each placeholder. */
function patternOf(key: Key): RegExp {
  const source = en.facts.texts[key]
    .replaceAll('.', String.raw`\.`)
    .replaceAll(/\{\w+\|(.*?)\}/g, '(?:$1)')
    .replaceAll(/\{(\w+)\}/g, (whole, name: string, at: number, text: string) =>
      text.indexOf(whole) < at ? `\\k<${name}>` : `(?<${name}>${VALUE_PATTERNS[name] ?? SERVERS})`,
    );
  return new RegExp(source, 'gi');
}

const PATTERNS = [
  ...new Set([
    ...WINS,
    ...SPLITS,
    ...(Object.keys(REFUSALS) as Key[]),
    ...CANDIDATE_LACKS_MAJORITY,
    ...ALL_LACK_MAJORITY,
    ...DELETIONS,
    ...DELETION_REASONS,
    ...STILL_POSSIBLE,
    ...OTHERS,
  ]),
].map((key) => [key, patternOf(key)] as const);

interface Sentence {
  readonly key: Key;
  readonly values: Readonly<Record<string, string | undefined>>;
}

const sentencesIn = (text: string): readonly Sentence[] =>
  PATTERNS.flatMap(([key, pattern]) =>
    Array.from(text.matchAll(pattern), ({ groups = {} }) => ({ key, values: groups })),
  );

const serversIn = (list = ''): readonly string[] => list.match(/S\d/g) ?? [];
const writeIn = (text: string | null = '') => text?.match(/x = \d+/)?.[0];

interface Frame {
  /** The number of the latest event. */
  readonly event: number;
  readonly time: number;
  readonly text: string;
  readonly sentences: readonly Sentence[];
  readonly action?: SimulationCommand | undefined;
}

/** One or two quick clicks. It prefers those that make logs stale or conflicting, and those that bring such logs back. */
function chooseClicks(
  world: World,
  { pick }: ReturnType<typeof createRandom>,
  number: number,
): readonly SimulationCommand[] {
  const { servers, cuts } = world;
  const leader = findLeader(world)?.node;
  const leaders = findAllLeaders(world);
  const writes = leaders.map(
    ({ id }, i) => ({ do: 'request', to: id, command: `SET x = ${number}${i}` }) as const,
  );
  const followers = servers.filter(({ status, node }) => status === 'up' && !node.leadership);
  const follower = pick(followers);
  const rival = pick(followers.filter((other) => other !== follower));
  const down = pick(servers.filter(({ status }) => status === 'down'));
  const isStale = down && leader && down.node.log.length < leader.commitIndex;
  const others = servers.slice(1, servers.length >> 1).map(() => pick(servers).id);
  const group = [
    ...new Set([pick([leader?.id, leader?.id, undefined]) ?? pick(servers).id, ...others]),
  ];
  const doLogsDiffer = new Set(servers.map(({ node }) => node.log.last()?.term)).size > 1;
  const crashLeader = { do: 'kill', node: leader?.id ?? '' } as const;
  const restart = { do: 'restart', node: down?.id } as const;
  const choices: readonly (readonly [
    isPossible: unknown,
    weight: number,
    ...SimulationCommand[],
  ])[] = [
    [leader, 4, ...writes.slice(0, 1)],
    [leaders.length > 1, 10, ...writes],
    [leader, 1, crashLeader],
    [follower, 2, { do: 'kill', node: follower?.id }],
    [follower, 2, { do: 'time-out', node: follower?.id }],
    [
      follower && rival,
      1,
      { do: 'time-out', node: follower?.id },
      { do: 'time-out', node: rival?.id },
    ],
    [down, 2, restart],
    [isStale, 5, restart, { do: 'time-out', node: down?.id }],
    [isStale, 8, restart, crashLeader],
    [cuts.length > 0, doLogsDiffer ? 8 : 2, { do: 'heal-all' }],
    [cuts.length === 0, 3, { do: 'partition', groups: [group.toSorted()] }],
  ];
  return pick(
    choices.flatMap(([isPossible, weight, ...clicks]) =>
      isPossible ? Array.from({ length: weight }, () => clicks) : [],
    ),
  );
}

const outlineOf = ({ servers }: World): string =>
  servers
    .map(({ node }) => [node.currentTerm, !node.leadership, node.log.length, node.commitIndex])
    .join();

function play(seed: number) {
  const random = createRandom(seed);
  const page = createRaftarium(
    { seed, nodes: seed % 2 === 0 ? 3 : 5 },
    { ...returningVisitorPreferences, skipQuiet: true },
  );
  const account = new RunAccount(page.playhead().moment.world);
  const frames: Frame[] = [];
  page.play();
  for (let number = 0; number <= ACTIONS; number++) {
    const clicks = number === 0 ? [] : chooseClicks(account.world, random, number);
    for (const click of clicks) {
      page.dispatch(click);
      account.add(page.playhead().moment.world);
    }
    let action = clicks.at(-1);
    // A crash or a partition needs time for an election timeout.
    const calmMs = action?.do === 'request' ? CALM_MS : 2 * CALM_MS;
    for (let ms = 0, changedAt = 0; ms < Math.min(LONGEST_WAIT_MS, changedAt + calmMs);) {
      const { title, why = '' } = currentHeadline(page.store.getState(), en);
      const text = `${title}\n${why}`;
      const last = frames.at(-1);
      const sentences = last?.text === text ? last.sentences : sentencesIn(text);
      const { world } = account;
      frames.push({ event: world.events, time: world.time, text, sentences, action });
      action = undefined;
      page.tick(FRAME_MS, frames.length * FRAME_MS);
      ms += FRAME_MS;
      while (account.world.events < page.playhead().moment.world.events)
        account.add(advanceWorldOneEvent(account.world));
      if (account.world !== world && outlineOf(account.world) !== outlineOf(world)) changedAt = ms;
    }
  }
  return { seed, account, frames, folds: foldsOf(page.store.getState()) };
}

type PlayedRun = ReturnType<typeof play>;

const refusersOf = ({ refusals }: Candidacy, reason: RefusalReason, event = Infinity) =>
  new Set(refusals.filter((r) => r.reason === reason && r.event <= event).map((r) => r.voter));

/** Returns whether a sentence is true of a candidacy, or null if it is not about the end of an election. */
function isTrueOf(candidacy: Candidacy, { key, values }: Sentence, event: number): boolean | null {
  const { candidate, term, hasWon, end, lackedMajority } = candidacy;
  const subject = (WINS.includes(key) ? values['leader'] : values['candidate']) ?? values['node'];
  const isNamed = (subject ?? candidate) === candidate && Number(values['term'] ?? term) === term;
  const isWon = hasWon && end <= event;
  const reason = REFUSALS[key];
  if (WINS.includes(key)) return isNamed && isWon;
  if (reason !== undefined) {
    const refusers = refusersOf(candidacy, reason, event);
    return isNamed && !isWon && serversIn(values['voters']).every((id) => refusers.has(id));
  }
  if (SPLITS.includes(key) || key === 'lost-too-few-votes') return isNamed && !isWon;
  if (CANDIDATE_LACKS_MAJORITY.includes(key)) return isNamed && !isWon && lackedMajority;
  return null;
}

function namesDeletion({ server, entries }: Deletion, { key, values }: Sentence): boolean {
  const write = writeIn(values['command']);
  return (
    DELETIONS.includes(key) &&
    serversIn(values['servers']).includes(server) &&
    Number(values['count'] ?? entries.length) === entries.length &&
    (write === undefined || (entries.length === 1 && writeIn(entries[0]!.command) === write))
  );
}

function findFalseSentences({ seed, account, frames }: PlayedRun): readonly string[] {
  const lostWrites = new Set<string | undefined>();
  return frames.flatMap(({ event, time, text, sentences }, i) => {
    if (text === frames[i - 1]?.text) return [];
    for (const { key, values } of sentences) {
      const write = writeIn(values['command']);
      if (key === 'older-write-lost' && write !== undefined) lostWrites.add(write);
    }
    const begun = account.candidacies.filter(({ start }) => start.events <= event);
    // A sentence can outlast the start of the candidate's next election, but not that of the one after.
    const recent = begun.filter(
      ({ candidate, term }) =>
        begun.filter((c) => c.candidate === candidate && c.term > term).length < 2,
    );
    const isFalse = (sentence: Sentence): boolean => {
      const { key, values } = sentence;
      const write = writeIn(values['command']);
      if (STILL_POSSIBLE.includes(key)) return lostWrites.has(write);
      if (DELETIONS.includes(key))
        return serversIn(values['servers']).some(
          (id) =>
            !account.deletions.some(
              (d) => d.server === id && d.event <= event && namesDeletion(d, sentence),
            ),
        );
      // The same words explain why a leader's write is stuck.
      const named = values['candidate'] ?? values['node'];
      const latest = begun.findLast(({ candidate }) => candidate === named);
      if (['lost-no-majority', 'in-minority'].includes(key) && latest?.hasWon) return false;
      if (SPLITS.includes(key) && values['term'] !== undefined) {
        const rivals = begun.filter(({ term }) => term === Number(values['term']));
        if (key.startsWith('split') && rivals.length < 2) return true;
        if (rivals.some(({ hasWon, end }) => hasWon && end <= event)) return true;
      }
      return recent.length > 0 && recent.every((c) => isTrueOf(c, sentence, event) === false);
    };
    return sentences.filter(isFalse).map(({ key }) => `seed ${seed}, ${time} ms, ${key}: ${text}`);
  });
}

interface Story {
  readonly kind: string;
  readonly name: string;
  readonly start: number;
  /** The event by which the result was plain. */
  readonly end: number;
  readonly isFolded: boolean;
  readonly tells: (frame: Frame) => boolean;
  /** Checks that the last frame to tell it leaves out no server. Refusals may be added while it is read. */
  readonly isComplete?: (frame: Frame) => boolean;
}

/** The story of a term, whoever its candidates were. */
function electionStory({ account, frames, folds }: PlayedRun, rivals: readonly Candidacy[]): Story {
  const first = rivals[0]!;
  const winner = rivals.find(({ hasWon }) => hasWon);
  const says = (about: readonly Candidacy[], keys: readonly Key[]) => (frame: Frame) =>
    frame.sentences.some(
      (s) => keys.includes(s.key) && about.some((c) => isTrueOf(c, s, frame.event) ?? true),
    );
  const { length } = account.world.servers;
  const able = rivals.filter(({ lackedMajority }) => !lackedMajority);
  const story = {
    name: `term ${first.term} of ${rivals.map(({ candidate }) => candidate).join()}`,
    start: first.start.events,
    end: Math.max(...rivals.map(({ end }) => end)),
    isFolded: rivals.every(({ start: { time } }) =>
      folds.some(({ from, causeAt }) => from <= time && time < causeAt),
    ),
  };
  const how = first.isForced ? 'forced' : 'natural';
  if (winner)
    return { ...story, kind: `won, ${how}`, end: winner.end, tells: says([winner], WINS) };
  if (able.length === 0) {
    const tells = says(rivals, [...CANDIDATE_LACKS_MAJORITY, ...ALL_LACK_MAJORITY]);
    // A server's third term since a fault is a repetition, even while the page shows a write instead of a fold.
    const isRepetition = ({ candidate, start: { events } }: Candidacy) => {
      const fault = frames.findLast(
        ({ action, event }) => action && action.do !== 'request' && event <= events,
      );
      const earlier = account.termChanges.filter(
        ({ server, event }) =>
          server === candidate && event >= (fault?.event ?? 0) && event < events,
      );
      return earlier.length >= 2;
    };
    // An election that can succeed keeps the title, and so does its result.
    const { text = '' } = frames.find(({ event }) => event >= first.start.events) ?? {};
    const isBesideWin = /Who will lead|took over|was elected/.test(text);
    const isFolded = story.isFolded || rivals.every(isRepetition) || isBesideWin;
    return { ...story, kind: `no majority, ${how}`, isFolded, tells };
  }
  const refusalKeys = Object.keys(REFUSALS) as Key[];
  if (able.length > 1 || refusersOf(able[0]!, 'already-voted').size > 0)
    return { ...story, kind: 'split', tells: says(able, [...SPLITS, ...refusalKeys]) };
  const loser = able[0]!;
  const against = new Set([...loser.absent, ...loser.refusals.map(({ voter }) => voter)]);
  if (length - against.size >= majorityOf(length))
    return {
      ...story,
      kind: 'overtaken',
      tells: says(able, ['lost-too-few-votes', ...refusalKeys]),
    };
  const isComplete = ({ sentences, event }: Frame) =>
    sentences.some(({ key, values }) => {
      const reason = REFUSALS[key];
      return reason && serversIn(values['voters']).length === refusersOf(loser, reason, event).size;
    });
  const retry = account.candidacies.find(
    (c) => c.candidate === loser.candidate && c.term > loser.term,
  );
  const tells = (frame: Frame) =>
    frame.event < (retry?.start.events ?? Infinity) && says(able, refusalKeys)(frame);
  return { ...story, kind: `refused, ${how}`, tells, isComplete };
}

const deletionStory = ({ frames }: PlayedRun, deletion: Deletion): Story => ({
  kind: 'deletion',
  name: deletion.server,
  start: deletion.event,
  end: deletion.event,
  // A question about a write keeps the title until it is answered.
  isFolded: /Can S\d commit/.test(frames.find(({ event }) => event >= deletion.event)?.text ?? ''),
  tells: ({ sentences }) =>
    sentences.some((sentence) => namesDeletion(deletion, sentence)) &&
    sentences.some(({ key }) => DELETION_REASONS.includes(key)),
});

function judgeStories(run: PlayedRun) {
  const { seed, account, frames } = run;
  const frameOf = (event: number) => {
    const index = frames.findIndex((frame) => frame.event >= event);
    return index < 0 ? frames.length : index;
  };
  const terms = [...new Set(account.candidacies.map(({ term }) => term))];
  const stories = [
    ...terms.map((term) =>
      electionStory(
        run,
        account.candidacies.filter((c) => c.term === term),
      ),
    ),
    ...account.deletions.map((deletion) => deletionStory(run, deletion)),
  ];
  return stories.map(({ kind, name, start, end, isFolded, tells, isComplete = () => true }) => {
    const [from, to] = [frameOf(start), frameOf(end)];
    const telling = frames.slice(from, to + CALM_MS / FRAME_MS).filter(tells);
    const shownMs = telling.length * FRAME_MS;
    // An animation shows the event before the headline does.
    const readBy = to + (2 * READING_MS) / FRAME_MS;
    const isInterrupted =
      readBy >= frames.length || frames.slice(from + 1, readBy).some(({ action }) => action);
    const excuse = isInterrupted ? 'interrupted' : 'missed';
    const isTold = shownMs >= READING_MS && isComplete(telling.at(-1)!);
    const place = `seed ${seed}, ${frames[from]?.time} ms: ${kind}, ${name}, shown for ${shownMs} ms`;
    return { kind, place, verdict: isFolded ? 'folded' : isTold ? 'told' : excuse };
  });
}

describe('The headline of a random run with faults', () => {
  it('tells every election and deletion, with its reason and servers', { timeout: 0 }, () => {
    const seeds = Array.from({ length: RUNS }, (_, i) => SEED * 10_000 + i);
    const runs = Array.from(new Set([...STAGED_SEEDS, ...seeds]), play);
    const stories = runs.flatMap(judgeStories);
    const counts: Record<string, Record<string, number>> = {};
    for (const { kind, verdict } of stories)
      (counts[kind] ??= {})[verdict] = (counts[kind][verdict] ?? 0) + 1;
    if (process.env['RUNS']) console.table(counts);
    expect.soft(runs.flatMap(findFalseSentences)).toEqual([]);
    expect(stories.filter((s) => s.verdict === 'missed').map((s) => s.place)).toEqual([]);
    const kinds = ['won', 'refused', 'no majority'].flatMap((end) => [
      `${end}, natural`,
      `${end}, forced`,
    ]);
    expect([...kinds, 'split', 'deletion'].filter((kind) => !counts[kind]?.['told'])).toEqual([]);
    const sentences = runs.flatMap(({ frames }) => frames.flatMap((frame) => frame.sentences));
    expect(sentences.some(({ key }) => key === 'older-write-lost')).toBe(true);
  });
});
