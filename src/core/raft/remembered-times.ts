import type { LeaderCapabilityState, RaftNode } from './node.js';

type TimeConverter = (time: number) => number;

/** Converts every time that a node remembers, such as its last contact with each server. Its timers stay as they are. */
export function mapRememberedTimes(node: RaftNode, convert: TimeConverter): RaftNode {
  const { leaderHeardAt, leadership } = node;
  return {
    ...node,
    leaderHeardAt: leaderHeardAt === null ? null : convert(leaderHeardAt),
    leadership: leadership && {
      ...leadership,
      sent: mapValues(leadership.sent, (sent) => ({
        ...sent,
        since: convert(sent.since),
        at: convert(sent.at),
      })),
      beyond: leadership.beyond && mapCapabilityTimes(leadership.beyond, convert),
    },
  };
}

function mapCapabilityTimes(
  state: LeaderCapabilityState,
  convert: TimeConverter,
): LeaderCapabilityState {
  const { since, heardAt, transfer, reads, catchUp } = state;
  return {
    ...state,
    since: convert(since),
    heardAt: mapValues(heardAt, convert),
    transfer: transfer && {
      ...transfer,
      since: convert(transfer.since),
      until: convert(transfer.until),
    },
    reads: reads.map((read) => ({ ...read, askedAt: convert(read.askedAt) })),
    ...(catchUp && { catchUp: { ...catchUp, since: convert(catchUp.since) } }),
  };
}

const mapValues = <T>(
  values: Readonly<Record<string, T>>,
  convert: (value: T) => T,
): Record<string, T> =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [key, convert(value)]));
