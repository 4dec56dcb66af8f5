/* Parses the English headline of a comparison, and checks each sentence against the trials, played again. */
import { sum } from 'd3-array';
import { labelsOf } from '../../src/app/features/course/comparison/describe-rows.js';
import type { Headline } from '../../src/i18n/phrases.js';
import { COMPARISON_SIDES, type ComparisonSide } from '../../src/teaching/comparison/run-pair.js';
import {
  commandsIn,
  nameOf,
  refusalIn,
  roleIn,
  serversInOtherRole,
  type ReplayedPair,
} from './compared-runs-actions.js';
import { losersOf } from './compared-runs-claims.js';
import type { Account } from './compared-runs-replay.js';
import {
  checkSentence,
  count,
  createSentenceReport,
  sentencesOf,
  type Claims,
  type SentenceReport,
} from './compared-runs-sentences.js';
import type { ReplayedTrials } from './trial-replay.js';

/** A figure of one run. It is null if the run does not have it. */
type Figure = (run: Account) => number | null;

const FIGURES: Readonly<Record<string, Figure>> = {
  'servers that lose data': (run) => losersOf(run, 'data').length,
  'time without a working leader': (run) => run.leaderlessMs,
  'failed requests': (run) => run.refused + run.unanswered,
  elections: (run) => run.elections,
  'leaders left without a majority': (run) => run.cutOff.length,
  'lost unconfirmed writes': (run) => run.unconfirmed,
  'time of the slowest answer': (run) => run.slowestMs,
  'time of the slowest log repair': (run) => run.slowestRepairMs,
};

const BREACHES: Readonly<Record<string, Figure>> = {
  'safety was violated': (run) => Math.min(1, run.violated.length),
  'a confirmed write was lost': (run) => run.confirmed,
};

/** A stated effect must be significant at this level. */
const SIGNIFICANT = 0.01;
/** The headline must not put a difference down to luck if it is significant at this level. */
const BEYOND_DOUBT = 0.001;
/** A difference is too large to overlook if one setup's total is this many times the other's. */
const LARGE_RATIO = 1.25;
/** At least this many trials are played, and a verdict needs half as many that remain. */
export const TRIAL_COUNT = 50;
/** Two runs with fewer events than this are not too long to repeat. */
const SHORT_PAIR_EVENTS = 5000;

/** Returns the exact probability that fair coin tosses are split at least this unevenly, in either direction. */
export function chanceOfSplit(heads: number, tails: number): number {
  const tosses = heads + tails;
  let [chance, exactly] = [0, 0.5 ** tosses];
  for (let k = 0; k <= Math.min(heads, tails); k++) {
    chance += exactly;
    exactly *= (tosses - k) / (k + 1);
  }
  return Math.min(1, 2 * chance);
}

/** A headline's trials and shown pair, and what its earlier sentences have said. */
interface Reading extends ReplayedTrials {
  readonly shown: ReplayedPair;
  /** The effects that the title states. The direction is 1 for a rise, and -1 for a fall. */
  readonly effects: { readonly figure: Figure; readonly direction: number }[];
  /** The figures of the breaches whose counts were given. */
  readonly counted: Set<Figure>;
  /** The figure that was named last, to which "the median" and "that" refer. */
  topic?: Figure | undefined;
  isSaidToBeLuck?: true;
}

const signIn = (figure: Figure, pair: ReplayedPair): number =>
  Math.sign((figure(pair.with.account) ?? NaN) - (figure(pair.without.account) ?? NaN));

/** Sums up a figure over the trials that have it with both setups. */
function tally(figure: Figure, { kept }: ReplayedTrials) {
  const trials = kept.filter((pair) => !Number.isNaN(signIn(figure, pair)));
  const moved = (direction: number) =>
    trials.filter((pair) => signIn(figure, pair) === direction).length;
  const values = (side: ComparisonSide) => trials.map((pair) => figure(pair[side].account)!);
  return { size: trials.length, moved, values, chance: chanceOfSplit(moved(1), moved(-1)) };
}

const directionOf = (word: string): number => (/longer|higher|more/.test(word) ? 1 : -1);

/** Looks up a figure or a breach by its name, and makes it the topic. */
function takeUp(reading: Reading, name: string): Figure {
  reading.topic = FIGURES[name.replace(/^number of /, '')] ?? BREACHES[name.toLowerCase()];
  if (reading.topic === undefined) throw new Error(`unknown figure: ${name}`);
  return reading.topic;
}

