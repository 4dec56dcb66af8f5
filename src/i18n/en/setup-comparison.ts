import type { RoleOrStatus } from '../../core/server/raft-server.js';
import type { NumberRange } from '../../core/simulation/settings.js';
import type { ComparisonVerdict } from '../../teaching/comparison/compare-summaries.js';
import type { DiskLossKind } from '../../teaching/comparison/run-summary.js';
import { formatMs, formatMsRange } from '../format-ms.js';

const list = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

const counted = (count: number, noun: string): string =>
  `${count === 0 ? 'no' : formatMs(count)} ${noun}${count === 1 ? '' : 's'}`;

const insteadOf = (before: number): string =>
  `instead of ${before === 0 ? 'none' : formatMs(before)}`;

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

const RESULTS: Readonly<Record<ComparisonVerdict['result'], string>> = {
  better: 'this run went better',
  worse: 'this run went worse',
  mixed: 'one result is better and another is worse',
  similar: 'this run went almost the same way',
  same: 'this run went the same way',
};

/** Texts for comparing the user's run with its repetition under other settings. `tests/truth` checks them. */
export const enSetupComparison = {
  repeating: 'Playing the run again…',
  cancel: 'Cancel',
  notRepeatable: 'This run cannot be repeated',
  yourRun: 'Your run',
  rows: { without: 'your run', with: 'changed' },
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
  verdict: (label: string, result: ComparisonVerdict['result']) => `${label}, ${RESULTS[result]}`,
  noDifference: 'The change made no difference to who led, to the elections or to the requests.',
  noClearDifference: 'Some details differ, but no figure below is clearly better or worse.',
  otherRandomFaults: 'The random faults differ too, so chance may be the cause.',
  otherAction: {
    role: (action: string, node: string, role: RoleOrStatus) =>
      `Unlike in your run, ${node} was ${ROLES[role]} at “${action}”.`,
    impossible: (action: string) => `Unlike in your run, “${action}” was not possible.`,
  },
  sentences: (texts: readonly string[]) => texts.join(' '),
  differences: {
    violated: (property: string) => `${property} was violated.`,
    notViolated: (property: string) => `${property} was no longer violated.`,
    confirmedLost: (after: number, before: number) =>
      `${capitalized(counted(after, 'confirmed write'))} ${were(after)} lost, ${insteadOf(before)}.`,
    diskLoss: (after: number, before: number) =>
      `${capitalized(counted(after, 'server'))} lost data in a crash, ${insteadOf(before)}.`,
    newDiskLoss: (kind: DiskLossKind, nodes: readonly string[]) =>
      `${diskLoss(kind, nodes)} after crashing.`,
    blockedMs: (after: number, before: number): string => {
      if (after === 0) return `Writes were never blocked, instead of for ${formatMs(before)} ms.`;
      const other = before === 0 ? 'not at all' : `${formatMs(before)} ms`;
      return `Writes were blocked for ${formatMs(after)} ms, instead of ${other}.`;
    },
    stillBlocked: (after: number, before: number) =>
      `Writes were still blocked at the end, after ${formatMs(after)} ms in all instead of ${formatMs(before)} ms.`,
    failedRequests: (after: number, before: number) =>
      `${capitalized(counted(after, 'request'))} failed, ${insteadOf(before)}.`,
    elections: (after: number, before: number) =>
      `There ${were(after)} ${counted(after, 'election')}, ${insteadOf(before)}.`,
    cutOffLeaders: (after: number, before: number) =>
      `At the end, there ${were(after)} ${counted(after, 'leader')} without a majority, ${insteadOf(before)}.`,
    resigned: (node: string) =>
      `${node} stepped down when it had no majority, instead of still acting as leader.`,
    unconfirmedLost: (after: number, before: number) =>
      `${capitalized(counted(after, 'unconfirmed write'))} ${were(after)} lost, ${insteadOf(before)}.`,
    slowestAnswerMs: (after: number, before: number) =>
      `The slowest answer took ${formatMs(after)} ms, instead of ${formatMs(before)} ms.`,
    longestRepairMs: (after: number, before: number) =>
      `The longest log repair took ${formatMs(after)} ms, instead of ${formatMs(before)} ms.`,
  },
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
    neverBlocked: 'writes never blocked',
    blocked: (ms: number | null, isAtEnd: boolean) =>
      `writes blocked for ${ms === null ? 'a while' : `${formatMs(ms)} ms`}${isAtEnd ? ', and still at the end' : ''}`,
    nothingLost: 'nothing lost',
    confirmedLost: (count: number) => `${counted(count, 'confirmed write')} lost`,
    unconfirmedLost: (count: number) => `${counted(count, 'unconfirmed write')} lost`,
    diskLoss,
    otherRandomFaults: 'other random faults',
  },
  details: {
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
    row: 'you',
    'left-out': (action: string) => `${action} (left out)`,
    impossible: (action: string) => `${action} (not possible)`,
    noLeader: (action: string) => `${action} (no leader)`,
    'other-role': (action: string, node: string, role: RoleOrStatus) =>
      `${action} (here ${node} is ${ROLES[role]})`,
  },
};

export type SetupComparisonWords = typeof enSetupComparison;
