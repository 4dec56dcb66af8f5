import type { NodeId } from '../../core/raft/node.js';
import type { EtcdMemberNameResolver } from './member-name-resolver.js';
import { ProtobufFields } from './protobuf.js';

/** The names of `raftpb.MessageType`, by number. */
const TYPES = [
  'Hup',
  'Beat',
  'Prop',
  'App',
  'AppResp',
  'Vote',
  'VoteResp',
  'Snap',
  'Heartbeat',
  'HeartbeatResp',
  'Unreachable',
  'SnapStatus',
  'CheckQuorum',
  'TransferLeader',
  'TimeoutNow',
  'ReadIndex',
  'ReadIndexResp',
  'PreVote',
  'PreVoteResp',
] as const;

/** A message between members, with the names of `raftpb.Message`. */
export interface EtcdMessage {
  readonly type: (typeof TYPES)[number];
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  /** The number of entries. The entries themselves are read from the sender's disk. */
  readonly entries: number;
  readonly commit: number;
  readonly reject: boolean;
  readonly rejectHint: number;
  /** True for a request for votes after TimeoutNow. */
  readonly isTransfer?: boolean;
}

/** Decodes a `raftpb.Message`. Returns null if its type is unknown. */
export function decodeEtcdMessage(
  bytes: Uint8Array,
  names: EtcdMemberNameResolver,
): EtcdMessage | null {
  const fields = new ProtobufFields(bytes);
  const type = TYPES[fields.number(1)];
  if (type === undefined) return null;
  const snapshot = type === 'Snap' ? fields.message(9).message(2) : null;
  return {
    type,
    to: names.nameOf(fields.id(2)),
    from: names.nameOf(fields.id(3)),
    term: fields.number(4),
    logTerm: snapshot?.number(3) ?? fields.number(5),
    index: snapshot?.number(2) ?? fields.number(6),
    // Count entries only in an append. A read message also has an entry, but that holds only the read's ID.
    entries: type === 'App' ? fields.all(7).length : 0,
    commit: fields.number(8),
    reject: fields.number(10) === 1,
    rejectHint: fields.number(11),
    isTransfer: type === 'Vote' && fields.text(12) === 'CampaignTransfer',
  };
}

/** The last index that a request with entries or a snapshot covers. */
export const lastIndexOfEtcdMessage = ({ index, entries }: EtcdMessage): number => index + entries;
