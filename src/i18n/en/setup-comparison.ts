import type { RoleOrStatus } from '../../core/server/raft-server.js';
import type { NumberRange } from '../../core/simulation/settings.js';
import type { FigureName } from '../../teaching/comparison/measurements.js';
import type { DiskLossKind } from '../../teaching/comparison/run-summary.js';
import { formatFigure, isTimeFigure } from '../format-figure.js';
import { formatMs, formatMsRange } from '../format-ms.js';

const list = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

const counted = (count: number, noun: string): string =>
  `${count === 0 ? 'no' : formatMs(count)} ${noun}${count === 1 ? '' : 's'}`;

const capitalized = (text: string): string => text.replace(/^./, (first) => first.toUpperCase());

const were = (count: number): string => (count === 1 ? 'was' : 'were');

function diskLoss(kind: DiskLossKind, nodes: readonly string[]): string {
  const own = nodes.length === 1 ? `its ${kind}` : `their ${kind}s`;
  return `${list(nodes)} lost ${kind === 'data' ? 'saved data' : own}`;
}

const silence = (subject: string): string => `${subject} got no answer`;

const ROLES: Readonly<Record<RoleOrStatus, string>> = {
  leader: 'the leader',
  follower: 'a follower',
  candidate: 'a candidate',
  down: 'down',
  unreachable: 'unreachable',
};

/** The one name of each figure. */
const FIGURES: Readonly<Record<FigureName, string>> = {
  violation: 'safety violations',
  confirmedLost: 'lost confirmed writes',
  diskLoss: 'servers that lose data',
  leaderlessMs: 'time without a working leader',
  failedRequests: 'failed requests',
  elections: 'elections',
  cutOffLeaders: 'leaders left without a majority',
  unconfirmedLost: 'lost unconfirmed writes',
  slowestAnswerMs: 'time of the slowest answer',
  longestRepairMs: 'time of the slowest log repair',
};

/** Names a figure after "the" or "the median". */
const quantity = (figure: FigureName): string =>
  isTimeFigure(figure) ? FIGURES[figure] : `number of ${FIGURES[figure]}`;

function comparative(figure: FigureName, isHigher: boolean): string {
  if (isTimeFigure(figure)) return isHigher ? 'longer' : 'shorter';
  return isHigher ? 'higher' : 'lower';
}

const orNone = (count: number): string => (count === 0 ? 'none' : String(count));

const yesOrNo = (value: number): string => (value > 0 ? 'yes' : 'no');