/** Checks "50 trials (3 left out)". If only some trials have a figure, the text counts only those. */
function countsTrials(
  { kept, leftOut }: Reading,
  size: number,
  stated: string,
  omitted = '0',
): boolean {
  return count(stated) === size && count(omitted) === (size === kept.length ? leftOut.length : 0);
}

const isMedian = (value: number, values: readonly number[]): boolean =>
  2 * values.filter((one) => one <= value).length >= values.length &&
  2 * values.filter((one) => one >= value).length >= values.length;

/** Without a name, the medians are those of the figure that was named last. */
function hasMedians(
  reading: Reading,
  name: string | undefined,
  after: string,
  before = after,
): boolean {
  const { values } = tally(name === undefined ? reading.topic! : takeUp(reading, name), reading);
  return isMedian(count(after), values('with')) && isMedian(count(before), values('without'));
}

const hasMediansIn = (
  reading: Reading,
  trials: string,
  omitted: string,
  name: string | undefined,
  after: string,
  before = after,
): boolean =>
  hasMedians(reading, name, after, before) &&
  countsTrials(reading, tally(reading.topic!, reading).size, trials, omitted);

function hasEffect(reading: Reading, name: string, often: string, comparative: string): boolean {
  const [figure, direction] = [takeUp(reading, name), directionOf(comparative)];
  const { size, moved, chance } = tally(figure, reading);
  const isContrast = reading.effects.every((other) => other.direction !== direction);
  reading.effects.push({ figure, direction });
  return (
    isContrast &&
    2 * size >= TRIAL_COUNT &&
    chance < SIGNIFICANT &&
    moved(direction) > moved(-direction) &&
    2 * moved(direction) > size === (often === 'usually')
  );
}

function differsBeyondDoubt(figure: Figure, reading: Reading): boolean {
  const { size, moved, values, chance } = tally(figure, reading);
  const [after, before] = [sum(values('with')), sum(values('without'))];
  const isLarge =
    moved(1) > moved(-1) ? after > LARGE_RATIO * before : before > LARGE_RATIO * after;
  return 2 * size >= TRIAL_COUNT && chance < BEYOND_DOUBT && isLarge;
}

const trialsWith = (breach: Figure, { kept }: ReplayedTrials, side: ComparisonSide): number =>
  kept.filter((pair) => breach(pair[side].account)! > 0).length;

function hasBreaches(reading: Reading, name: string, after: string, before = after): boolean {
  const breach = takeUp(reading, name);
  reading.counted.add(breach);
  return (
    trialsWith(breach, reading, 'with') === count(after) &&
    trialsWith(breach, reading, 'without') === count(before)
  );
}

const isShownIn =
  (side: ComparisonSide) =>
  (reading: Reading, name: string): boolean =>
    takeUp(reading, name)(reading.shown[side].account)! > 0;

const TRIALS = '# trials?(?: \\(# left out\\))?';
const BREACH = `(${Object.keys(BREACHES).join('|')})`;
const COMPARATIVE = '(longer|shorter|higher|lower)';
const AMOUNT = '#(?: ms)?';

/** In a title, the labels of the two rows are replaced by "Original" and "Changed". */
const TITLES: Claims<Reading> = {
  'Changed, there is no clear difference': (reading) =>
    2 * reading.kept.length >= TRIAL_COUNT &&
    !Object.values(FIGURES).some((figure) => differsBeyondDoubt(figure, reading)),
  ...Object.fromEntries(
    ['usually', 'sometimes'].flatMap((often): [string, Claims<Reading>[string]][] => [
      [
        `Changed, the (time .+) is ${often} (longer|shorter)`,
        (reading, name, word) => hasEffect(reading, name, often, word),
      ],
      [
        `Changed, there are ${often} (more|fewer) (.+)`,
        (reading, word, name) => hasEffect(reading, name, often, word),
      ],
    ]),
  ),
  [`Changed, ${BREACH} in # of ${TRIALS}`]: (reading, name, n, trials, omitted) => {
    const breach = takeUp(reading, name);
    const { moved, chance } = tally(breach, reading);
    // The two counts state an effect only if they differ clearly.
    if (chance < BEYOND_DOUBT)
      reading.effects.push({ figure: breach, direction: Math.sign(moved(1) - moved(-1)) });
    return (
      trialsWith(breach, reading, 'with') === count(n) &&
      countsTrials(reading, reading.kept.length, trials, omitted)
    );
  },
  [`Original: ${BREACH}`]: isShownIn('without'),
  [`Changed: ${BREACH}`]: isShownIn('with'),
  'Changed: one example, but no verdict': ({ kept }) => 2 * kept.length < TRIAL_COUNT,
};

