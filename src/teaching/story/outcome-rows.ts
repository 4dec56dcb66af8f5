import type {
  RunOutcome,
  CommittedWrites,
  ElectionOutcome,
  LogRepair,
  LostWrites,
  StuckWrites,
} from '../../core/history/record/outcome-types.js';
import { binarySearch } from '../../core/util/binary-search.js';
import { isUnaskedCommit } from '../../core/history/record/run-record.js';
import type { StoryEvent } from '../scenarios/story-items.js';
import { OUTLINE_LIMITS } from './merge-events.js';
import { isSettled } from '../explain/failed-election.js';
import type { Moment } from '../../core/history/moment.js';

/** An outcome with a row of its own. A read, a deletion, a step-down and an ordinary win are main events already. */
export type StoryOutcome = ElectionOutcome | CommittedWrites | StuckWrites | LostWrites | LogRepair;

export type MainRow = StoryEvent | StoryOutcome;

function hasOwnRow(outcome: RunOutcome): outcome is StoryOutcome {
  if (outcome.kind === 'lost-election') return !outcome.isRepeat;
  if (outcome.kind === 'won-election') return outcome.regained.length > 0;
  return ['split-election', 'stuck-write', 'lost-write', 'log-repair'].includes(outcome.kind);
}

/**
 * Lists the committed writes that the rows of commits do not name. Such a row has at most its first and last command,
 * as in "x = 1 … x = 3", which implies the others only if all are the user's writes.
 */
function listUnnamedCommits(
  events: readonly StoryEvent[],
  outcomes: readonly RunOutcome[],
): readonly CommittedWrites[] {
  const commits = events.filter(({ kind }) => kind === 'commit');
  const byRow = new Map<StoryEvent | undefined, CommittedWrites[]>();
  for (const one of outcomes) {
    if (one.kind !== 'committed-write' || isUnaskedCommit(one)) continue;
    let i = binarySearch(0, commits.length, (at) => commits[at]!.event >= one.event);
    while (i < commits.length && commits[i]!.nodes[0] !== one.leader) i++;
    if (!byRow.has(commits[i])) byRow.set(commits[i], []);
    byRow.get(commits[i])!.push(one);
  }
  return [...byRow].flatMap(([row, own]) => {
    if (row?.entries?.commands === undefined) return own;
    const { from, to } = row.entries;
    if (own.flatMap(({ writes }) => writes).length === to - from + 1) return [];
    return own
      .map((one) => ({
        ...one,
        writes: one.writes.filter(({ index }) => from < index && index < to),
      }))
      .filter(({ writes }) => writes.length > 0);
  });
}

/** True if a step has told an outcome by a moment. A failed election is told only when its tallies are final. */
export const isAnnounced = (outcome: RunOutcome, moment: Moment): boolean =>
  outcome.event <= moment.world.events &&
  ((outcome.kind !== 'split-election' && outcome.kind !== 'lost-election') ||
    isSettled(outcome, moment));

/**
 * Inserts the run's outcomes among its main events, oldest first. Only the Story tab has these rows, because the main
 * events also choose the stops of saved scenarios.
 */
export function withOutcomeRows(
  events: readonly StoryEvent[],
  outcomes: Iterable<RunOutcome>,
): readonly MainRow[] {
  const mergedElections = events.filter(({ kind, count }) => kind === 'election' && count > 1);
  const listedFailures = new Set<string>();
  /** Elections that share a row get one more row for each way in which they failed. */
  function isRepetition(outcome: StoryOutcome): boolean {
    if (outcome.kind !== 'lost-election' && outcome.kind !== 'split-election') return false;
    const merged = mergedElections.findLast(({ first }) => first.event <= outcome.event);
    if (merged === undefined || merged.event < outcome.event) return false;
    const key = `${merged.event} ${'reason' in outcome ? outcome.reason : outcome.kind}`;
    const isListed = listedFailures.has(key);
    listedFailures.add(key);
    return isListed;
  }
  const rows: MainRow[] = [];
  const all = [...outcomes];
  const added = [
    ...listUnnamedCommits(events, all),
    ...all.filter(hasOwnRow).filter((outcome) => !isRepetition(outcome)),
  ];
  for (const row of [...events, ...added].toSorted((a, b) => a.event - b.event))
    if ('fact' in row) rows.push(row);
    else addOutcome(rows, row);
  return rows;
}

/** A repair replaces the rows of its followers, and writes that are stuck at one leader share a row. */
function addOutcome(rows: MainRow[], outcome: StoryOutcome): void {
  if (outcome.kind !== 'log-repair' && outcome.kind !== 'stuck-write') {
    rows.push(outcome);
    return;
  }
  const start = rows.findLastIndex(startsNewSituation) + 1;
  const recent = rows.splice(start);
  if (outcome.kind === 'log-repair') {
    const isReplaced = (row: MainRow) =>
      'fact' in row && isRepairStep(row) && outcome.followers.includes(row.nodes[0] ?? '');
    rows.push(...recent.filter((row) => !isReplaced(row)), outcome);
    return;
  }
  const earlier = recent.find((row) => row.kind === 'stuck-write' && row.leader === outcome.leader);
  rows.push(
    ...recent.filter((row) => row !== earlier),
    earlier?.kind === 'stuck-write'
      ? { ...outcome, writes: [...earlier.writes, ...outcome.writes] }
      : outcome,
  );
}

const isRepairStep = ({ kind, fact }: StoryEvent): boolean =>
  kind === 'catch-up' || fact.kind === 'entries-deleted';

/** True for a fault, a change of leader or a finished repair. No row is merged across one. */
const startsNewSituation = (row: MainRow): boolean =>
  'fact' in row
    ? OUTLINE_LIMITS[row.kind] === undefined &&
      !isRepairStep(row) &&
      row.fact.kind !== 'client-answered'
    : row.kind === 'log-repair';
