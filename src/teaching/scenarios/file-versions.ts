import { PAPER_SAFETY_PROPERTIES } from '../../core/safety/safety-state.js';
import { CLAIM_WILDCARD } from './claim.js';
import type { ScenarioName } from './scenario-names.js';
import { endPointOfStep, type LessonStep, type StepEndCondition } from './lesson-steps.js';
import { marksOmitCountdowns, type PictureNeeds, type PictureStyle } from './picture-needs.js';
import type { LessonPart, RunDescription } from './run-description.js';
import { listStopsAtEvents, repeatsMoment } from './scenario-stops.js';

/* The file version that a scenario's or lesson's own fields need (docs/reference/run-file.md). Released rows never change. */

type Description = Partial<RunDescription> & { readonly picture?: PictureStyle | undefined };

/** From this version on, a step whose marks omit countdowns hides the timers' numbers. */
export const HIDDEN_COUNTDOWNS_VERSION = 12;

export const partOmitsCountdowns = ({ steps }: LessonPart): boolean =>
  steps.some(({ picture }) => marksOmitCountdowns(picture));

/** From this version on, a question without `scored` always counts. Before, it counted only if no question had `true`. */
export const SCORED_BY_DEFAULT_VERSION = 15;

/** Returns whether any multiple-choice question of a lesson has this value of `scored`. */
export const hasScoredValue = (parts: readonly LessonPart[], value: boolean | undefined): boolean =>
  parts.some(({ steps }) => steps.some(({ answers, scored }) => answers && scored === value));

const DESCRIPTION_VERSIONS: readonly {
  readonly version: number;
  readonly isNeededBy: (description: Description) => boolean;
}[] = [
  {
    // Challenges, ids, and claims about capabilities
    version: 2,
    isNeededBy: ({ expect, lesson, challenge, version }) =>
      (challenge ?? version) !== undefined ||
      (lesson === undefined
        ? (expect ?? []).some(claimNeedsVersion2)
        : lesson.name !== null || lesson.parts.some(partNeedsVersion2)),
  },
  {
    // A step that names its command, where older releases would run the next one, and a stop about several servers
    version: 4,
    isNeededBy: ({ lesson, stops = [], end }) =>
      (lesson?.parts ?? []).some(({ steps }) =>
        steps.some(({ command }) => command !== undefined),
      ) || [...stops, end].some((stop) => stop?.about && 'servers' in stop.about),
  },
  {
    // A start or an end at an event's number, where older releases would play the whole millisecond
    version: 7,
    isNeededBy: (description) =>
      listStopsAtEvents(description).length > 0 ||
      description.outline?.fromEvents !== undefined ||
      (description.lesson?.parts ?? []).some(partNeedsVersion7),
  },
  {
    // A step or a stop that says what its picture needs
    version: 11,
    isNeededBy: (description) => picturesOf(description).length > 0,
  },
  {
    // A stop with generated or replaced text, and more stops than older releases accept
    version: 11,
    isNeededBy: ({ stops = [], end }) =>
      stops.length > 20 ||
      [...stops, end].some((stop) => (stop?.explains ?? stop?.original) !== undefined),
  },
  {
    // A headline for the start
    version: 11,
    isNeededBy: ({ headline }) => headline !== undefined,
  },
  {
    // A longer explanation than older releases accept
    version: 12,
    isNeededBy: ({ stops = [], end }) =>
      [...stops, end]
        .flatMap((stop) => [stop?.why ?? '', stop?.original?.why ?? ''])
        .flatMap((why) => (typeof why === 'string' ? why : Object.values(why)))
        .some(({ length }) => length > 300),
  },
  {
    // Stops that share a moment, and a picture for the start
    version: 12,
    isNeededBy: ({ stops = [], end, startPicture }) =>
      startPicture !== undefined ||
      [...stops, ...(end ? [end] : [])].some((_, i, all) => repeatsMoment(all, i)),
  },
  {
    // A picture that chooses the view, or what its entries show
    version: 12,
    isNeededBy: (description) =>
      picturesOf(description).some(({ view, entries }) => (view ?? entries) !== undefined),
  },
  {
    // A step that hides the timers' numbers, which older releases would show
    version: HIDDEN_COUNTDOWNS_VERSION,
    isNeededBy: ({ lesson }) =>
      lesson !== undefined && !lesson.keepsCountdowns && lesson.parts.some(partOmitsCountdowns),
  },
  {
    // Chapters, labels of the forward button, a choice of scored questions, and an ending
    version: 14,
    isNeededBy: ({ lesson }) =>
      lesson?.ending !== undefined ||
      (lesson?.parts ?? [])
        .flatMap(({ steps }) => steps)
        .some(({ chapter, nextLabel, scored }) => (chapter ?? nextLabel ?? scored) !== undefined),
  },
  {
    // The marks for a leader's check, for two majorities, and for the crown
    version: 15,
    isNeededBy: (description) =>
      picturesOf(description).some(({ marks = [] }) =>
        marks.some((mark) => ['check', 'majorities', 'crown'].includes(mark)),
      ),
  },
  {
    // A choice of scored questions that older releases would mark differently
    version: SCORED_BY_DEFAULT_VERSION,
    isNeededBy: ({ lesson }) =>
      lesson !== undefined &&
      hasScoredValue(lesson.parts, hasScoredValue(lesson.parts, true) ? undefined : false),
  },
  {
    // A stop that explains a whole step
    version: 16,
    isNeededBy: ({ stops = [], end }) => [...stops, end].some((stop) => stop?.explains === 'step'),
  },
];