const hadRole = ({ shown }: Reading, id: string, role: string, name: string): boolean =>
  shown.with.actions.some(
    (action) =>
      nameOf(action.command) === name &&
      serversInOtherRole(action).includes(id) &&
      roleIn(action.before!, id) === role,
  );

const wasImpossible = ({ shown }: Reading, name: string): boolean =>
  shown.with.actions.some(
    ({ command, after }, n) =>
      nameOf(command) === name &&
      refusalIn(after) !== undefined &&
      refusalIn(shown.without.actions[n]!.after) === undefined,
  );

const showsOpposite = ({ effects, shown }: Reading): boolean =>
  effects.some(({ figure, direction }) => signIn(figure, shown) === -direction);

function isLuck(reading: Reading): boolean {
  reading.isSaidToBeLuck = true;
  if (reading.effects.length > 0) return showsOpposite(reading);
  const { moved, chance } = tally(reading.topic!, reading);
  return (
    chance < SIGNIFICANT &&
    signIn(reading.topic!, reading.shown) === Math.sign(moved(-1) - moved(1))
  );
}

function isMostFrequent({ leftOut }: Reading, obstacle: string): boolean {
  const groups = Map.groupBy(leftOut, (trial) => trial.obstacle);
  return [...groups.values()].every(({ length }) => length <= (groups.get(obstacle)?.length ?? 0));
}

const couldRepeat = ({ kept, leftOut }: Reading, n: string, all: string): boolean =>
  count(n) === kept.length && count(all) === kept.length + leftOut.length;

const REASONS: Claims<Reading> = {
  [`In ${TRIALS}, the median was ${AMOUNT}, instead of ${AMOUNT}`]: (
    reading,
    trials,
    omitted,
    after,
    before,
  ) =>
    reading.effects.length === 1 &&
    hasMediansIn(reading, trials, omitted, undefined, after, before),
  [`In ${TRIALS}, the median (.+) was ${AMOUNT}, instead of ${AMOUNT}`]: hasMediansIn,
  [`In ${TRIALS}, the median (.+) was ${AMOUNT} with both setups`]: hasMediansIn,
  [`The median (.+) was ${AMOUNT}(?:, instead of ${AMOUNT}| with both setups)`]: hasMedians,
  [`The (?:time|number) was ${COMPARATIVE} in # of them`]: (reading, word, n) =>
    tally(reading.topic!, reading).moved(directionOf(word)) === count(n),
  [`The (?:time|number) was ${COMPARATIVE} in all of them`]: (reading, word) => {
    const { size, moved } = tally(reading.topic!, reading);
    return moved(directionOf(word)) === size;
  },
  [`The (.+) was ${COMPARATIVE} in # of ${TRIALS}, and ${COMPARATIVE} in #`]: (
    reading,
    name,
    word,
    often,
    trials,
    omitted,
    other,
    seldom,
  ) => {
    const { size, moved } = tally(takeUp(reading, name), reading);
    return (
      moved(directionOf(word)) === count(often) &&
      moved(directionOf(other)) === count(seldom) &&
      word !== other &&
      countsTrials(reading, size, trials, omitted)
    );
  },
  [`In ${TRIALS}, both setups had the same figures for leaders, requests and lost data`]: (
    reading,
    trials,
    omitted,
  ) =>
    countsTrials(reading, reading.kept.length, trials, omitted) &&
    Object.values({ ...FIGURES, ...BREACHES }).every((figure) =>
      reading.kept.every((pair) => figure(pair.with.account) === figure(pair.without.account)),
    ),
  'Luck can explain the difference below': (reading) =>
    (reading.topic === undefined ? Object.values(FIGURES) : [reading.topic]).some(
      (figure) =>
        Math.abs(signIn(figure, reading.shown)) === 1 &&
        tally(figure, reading).chance > BEYOND_DOUBT,
    ),
  'The two runs below show the opposite by luck': isLuck,
  'The two runs below show the opposite by luck: @ was (.+) at “(.+)”': (reading, id, role, name) =>
    isLuck(reading) && hadRole(reading, id, role, name),
  'The two runs below show the opposite by luck: “(.+)” was not possible': (reading, name) =>
    isLuck(reading) && wasImpossible(reading, name),
  [`By luck, the (.+) is ${COMPARATIVE} in the second run below(?:: @ was (.+) at “(.+)”|: “(.+)” was not possible)?`]:
    (reading, name, word, id?: string, role?: string, action?: string, impossible?: string) => {
      const [figure, direction] = [takeUp(reading, name), directionOf(word)];
      reading.isSaidToBeLuck = true;
      return (
        signIn(figure, reading.shown) === direction &&
        reading.effects.some(
          (effect) => effect.figure === figure && effect.direction === -direction,
        ) &&
        (id === undefined || hadRole(reading, id, role!, action!)) &&
        (impossible === undefined || wasImpossible(reading, impossible))
      );
    },
  'In the second run below, @ was (.+) at “(.+)”': hadRole,
  'In the second run below, “(.+)” was not possible': wasImpossible,

  'With the original setup, that happened in # of them': (reading, n) => {
    reading.counted.add(reading.topic!);
    return trialsWith(reading.topic!, reading, 'without') === count(n);
  },
  [`${BREACH} in #, instead of #`]: hasBreaches,
  [`${BREACH} in #, as with the original setup`]: hasBreaches,
  'That is rare: it happened in none of # trials with other seeds': (reading, n) =>
    count(n) === reading.kept.length &&
    COMPARISON_SIDES.every((side) => trialsWith(reading.topic!, reading, side) === 0),

  'This run is too long to repeat with # other seeds, so any difference may be luck': (
    { own, kept },
    n,
  ) =>
    count(n) === TRIAL_COUNT &&
    kept.length === 0 &&
    own.without.worlds.length + own.with.worlds.length > SHORT_PAIR_EVENTS,
  'A message was chosen by hand, and other seeds do not have it': ({ own }) =>
    commandsIn(own.without).some(({ command }) => 'exchange' in command),
  'Any difference may therefore be luck': ({ kept }) => kept.length === 0,
  '# of # trials could repeat the actions': couldRepeat,
  'Only # of # trials could repeat the actions': couldRepeat,
  'Most often, the leader that they need was not elected': (reading) =>
    isMostFrequent(reading, 'no-leader'),
  'Most often, “(.+)” was not possible, or hit another role': isMostFrequent,
};

