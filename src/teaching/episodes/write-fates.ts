/*
 * Says what has become of each of the user's writes while some are still open. For example, after three writes and a
 * change of leader, x = 1 is committed, x = 2 waits for a new write, and the new leader lacks x = 3.
 */
import { hasEntryAt } from '../../core/history/commit-history.js';
import type { Moment } from '../../core/history/moment.js';
import {
  latestActionEventOf,
  listOpenWrites,
  outcomesSince,
  type OpenWrite,
} from '../../core/history/record/run-record.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { findServer } from '../../core/simulation/world.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { areCommitsSafe, isEntryCommitted, isRecording } from '../explain/entry-status.js';
import { isReplicating, isClientEntry } from '../explain/leader-log.js';
import type { IndexedEntry } from './cluster-result.js';

/**
 * - `safe`: no leader has marked it as committed, but every later leader must have it.
 * - `inherited`: the leader has it from an earlier term, and can commit it only with a new write.
 * - `missing`: the leader does not have it.
 */
const OPEN_FATES = ['safe', 'waiting', 'inherited', 'missing'] as const;

type Fate = 'committed' | 'lost' | (typeof OPEN_FATES)[number];

/** The writes with one fate, oldest first. */
export interface WriteFate {
  readonly fate: Fate;
  readonly writes: readonly IndexedEntry[];
  readonly leader: NodeId | null;
}

/** Lists the fates of the open writes, and of those that were decided meanwhile. `leader` is a new leader, if any. */
export function listWriteFates(
  moment: Moment,
  leader: RaftNode | null = null,
): readonly WriteFate[] {
  const open = listOpenWrites(moment.record);
  if (open.length === 0 || isRecording(moment) || moment.safety.violations.length > 0) return [];
  const fates = open.map((write) => fateOf(write, moment, leader));
  return [
    ...listDecidedWrites(moment, open[0]!.start.event),
    ...OPEN_FATES.map((fate) => ({
      fate,
      writes: open.filter((_, i) => fates[i] === fate),
      leader: leader?.id ?? null,
    })),
  ].filter(({ writes }) => writes.length > 0);
}

/** Lists the writes that have been committed or lost after an event. With a bug or a lost disk, no loss is final. */
export function listDecidedWrites(moment: Moment, afterEvent: number): readonly WriteFate[] {
  const outcomes = outcomesSince(moment.record, afterEvent).toReversed();
  return (['committed', 'lost'] as const)
    .filter((fate) => fate === 'committed' || areCommitsSafe(moment))
    .map((fate) => ({
      fate,
      writes: outcomes.flatMap((one) =>
        one.kind === `${fate}-write` && 'writes' in one ? one.writes : [],
      ),
      leader: null,
    }))
    .filter(({ writes }) => writes.length > 0);
}

function fateOf(write: OpenWrite, moment: Moment, leader: RaftNode | null): Fate {
  if (!areCommitsSafe(moment)) return 'waiting';
  // An entry also has its client's session, by which it differs from the write.
  const { index, term } = write;
  const entry =
    moment.safety.stored.slice(index, index)[0]?.find((one) => one.entry.term === term)?.entry ??
    write;
  if (isEntryCommitted(moment, index, entry)) return 'safe';
  if (leader === null || term >= leader.currentTerm) return 'waiting';
  if (!hasEntryAt(leader.log, index, entry)) return 'missing';
  return isReplicating(leader) ? 'waiting' : 'inherited';
}

/** True if the headline owes an answer: a write is open that the latest action has sent, or has found under way. */
export function isAnswerDue({ record, beforeAction }: Moment): boolean {
  return listOpenWrites(record).some(({ start, leader, term }) => {
    const then = beforeAction && findServer(beforeAction, leader);
    const wasUnderWay =
      then?.status === 'up' && then.node.leadership !== null && then.node.currentTerm === term;
    return start.event >= latestActionEventOf(record) || wasUnderWay;
  });
}

/** A leader's first commit determines which writes from earlier terms are committed or lost. */
export interface OlderWrites {
  readonly leader: NodeId;
  readonly committed: readonly IndexedEntry[];
  readonly lost: readonly IndexedEntry[];
}

/** Finds the latest such commit among some facts, which are newest first. */
export function findOlderWrites(moment: Moment, facts: readonly TimedFact[]): OlderWrites | null {
  for (const { fact, event } of facts) {
    if (fact.kind !== 'committed') continue;
    const committed = olderWritesCommittedBy(moment, fact);
    const lost = outcomesSince(moment.record, event - 1).flatMap((one) =>
      one.kind === 'lost-write' && one.event === event ? one.writes : [],
    );
    if (committed.length + lost.length > 0) return { leader: fact.node, committed, lost };
  }
  return null;
}

/** Lists the clients' entries from earlier terms that a leader's first commit includes. They can be older than the run. */
function olderWritesCommittedBy(
  moment: Moment,
  { from, to }: FactOfKind<'committed'>,
): readonly IndexedEntry[] {
  const marked = moment.safety.committed;
  const termAt = (index: number): number => (index > 0 ? marked.at(index).entry.term : 0);
  if (to > marked.length || from >= to) return [];
  // A leader commits with an entry of its own term.
  const currentTerm = termAt(to);
  if (termAt(from) === currentTerm) return [];
  let known = to;
  while (known > 0 && marked.at(known).term === currentTerm) known--;
  return marked
    .slice(known + 1, to)
    .map(({ entry }, i) => ({ ...entry, index: known + 1 + i }))
    .filter((entry) => entry.term < currentTerm && isClientEntry(entry));
}
