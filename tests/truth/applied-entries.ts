import { applyKvCommand } from '../../src/core/kv/machine.js';
import type { World } from '../../src/core/simulation/world.js';

/** An entry that a node has applied, and its result. */
export interface AppliedEntry {
  readonly index: number;
  readonly command: string;
  readonly result: string | null;
}

/** The entries applied between two worlds, from each node's earlier state. Retries are left out. */
export function appliedSince(before: World, after: World): readonly AppliedEntry[] {
  return after.servers.flatMap(({ id, node }, i) => {
    const was = before.servers[i];
    const from = was?.node.lastApplied ?? 0;
    if (was === undefined || node.lastApplied <= from || node.log.start > from) return [];
    let { machine } = was;
    const lastSequences = new Map(
      Object.entries(was.sessions.toRecord()).map(([client, { sequence }]) => [client, sequence]),
    );
    const forgets =
      node.leadership === null && before.oddities.mistakes[id] === 'sessions-of-the-leader';
    return node.log.slice(from + 1, node.lastApplied).flatMap(({ command, session }, at) => {
      if (session && session.sequence <= (lastSequences.get(session.client) ?? -1)) return [];
      if (session && !forgets) lastSequences.set(session.client, session.sequence);
      const outcome = applyKvCommand(machine, command);
      ({ machine } = outcome);
      return [{ index: from + at + 1, command, result: outcome.result }];
    });
  });
}
