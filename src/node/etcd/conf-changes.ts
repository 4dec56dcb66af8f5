import {
  EMPTY_CONFIGURATION,
  membersOf,
  newestVoterSet,
  type Configuration,
  type NodeId,
} from '../../core/raft/configuration.js';
import { parseJsonLine } from '../../external/traces/parse-json-fields.js';
import { ProtobufFields } from './protobuf.js';
import type { RawEtcdEntry } from './wal-reader.js';

/** Types of `raftpb.ConfChange`, in plain words. */
const KINDS = ['joins', 'leaves', 'changes its address', 'joins as a learner'] as const;

/** A membership change. The etcd server changes one member at a time. */
export interface EtcdConfChange {
  readonly kind: (typeof KINDS)[number] | 'becomes a voter';
  readonly member: string;
  /** The member's name, or an empty string if the entry has none. */
  readonly name: string;
  readonly url: string;
}

/** Types of `raftpb.Entry`. */
const ENTRY_NORMAL = 0;
const ENTRY_CONF_CHANGE = 1;

/** Parses the membership change in an entry. Returns null for other kinds of entry. */
export function parseConfChange({ type, data }: RawEtcdEntry): EtcdConfChange | null {
  if (type === ENTRY_NORMAL || data.length === 0) return null;
  const fields = new ProtobufFields(data);
  // A `ConfChangeV2` nests its changes in a list.
  const [change, typeField] = type === ENTRY_CONF_CHANGE ? [fields, 2] : [fields.message(2), 1];
  const { name, peerURLs, isPromote } = parseJsonLine(fields.text(4)) ?? {};
  return {
    kind: isPromote === true ? 'becomes a voter' : (KINDS[change.number(typeField)] ?? KINDS[2]),
    member: change.id(typeField + 1),
    name: typeof name === 'string' ? name : '',
    url: Array.isArray(peerURLs) ? String(peerURLs[0]) : '',
  };
}

/** The learner limit, which is fixed in etcd 3.4 and 3.5, and is the default in later versions. */
const MAX_LEARNERS = 1;

/**
 * Returns true if etcd rejects this change. etcd validates a change only when applying it, so rejected changes are in
 * the log too. `earlier` holds the preceding configurations in log order.
 */
export function isConfChangeRejected(
  { kind, url }: EtcdConfChange,
  id: NodeId,
  earlier: readonly Configuration[],
  urlOf: (id: NodeId) => string,
): boolean {
  const configuration = earlier.at(-1) ?? EMPTY_CONFIGURATION;
  const { learners } = configuration;
  const members = membersOf(configuration);
  // A removed ID cannot rejoin. IDs are derived from the address and the time in seconds, so a quick re-add repeats an
  // ID.
  if (!members.includes(id) && earlier.some((old) => membersOf(old).includes(id))) return true;
  if (kind === 'becomes a voter') return !learners.includes(id);
  if (kind === 'leaves' || kind === 'changes its address') return !members.includes(id);
  if (kind === 'joins as a learner' && learners.length >= MAX_LEARNERS) return true;
  return members.some((other) => urlOf(other) === url);
}

export function applyConfChange(
  { kind }: EtcdConfChange,
  id: NodeId,
  before: Configuration,
): Configuration {
  if (kind === 'changes its address') return before;
  const withMember = (ids: readonly NodeId[], isIncluded: boolean) =>
    [...ids.filter((other) => other !== id), ...(isIncluded ? [id] : [])].toSorted();
  return {
    voters: [withMember(newestVoterSet(before), kind === 'joins' || kind === 'becomes a voter')],
    learners: withMember(before.learners, kind === 'joins as a learner'),
  };
}
