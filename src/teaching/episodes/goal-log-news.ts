/* The writes and log repairs in one turn of a lesson's goal. */
import type { Moment } from '../../core/history/moment.js';
import { outcomesSince, listOpenWrites } from '../../core/history/record/run-record.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { connectedFollowers } from '../../core/simulation/reachable-nodes.js';
import { findLeader, findServer, rulesOf, type World } from '../../core/simulation/world.js';
import { recentFacts } from '../explain/recent-facts.js';

/** `servers` are the servers that the news is about. For a write, they are those that store it. */
export type LogNews = { readonly leader: NodeId; readonly servers: readonly NodeId[] } & (
  | { readonly kind: 'deleted' | 'keptExtra' }
  | {
      readonly kind:
        | 'committed'
        | 'uncommitted'
        | 'lost'
        | 'copied'
        | 'copiedOlder'
        | 'applied'
        | 'notApplied';
      readonly command: string;
    }
  | {
      readonly kind: 'stuck';
      readonly command: string;
      readonly needed: number;
      readonly total: number;
    }
);

interface EntryPosition {
  readonly index: number;
  readonly term: number;
}

const holdersOf = ({ servers }: World, { index, term }: EntryPosition): readonly NodeId[] =>
  servers
    .filter(({ node: { log } }) => log.has(index) && log.at(index).term === term)
    .map(({ id }) => id);

/** Lists what happened to the logs between two moments, and why an entry is not committed, applied or deleted. */
export function listLogNews(start: Moment, end: Moment): readonly LogNews[] {
  const leader = findLeader(end.world)?.node;
  if (leader === undefined) return [];
  const writes = writeNews(start, end);
  const isAboutLeadersWrite = writes.some((one) => one.leader === leader.id);
  return [
    ...repairNews(start, end, leader),
    ...writes,
    ...lastEntryNews(start.world, end.world, leader).filter(
      ({ kind }) => kind === 'notApplied' || !isAboutLeadersWrite,
    ),
  ].filter(({ servers }) => servers.length > 0);
}

function writeNews(start: Moment, { world, record, safety }: Moment): readonly LogNews[] {
  const commit = outcomesSince(record, start.world.events).find(
    ({ kind }) => kind === 'committed-write',
  );
  const committed =
    commit?.kind === 'committed-write'
      ? commit.writes.slice(-1).map((write): LogNews => ({
          kind: 'committed',
          leader: commit.leader,
          command: write.command,
          servers: holdersOf(world, write),
        }))
      : [];
  const open = world.servers.flatMap(({ id: leader, status, node }): LogNews | [] => {
    const [entry, index] = [node.log.last(), node.log.length];
    const isLeading = status === 'up' && node.leadership !== null;
    if (!isLeading || entry?.term !== node.currentTerm || node.commitIndex === index) return [];
    const about = {
      leader,
      command: entry.command,
      servers: holdersOf(world, { ...entry, index }),
    };
    const total = world.servers.length;
    // An old leader can accept a write that is lost from the start, which has no outcome until the next commit.
    const isLost =
      entry.term < (safety.committed.last()?.entry.term ?? 0) &&
      (index > safety.committed.length || safety.committed.at(index).entry.term !== entry.term);
    if (isLost) return { kind: 'lost', ...about };
    const write = listOpenWrites(record).find(
      (one) => one.index === index && one.term === entry.term,
    );
    return write?.stuckBy === null
      ? { kind: 'uncommitted', ...about }
      : { kind: 'stuck', ...about, total, needed: rulesOf(world).majority(total) };
  });
  return [...committed, ...open];
}

function repairNews(start: Moment, end: Moment, leader: RaftNode): readonly LogNews[] {
  const deleters = [...recentFacts(end, start.world.events)].flatMap(({ fact }) =>
    fact.kind === 'entries-deleted' ? fact.node : [],
  );
  const longer = connectedFollowers(end.world, leader).filter(
    ({ log }) => log.length > leader.log.length,
  );
  return [
    { kind: 'deleted', leader: leader.id, servers: [...new Set(deleters)].toSorted() },
    { kind: 'keptExtra', leader: leader.id, servers: longer.map(({ id }) => id) },
  ];
}

/** Says who has received or applied the leader's last entry, and who still waits to hear that it is committed. */
function lastEntryNews(before: World, after: World, leader: RaftNode): readonly LogNews[] {
  const [entry, index] = [leader.log.last(), leader.log.length];
  if (entry === undefined) return [];
  const about = { leader: leader.id, command: entry.command };
  const [had, have] = [
    holdersOf(before, { ...entry, index }),
    holdersOf(after, { ...entry, index }),
  ];
  const received = have.filter((id) => !had.includes(id));
  if (leader.commitIndex < index)
    return [
      {
        kind: entry.term < leader.currentTerm ? 'copiedOlder' : 'copied',
        ...about,
        servers: received,
      },
    ];
  const hasApplied = (world: World, id: NodeId): boolean =>
    (findServer(world, id)?.node.lastApplied ?? 0) >= index;
  // A restarted server only applies again what it had applied before.
  const followers = connectedFollowers(before, leader)
    .map(({ id }) => id)
    .filter(
      (id) => had.includes(id) && !hasApplied(before, id) && findServer(after, id)?.status === 'up',
    );
  return [
    { kind: 'copied', ...about, servers: received },
    { kind: 'applied', ...about, servers: followers.filter((id) => hasApplied(after, id)) },
    { kind: 'notApplied', ...about, servers: followers.filter((id) => !hasApplied(after, id)) },
  ];
}
