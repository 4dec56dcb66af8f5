/*
 * Checks that a retried command is not executed again (D§6.3).
 *
 * One event can apply many entries, so the server's values are compared with those of a reference state machine that
 * skips every retry. Edited rules may also skip a new request, or execute one that a later request has overtaken.
 * Neither executes anything twice, so the check also reads which entries the server reported as skipped.
 */
import { parseKvCommand } from '../kv/command.js';
import { applyKvCommand, EMPTY_KV_STATE, type KvState } from '../kv/machine.js';
import {
  withViolation,
  COMPACTED_ENTRY_PLACEHOLDER,
  type SafetyCheckerState,
  type SafetyCheckedCluster,
  type SafetyCheckedServer,
} from './safety-state.js';

/** Checks the applied entries from the index `from` on, which `server` is the first to apply. */
export function checkExactlyOnce(
  safety: SafetyCheckerState,
  from: number,
  oldServer: SafetyCheckedServer,
  server: SafetyCheckedServer,
  world: SafetyCheckedCluster,
): SafetyCheckerState {
  let { numbers, executedAt } = safety.clients;
  let state = safety;
  let skipped: ReadonlySet<number> | undefined;
  let reference: KvState | null | undefined;
  for (let index = from; index <= safety.applied.length; index++) {
    const { term, command, session } = safety.applied.at(index).entry;
    if (session === undefined) continue;
    const { client, sequence } = session;
    if (sequence > (numbers.get(client) ?? -1)) numbers = numbers.set(client, sequence);
    skipped ??= indexesSkippedBy(server, world);
    if (skipped.has(index)) continue;
    const request = `${sequence} ${client}`;
    const first = executedAt.get(request);
    if (first === undefined) {
      executedAt = executedAt.set(request, index);
      continue;
    }
    if (reference === undefined) reference = runReferenceMachine(safety, from, oldServer);
    const isExecuted =
      server.sessions?.get(client)?.index === index || differsInKeyOf(command, reference, server);
    if (!isExecuted) continue;
    const nodes = [safety.applied.at(first).node, server.node.id];
    state = withViolation(state, world, 'exactly-once', nodes, term, index, { first });
  }
  if (skipped === undefined) return safety;
  return { ...state, clients: { ...state.clients, numbers, executedAt } };
}

function indexesSkippedBy(
  { node }: SafetyCheckedServer,
  { event }: SafetyCheckedCluster,
): ReadonlySet<number> {
  const skipped = new Set<number>();
  for (const fact of event?.facts ?? [])
    if (fact.kind === 'duplicate-skipped' && fact.node === node.id) skipped.add(fact.index);
  return skipped;
}

/**
 * Returns the values that correct sessions produce from the applied entries, starting at `from`. Returns null if a
 * recording lacks the entries or the values before them.
 */
function runReferenceMachine(
  { applied, clients }: SafetyCheckerState,
  from: number,
  oldServer: SafetyCheckedServer,
): KvState | null {
  let machine = from === 1 ? EMPTY_KV_STATE : applied.at(from - 1).machine;
  if (oldServer.node.lastApplied === from - 1) machine = oldServer.machine;
  if (machine === undefined) return null;
  let { numbers } = clients;
  for (const firstSeen of applied.slice(from)) {
    if (firstSeen === COMPACTED_ENTRY_PLACEHOLDER) return null;
    const { command, session } = firstSeen.entry;
    if (session !== undefined) {
      const { client, sequence } = session;
      // The server's session covers the requests from before a recording began.
      const recorded = oldServer.sessions?.get(client)?.sequence ?? -1;
      if (sequence <= Math.max(numbers.get(client) ?? -1, recorded)) continue;
      numbers = numbers.set(client, sequence);
    }
    machine = applyKvCommand(machine, command).machine;
  }
  return machine;
}

/** True if the server and the reference have different values for the key of a command. */
function differsInKeyOf(
  command: string,
  reference: KvState | null,
  { machine }: SafetyCheckedServer,
): boolean {
  const parsed = parseKvCommand(command);
  if (!parsed.ok || reference === null || machine === undefined) return false;
  return reference.get(parsed.command.key) !== machine.get(parsed.command.key);
}