/** Every kind of sentence that the check knows. */
export const HEADLINE_KINDS: readonly string[] = [TITLES, REASONS].flatMap(Object.keys);

/** Checks the headline above one pair of runs, which is the user's own or that of a chosen trial. */
export function checkHeadline(
  { title, why }: Headline,
  trials: ReplayedTrials,
  shown: ReplayedPair,
): SentenceReport {
  const report = createSentenceReport();
  const reading: Reading = { ...trials, shown, effects: [], counted: new Set() };
  const place = `headline of seed ${shown.without.worlds[0]!.seed}`;
  const labels = labelsOf(shown.comparison, 'en');
  const general = title.replace(labels.with, 'Changed').replace(labels.without, 'Original');
  for (const clause of general.split(/, but (?=the)/))
    checkSentence(report, TITLES, reading, clause.replace(/^the/, 'Changed, the'), place);
  for (const sentence of sentencesOf(why)) checkSentence(report, REASONS, reading, sentence, place);

  const omit = (what: string) =>
    report.problems.push(`${place}: omits ${what}: "${title}. ${why}"`);
  for (const [name, breach] of Object.entries(BREACHES)) {
    const occurs = COMPARISON_SIDES.some((side) => trialsWith(breach, trials, side) > 0);
    if (occurs && !reading.counted.has(breach)) omit(`how often ${name}`);
  }
  const isUnsafe = Object.values(BREACHES).some((breach) =>
    COMPARISON_SIDES.some((side) => breach(shown[side].account)! > 0),
  );
  if (isUnsafe && !new RegExp(BREACH).test(title)) omit('the breach in the shown runs');
  if (showsOpposite(reading) && !reading.isSaidToBeLuck) omit('that the shown runs are luck');
  return report;
}

/** Lists the numbers in a headline after its label, in ascending order and without repetitions. */
export function numbersIn({ title, why }: Headline, labels: readonly string[]): readonly number[] {
  const text = labels.reduce((rest, label) => rest.replace(label, ''), `${title} ${why}`);
  const numbers = text.match(/\d+(?:,\d{3})*|\bnone\b|没有一次|都没有/gi) ?? [];
  return [...new Set(numbers.map((one) => count(one) || 0))].toSorted((a, b) => a - b);
}