const picturesOf = ({ lesson, stops = [], end, picture }: Description): readonly PictureNeeds[] =>
  [...(lesson?.parts ?? []).flatMap(({ steps }) => steps), ...stops, end, { picture }].flatMap(
    (one) => one?.picture ?? [],
  );

export const fileVersionOfDescription = (description: Description): number =>
  Math.max(
    fileVersionOfScenarioName(description.name ?? null),
    ...DESCRIPTION_VERSIONS.flatMap(({ version, isNeededBy }) =>
      isNeededBy(description) ? version : [],
    ),
  );

const VERSION_1_SCENARIO_NAMES: readonly ScenarioName[] = [
  'first-election',
  'split-vote',
  'two-candidates',
  'stale-candidate',
  'leader-crash',
  'fast-clock',
  'single-node',
  'nine-nodes',
  'replication',
  'follower-lags',
  'slow-follower',
  'conflicting-tail',
  'late-and-short',
  'unanswered',
  'figure-7',
  'figure-8',
  'figure-8-saved',
  'figure-8-mistake',
  'lost-heartbeats',
  'slow-network',
  'partition',
  'minority-leader',
  'even-split',
  'term-inflation',
  'deaf-follower',
  'deaf-leader',
  'partial-mesh',
  'frozen-leader',
  'storm',
  'no-majority',
  'restart-of-all',
  'wiped-follower',
  'wiped-voter',
  'two-votes',
  'ask-anyone',
  'retry',
  'two-leaders',
  'three-splits',
  'lost-write',
  'lost-and-found',
  'term-ten',
  'make-figure-8',
  'own-fault',
  'two-in-one-term',
  'missing-entry',
  'two-answers',
];

const VERSION_2_SCENARIO_NAMES: readonly string[] = [
  ...[
    'no-op',
    'fast-backup',
    'pre-vote',
    'check-quorum',
    'transfer',
    'read-index',
    'lease-reads',
    'snapshots',
    'sessions',
    'learners',
    'joint-consensus',
    'single-server',
  ].flatMap((capability) => [`without-${capability}`, `with-${capability}`]),
  'dead-newcomer',
  'remove-the-dead',
  'change-undone',
  'two-majorities',
  'learner-votes',
  'stranger-vote',
  'two-changes',
  'add-first',
  'remove-first',
  'removed-server',
  'change-the-members',
];

const VERSION_3_SCENARIO_NAMES: readonly ScenarioName[] = ['catch-up'];

const VERSION_4_SCENARIO_NAMES: readonly ScenarioName[] = [
  'crash-after-reply',
  'follower-read',
  'four-indexes',
  'leader-leaves',
];

const VERSION_10_SCENARIO_NAMES: readonly ScenarioName[] = [
  'crash-the-most',
  'split-in-two',
  'stored-not-applied',
  'leader-without-write',
  'delete-two',
  'forgotten-vote',
];

const VERSION_13_SCENARIO_NAMES: readonly ScenarioName[] = ['entry-by-entry'];

const VERSION_14_SCENARIO_NAMES: readonly ScenarioName[] = ['two-votes-saved'];

const VERSION_15_SCENARIO_NAMES: readonly ScenarioName[] = ['split-after-crash'];

/** Returns the first file version that includes a scenario. Older releases reject files with unknown scenario names. */
export function fileVersionOfScenarioName(name: ScenarioName | null): number {
  if (name === null || VERSION_1_SCENARIO_NAMES.includes(name)) return 1;
  if (VERSION_2_SCENARIO_NAMES.includes(name)) return 2;
  if (VERSION_3_SCENARIO_NAMES.includes(name)) return 3;
  if (VERSION_4_SCENARIO_NAMES.includes(name)) return 4;
  if (VERSION_13_SCENARIO_NAMES.includes(name)) return 13;
  if (VERSION_14_SCENARIO_NAMES.includes(name)) return 14;
  if (VERSION_15_SCENARIO_NAMES.includes(name)) return 15;
  return VERSION_10_SCENARIO_NAMES.includes(name) ? 10 : 11;
}

const VERSION_2_CLAIMS = ['answered', 'snapshot', 'members', 'changes', 'changesRefused'];

function stepNeedsVersion2({ id, bet, answers = [], until }: LessonStep): boolean {
  const version2Fields = [id, bet, ...answers.map((answer) => answer.id)];
  return (
    version2Fields.some((one) => one !== undefined) ||
    (until !== undefined && claimNeedsVersion2(until))
  );
}

const partNeedsVersion2 = ({ expect, steps }: LessonPart): boolean =>
  expect.some(claimNeedsVersion2) || steps.some(stepNeedsVersion2);

const partNeedsVersion7 = ({ fromEvents, steps, marks = {} }: LessonPart): boolean =>
  fromEvents !== undefined ||
  listStopsAtEvents({ marks }).length > 0 ||
  steps.some((step) => endPointOfStep(step)?.events !== undefined);

function claimNeedsVersion2(claim: StepEndCondition): boolean {
  if ('violation' in claim)
    return ![CLAIM_WILDCARD, ...PAPER_SAFETY_PROPERTIES].includes(claim.violation);
  const usesAddCommand = Object.values(claim)
    .flat()
    .some((value) => typeof value === 'string' && value.startsWith('ADD '));
  return usesAddCommand || VERSION_2_CLAIMS.some((name) => name in claim);
}
