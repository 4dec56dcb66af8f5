import { parseCommand } from '../kv/command.js';
import { valueOf } from '../kv/machine.js';
import { sessionOf } from '../server/state.js';
import type { Fact } from '../simulation/facts.js';
import {
  broken,
  UNSEEN,
  type Clients,
  type Safety,
  type Sight,
  type Sighted,
} from './safety-state.js';

const noting = (safety: Safety, part: Partial<Clients>): Safety => ({
  ...safety,
  clients: { ...safety.clients, ...part },
});

/**
 * With snapshots and sessions, the same entries no longer imply the same state, so the states are compared too.
 * `before` is the safety state from before the server applied its latest entries.
 */
export function checkState(safety: Safety, before: Safety, server: Sighted, world: Sight): Safety {
  const {
    node: { id, lastApplied: index },
    machine,
  } = server;
  if (machine === undefined || index > safety.applied.length) return safety;
  const first = safety.applied.at(index);
  if (first === UNSEEN) return safety;
  if (index > before.applied.length) {
    const seen = { ...safety, applied: safety.applied.with(index, { ...first, machine }) };
    return checkOnce(seen, before.applied.length + 1, server, world);
  }
  const other = first.machine ?? machine;
  // After another violation, different states are to be expected.
  if (other === machine || safety.violations.length > 0) return safety;
  const key = [...Object.keys(other), ...Object.keys(machine)].find(
    (one) => valueOf(other, one) !== valueOf(machine, one),
  );
  if (key === undefined) return safety;
  const differs = { key, values: [valueOf(other, key), valueOf(machine, key)] } as const;
  return broken(safety, world, 'state-machine-safety', [first.node, id], first.entry.term, index, {
    differs,
  });
}

/** D§6.3: a retry is not executed again. If it is, the server's session names its index. */
function checkOnce(
  safety: Safety,
  from: number,
  { node, sessions = {} }: Sighted,
  world: Sight,
): Safety {
  return safety.applied.slice(from).reduce((seen, { entry: { term, session } }, i) => {
    if (session === undefined) return seen;
    const [{ client, sequence }, index] = [session, from + i];
    const last = seen.clients.numbers.get(client);
    if (last === undefined || sequence > last.sequence) {
      return noting(seen, {
        numbers: new Map(seen.clients.numbers).set(client, { sequence, index }),
      });
    }
    if (sequence < last.sequence || sessionOf(sessions, client)?.index !== index) return seen;
    const nodes = [seen.applied.at(last.index).node, node.id];
    return broken(seen, world, 'exactly-once', nodes, term, index, { first: last.index });
  }, safety);
}

/** D§6.4: a read is at least as new as every reply that was given before it began. */
export function checkReads(safety: Safety, fact: Fact, world: Sight): Safety {
  const { newest, reads } = safety.clients;
  if (fact.kind === 'client-asked') {
    // A local read may be stale, and a retry gets its first reply.
    const isPromised =
      keyOf(fact.command, 'read') !== null && fact.read !== 'local' && fact.client === undefined;
    return isPromised
      ? noting(safety, { reads: [...reads, { ...newest, call: fact.call }] })
      : safety;
  }
  if (fact.kind !== 'client-answered') return safety;
  const { call, node, command, answer } = fact;
  const read = reads.find((one) => one.call === call);
  const seen = noting(safety, {
    reads: reads.filter((one) => one !== read),
    newest:
      'index' in answer && answer.index > newest.index ? { index: answer.index, node } : newest,
  });
  const key = keyOf(command, 'read');
  if (read === undefined || key === null || !('index' in answer)) return seen;
  const missed = seen.applied
    .slice(answer.index + 1, read.index)
    .findLastIndex(({ entry }) => keyOf(entry.command, 'write') === key);
  if (missed < 0) return seen;
  const index = answer.index + 1 + missed;
  const machine = seen.applied.slice(index).find((one) => one.machine !== undefined)?.machine;
  if (machine === undefined || valueOf(machine, key) === answer.result) return seen;
  const differs = { key, values: [valueOf(machine, key), answer.result] } as const;
  return broken(seen, world, 'fresh-reads', [read.node, node], answer.term, index, { differs });
}

/** The key that a command reads or writes; null if it does not. */
function keyOf(text: string, does: 'read' | 'write'): string | null {
  const parsed = parseCommand(text);
  return parsed.ok && (parsed.command.do === 'GET') === (does === 'read')
    ? parsed.command.key
    : null;
}
