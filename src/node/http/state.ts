import { membersOf } from '../../core/raft/configuration.js';
import { configurationOf, hasFixedMembers, roleOf } from '../../core/raft/node.js';
import { now } from './clock.js';
import type { Served } from './served.js';

/** Up to `limit` entries from the index `from` on. */
interface LogPart {
  readonly from: number;
  readonly limit: number;
}

/**
 * Body of `GET /state`: the state with the names of Figure 2, and derived values. Times in ms, deadlines relative to
 * now.
 */
export function stateOf(
  { server, settings, boot, past, faults }: Served,
  allowsFaults: boolean,
  { from, limit }: LogPart,
) {
  const { node, machine, sessions } = server;
  const { leadership, electionTimer, log } = node;
  const first = Math.max(from, log.start + 1);
  const configuration = configurationOf(node);
  const peers = [...settings.peers].filter(
    ([id]) => log.configured === null || membersOf(configuration).includes(id),
  );
  const time = now();
  const fromNow = (timer: { readonly deadline: number } | null | undefined) =>
    timer ? timer.deadline - time : null;
  return {
    id: node.id,
    role: roleOf(node),
    currentTerm: node.currentTerm,
    votedFor: node.votedFor,
    ...(log.snapshot && {
      lastIncludedIndex: log.start,
      lastIncludedTerm: log.snapshot.lastIncludedTerm,
    }),
    log: log.slice(first, Math.min(first + limit - 1, log.length)),
    lastLogIndex: node.log.length,
    commitIndex: node.commitIndex,
    lastApplied: node.lastApplied,
    ...(leadership !== null && {
      nextIndex: leadership.nextIndex,
      matchIndex: leadership.matchIndex,
    }),
    leaderId: node.leaderId,
    electionDeadline: fromNow(electionTimer),
    heartbeatDeadline: fromNow(leadership?.heartbeatTimer),
    machine,
    ...(Object.keys(sessions).length > 0 && { sessions }),
    ...(!hasFixedMembers(node) && { configuration }),
    peers: Object.fromEntries(peers.map(([id, url]) => [id, url.origin])),
    heartbeatInterval: settings.heartbeatInterval,
    electionTimeout: settings.electionTimeout,
    boot,
    seq: past.last,
    now: time,
    ...faults,
    allowsFaults,
  };
}

export type State = ReturnType<typeof stateOf>;
