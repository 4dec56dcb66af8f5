import { newVoters, type Configuration, type NodeId } from '../../core/raft/configuration.js';
import { fieldsIn } from '../../external/traces/fields.js';
import { Fields } from './protobuf.js';
import type { RawEntry } from './wal.js';

/** Types of `raftpb.ConfChange`, in plain words. */
const KINDS = ['joins', 'leaves', 'changes its address', 'joins as a learner'] as const;

/** A change of members. The server of etcd changes one at a time. */
export interface Change {
  readonly kind: (typeof KINDS)[number] | 'becomes a voter';
  readonly member: string;
  /** Empty where the entry has none. */
  readonly name: string;
  readonly url: string;
}

/** Types of `raftpb.Entry`. */
const NORMAL = 0;
const ONE_CHANGE = 1;

/** Null for other entries. */
export function changeIn({ type, data }: RawEntry): Change | null {
  if (type === NORMAL || data.length === 0) return null;
  const fields = new Fields(data);
  // The second version contains a list of changes.
  const [one, first] = type === ONE_CHANGE ? [fields, 2] : [fields.message(2), 1];
  const { name, peerURLs, isPromote } = fieldsIn(fields.text(4)) ?? {};
  return {
    kind: isPromote === true ? 'becomes a voter' : (KINDS[one.number(first)] ?? KINDS[2]),
    member: one.id(first + 1),
    name: typeof name === 'string' ? name : '',
    url: Array.isArray(peerURLs) ? String(peerURLs[0]) : '',
  };
}

/** etcd 3.4 and 3.5 allow no more, and later versions not by default. */
const MOST_LEARNERS = 1;

/** etcd checks a change only when it applies the entry, so rejected ones are in the log too. */
export function isRefused(
  { kind, url }: Change,
  id: NodeId,
  configuration: Configuration,
  urlOf: (id: NodeId) => string,
): boolean {
  const { learners } = configuration;
  const members = [...newVoters(configuration), ...learners];
  if (kind === 'becomes a voter') return !learners.includes(id);
  if (kind === 'leaves' || kind === 'changes its address') return !members.includes(id);
  if (kind === 'joins as a learner' && learners.length >= MOST_LEARNERS) return true;
  return members.some((other) => urlOf(other) === url);
}

export function changed({ kind }: Change, id: NodeId, before: Configuration): Configuration {
  if (kind === 'changes its address') return before;
  const set = (ids: readonly NodeId[], isIn: boolean) =>
    [...ids.filter((other) => other !== id), ...(isIn ? [id] : [])].toSorted();
  return {
    voters: [set(newVoters(before), kind === 'joins' || kind === 'becomes a voter')],
    learners: set(before.learners, kind === 'joins as a learner'),
  };
}