/** Texts for comparing the user's run with its repetition under other settings. `tests/truth` checks them. */
export const enSetupComparison = {
  repeating: 'Playing the run again…',
  cancel: 'Cancel',
  notRepeatable: 'This run cannot be repeated',
  yourRun: 'Your run',
  originalRun: 'Original run',
  withSeed: (seed: number) => `Original setup, seed ${seed}`,
  rows: { without: 'original', with: 'changed' },
  twoClocks: 'Each run has its own clock, because their leaders were elected at different times.',
  backToOwnPair: 'Back to original',
  continueHere: 'Continue here',
  continueIn: (label: string) => `Continue here: ${label}`,
  /** Says which run a text is about. */
  inRun: (label: string, text: string) => `${label}: ${text}`,
  change: {
    minimal: 'Minimal Raft',
    'figure-2': 'the disks of Figure 2',
    etcd: 'etcd’s capabilities',
    electionTimeout: (range: NumberRange) => `timeouts of ${formatMsRange(range)} ms`,
    heartbeatInterval: (ms: number) => `a heartbeat every ${formatMs(ms)} ms`,
    latency: (range: NumberRange) => `a latency of ${formatMsRange(range)} ms`,
    loss: (percent: number) => (percent === 0 ? 'no message loss' : `${percent}% message loss`),
    snapshotAfter: (count: number): string =>
      count === 0
        ? 'no automatic snapshots'
        : `a snapshot after ${count === 1 ? 'every entry' : `${formatMs(count)} entries`}`,
    entriesPerRequest: (count: number) =>
      `at most ${count} ${count === 1 ? 'entry' : 'entries'} per request`,
    label: (added: readonly string[], removed: readonly string[]): string => {
      if (removed.length === 0) return `With ${list(added) || 'the same settings'}`;
      return added.length === 0
        ? `Without ${list(removed)}`
        : `With ${list(added)}, and without ${list(removed)}`;
    },
    several: (count: number) => `With ${count} changes`,
    sentence: (label: string) => `${label}.`,
  },
  /** Counts the trials that remain of those that were played. */
  trials: (remaining: number, played: number) =>
    `${counted(remaining, 'trial')}${remaining < played ? ` (${played - remaining} left out)` : ''}`,
  breaches: { violation: 'safety was violated', confirmedLost: 'a confirmed write was lost' },
  verdict: {
    pending: 'Repeating both runs with other seeds, to see what usually happens…',
    effects: (label: string, clauses: readonly string[]) => `${label}, ${clauses.join(', but ')}`,
    effect: (figure: FigureName, isHigher: boolean, isUsual: boolean): string => {
      const often = isUsual ? 'usually' : 'sometimes';
      return isTimeFigure(figure)
        ? `the ${FIGURES[figure]} is ${often} ${comparative(figure, isHigher)}`
        : `there are ${often} ${isHigher ? 'more' : 'fewer'} ${FIGURES[figure]}`;
    },
    medians: (trials: string | null, figure: FigureName, after: number, before: number): string => {
      const other =
        after === before ? ' with both setups' : `, instead of ${formatFigure(figure, before)}`;
      return `${trials === null ? 'The' : `In ${trials}, the`} median ${quantity(figure)} was ${formatFigure(figure, after)}${other}.`;
    },
    /** For a title that has named the figure. */
    mediansAlone: (trials: string, figure: FigureName, after: number, before: number) =>
      `In ${trials}, the median was ${formatFigure(figure, after)}, instead of ${formatFigure(figure, before)}.`,
    agreement: (figure: FigureName, isHigher: boolean, count: number, all: number) =>
      `The ${isTimeFigure(figure) ? 'time' : 'number'} was ${comparative(figure, isHigher)} in ${count === all ? 'all' : count} of them.`,
    counts: (
      figure: FigureName,
      isHigher: boolean,
      often: number,
      seldom: number,
      trials: string,
    ) =>
      `The ${quantity(figure)} was ${comparative(figure, isHigher)} in ${often} of ${trials}, and ${comparative(figure, !isHigher)} in ${orNone(seldom)}.`,
    luck: (cause: string | undefined) =>
      `The two runs below show the opposite by luck${cause === undefined ? '' : `: ${cause}`}.`,
    luckIn: (figure: FigureName, isHigher: boolean, cause: string | undefined) =>
      `By luck, the ${quantity(figure)} is ${comparative(figure, isHigher)} in the second run below${cause === undefined ? '' : `: ${cause}`}.`,
    unclear: (label: string) => `${label}, there is no clear difference`,
    same: (trials: string) =>
      `In ${trials}, both setups had the same figures for leaders, requests and lost data.`,
    mayBeLuck: 'Luck can explain the difference below.',
    unsafe: (label: string, breach: string, count: number, trials: string) =>
      `${label}, ${breach} in ${orNone(count)} of ${trials}`,
    unsafeBefore: (count: number) =>
      `With the original setup, that happened in ${orNone(count)} of them.`,
    alsoUnsafe: (breach: string, after: number, before: number) =>
      `${capitalized(breach)} in ${orNone(after)}, ${after === before ? 'as with the original setup' : `instead of ${orNone(before)}`}.`,
    rare: (count: number) =>
      `That is rare: it happened in none of ${count} trials with other seeds.`,
    none: (label: string) => `${label}: one example, but no verdict`,
    'too-long': (count: number) =>
      `This run is too long to repeat with ${count} other seeds, so any difference may be luck.`,
    'by-hand': (_count: number) =>
      'A message was chosen by hand, and other seeds do not have it. Any difference may therefore be luck.',
    tooFew: (remaining: number, played: number, action: string | null) =>
      `${remaining === 0 ? 'None' : `Only ${remaining}`} of ${played} trials could repeat the actions. Most often, ${action === null ? 'the leader that they need was not elected' : `“${action}” was not possible, or hit another role`}.`,
  },
  plot: {
    label: 'Trials with other seeds. Press Enter to show one.',
    /** The names of both setups, longest first. */
    setups: { without: ['Original setup', 'Original'], with: ['Changed setup', 'Changed'] },
    heading: (name: string, result: string) => `${name}: ${result}`,
    median: (figure: FigureName, value: number) => `median ${formatFigure(figure, value)}`,
    share: (count: number, all: number) => `${count} of ${all}`,
    yesOrNo,
    axis: (figure: FigureName) =>
      `${capitalized(FIGURES[figure])}${isTimeFigure(figure) ? ', in ms' : ''}. Each dot is a trial.`,
    choose: 'Choose one.',
    shown: 'the two runs shown',
    shownSeed: (seed: number) => `seed ${seed}`,
    pair: (seed: number, figure: FigureName, after: number, before: number): string => {
      const [changed, original] = [after, before].map((value) =>
        figure === 'violation' ? yesOrNo(value) : formatFigure(figure, value),
      );
      return `Show seed ${seed}: original ${original}, changed ${changed}`;
    },
  },
  otherAction: {
    role: (action: string, node: string, role: RoleOrStatus) =>
      `${node} was ${ROLES[role]} at “${action}”`,
    impossible: (action: string) => `“${action}” was not possible`,
    sentence: (clause: string) => `In the second run below, ${clause}.`,
  },
  sentences: (texts: readonly (string | undefined)[]) => texts.filter(Boolean).join(' '),
  leaders: {
    none: 'nobody led',
    throughout: (node: string) => `${node} led throughout`,
    inOrder: ([first, ...later]: readonly string[]) => [`${first} led`, ...later].join(', then '),
    inTurns: (nodes: readonly string[]) => `${list(nodes)} took turns as leader`,
  },
  figures: {
    join: (ms: number, parts: readonly string[]) => `In ${formatMs(ms)} ms: ${parts.join('; ')}`,
    elections: (count: number, won: number) =>
      `${counted(count, 'election')}${won < count ? ` (${won === 0 ? 'none' : formatMs(won)} won)` : ''}`,
    alwaysLed: 'always a working leader',
    leaderless: (ms: number | null, isAtEnd: boolean) =>
      `${ms === null ? 'some time' : `${formatMs(ms)} ms`} without a working leader${isAtEnd ? ', and none at the end' : ''}`,
    nothingLost: 'nothing lost',
    confirmedLost: (count: number) => `${counted(count, 'confirmed write')} lost`,
    unconfirmedLost: (count: number) => `${counted(count, 'unconfirmed write')} lost`,
    diskLoss,
  },
  details: {
    violated: (property: string) => `${property} was violated.`,
    cutOffLeaders: (nodes: readonly string[]) =>
      `${list(nodes)} still ${nodes.length === 1 ? 'acts' : 'act'} as leader, but cannot reach a majority.`,
    resigned: (node: string) => `${node} stepped down, because it had lost its majority.`,
    failed: (refused: number, unanswered: number, all: number): string => {
      const refusal = (count: string) => `${count} ${were(refused)} refused`;
      if (all === 1) return `${(refused > 0 ? refusal : silence)('The request')}.`;
      const parts = [
        ...(refused > 0 ? [refusal(formatMs(refused))] : []),
        ...(unanswered > 0 ? [silence(formatMs(unanswered))] : []),
      ];
      return `Of ${counted(all, 'request')}, ${list(parts)}.`;
    },
    slowest: (ms: number) => `The slowest answer to a client took ${formatMs(ms)} ms.`,
    noWriteLost: 'No confirmed write was lost this time.',
  },
  marks: {
    row: 'action',
    'left-out': (action: string) => `${action} (left out)`,
    impossible: (action: string) => `${action} (not possible)`,
    noLeader: (action: string) => `${action} (no leader)`,
    'other-role': (action: string, node: string, role: RoleOrStatus) =>
      `${action} (here ${node} is ${ROLES[role]})`,
  },
};

export type SetupComparisonWords = typeof enSetupComparison;
