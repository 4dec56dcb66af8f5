/*
 * Chooses the keys that Values compares, and reads them from every server. It looks at a limited number of keys and
 * entries, so its cost does not grow with the run.
 */
import { parseKvCommand } from '../../../../core/kv/command.js';
import type { NodeId } from '../../../../core/raft/node.js';
import { roleOrStatusOf, type RaftServer } from '../../../../core/server/raft-server.js';
import type { RecentApplication } from './recent-applications.js';

/** A server whose values are known. */
export interface KnownMachine {
  readonly server: RaftServer;
  readonly applied: RecentApplication | null;
}

export interface ValueCell {
  /** Null if the server has no such key. */
  readonly value: string | null;
  /** Set if the entries that were just applied have changed the value. If the `old` one is unknown, they have written it. */
  readonly change: { readonly old?: string | null; readonly index: number | null } | null;
  /** The servers that have another value, although both lead, or both have applied the same number of entries. */
  readonly rivals: readonly NodeId[];
}

/** One key, or one client's session (D§6.3), on every server. */
export interface ValueColumn {
  readonly kind: 'key' | 'client';
  readonly name: string;
  readonly cells: ReadonlyMap<NodeId, ValueCell>;
}

/** No row has room for more keys. The same number of each server's last entries is searched for recent keys. */
const MAX_COLUMNS = 24;

/**
 * Lists the columns from the most to the least important: those that have just changed, those in which rivals differ,
 * recently written keys, other keys, and clients. `placeholders` are commands whose values are not shown.
 */
export function listValueColumns(
  machines: readonly KnownMachine[],
  placeholders: ReadonlySet<string>,
): readonly ValueColumn[] {
  const writes = new Map(machines.map(({ server }) => [server.id, listRecentWrites(server)]));
  const keys = [
    ...[...writes.values()]
      .flat()
      .toSorted((a, b) => b.index - a.index)
      .map(({ key }) => key),
    ...machines.flatMap(({ server }) => server.machine.someKeys(MAX_COLUMNS + placeholders.size)),
  ];
  const clients = machines.flatMap(({ server }) => server.sessions.someKeys(MAX_COLUMNS));

  function readColumn(kind: ValueColumn['kind'], name: string): ValueColumn {
    function read({ machine, sessions }: RaftServer): string | null {
      const value = kind === 'key' ? machine.get(name) : sessions.get(name)?.sequence.toString();
      return value === undefined || (kind === 'key' && placeholders.has(`SET ${name} = ${value}`))
        ? null
        : value;
    }
    const values = machines.map(({ server }) => read(server));
    const cells = machines.map(({ server, applied }, i): [NodeId, ValueCell] => {
      const value = values[i] ?? null;
      const old = applied?.before ? read(applied.before) : value;
      const write = writes.get(server.id)?.find(({ key }) => kind === 'key' && key === name);
      const index = applied && write && write.index >= applied.from ? write.index : null;
      const rivals = machines
        .filter((other, j) => values[j] !== value && shouldAgree(server, other.server))
        .map((other) => other.server.id);
      const written = applied?.before === null && index !== null ? { index } : null;
      return [server.id, { value, change: old === value ? written : { old, index }, rivals }];
    });
    return { kind, name, cells: new Map(cells) };
  }

  return [
    ...[...new Set(keys)].map((key) => readColumn('key', key)),
    ...[...new Set(clients)].map((client) => readColumn('client', client)),
  ]
    .filter((column) => someCell(column, ({ value, change }) => value !== null || change !== null))
    .toSorted((a, b) => importanceOf(b) - importanceOf(a))
    .slice(0, MAX_COLUMNS);
}

const someCell = ({ cells }: ValueColumn, test: (cell: ValueCell) => boolean): boolean =>
  [...cells.values()].some(test);

function importanceOf(column: ValueColumn): number {
  if (column.kind === 'client') return 0;
  if (someCell(column, ({ change }) => change !== null)) return 3;
  return someCell(column, ({ rivals }) => rivals.length > 0) ? 2 : 1;
}

/** A follower that is merely behind is no rival. */
const shouldAgree = (a: RaftServer, b: RaftServer): boolean =>
  a.node.lastApplied === b.node.lastApplied ||
  (roleOrStatusOf(a) === 'leader' && roleOrStatusOf(b) === 'leader');

/** Lists the writes among a server's last applied entries, newest first. */
function listRecentWrites({ node: { log, lastApplied } }: RaftServer) {
  const writes: { readonly key: string; readonly index: number }[] = [];
  const last = Math.min(lastApplied, log.length);
  for (let index = last; index > Math.max(log.start, last - MAX_COLUMNS); index--) {
    const parsed = parseKvCommand(log.at(index).command);
    if (parsed.ok && parsed.command.do !== 'GET') writes.push({ key: parsed.command.key, index });
  }
  return writes;
}

/** Counts a server's keys and clients, without the values of placeholders. */
export function countValues(
  { machine, sessions }: RaftServer,
  placeholders: ReadonlySet<string>,
): number {
  const hidden = [...placeholders].filter((command) => {
    const [, key = '', , value] = command.split(' ');
    return machine.get(key) === value;
  });
  return machine.size - hidden.length + sessions.size;
}
