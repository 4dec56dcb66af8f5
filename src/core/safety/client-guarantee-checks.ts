import { parseKvCommand } from '../kv/command.js';
import { getKvValue } from '../kv/machine.js';
import type { Fact } from '../simulation/facts.js';
import { checkExactlyOnce } from './exactly-once.js';
import {
  withViolation,
  COMPACTED_ENTRY_PLACEHOLDER,
  type ClientGuaranteeState,
  type SafetyCheckerState,
  type SafetyCheckedCluster,
  type SafetyCheckedServer,
} from './safety-state.js';

const withClientHistory = (
  safety: SafetyCheckerState,
  part: Partial<ClientGuaranteeState>,
): SafetyCheckerState => ({
  ...safety,
  clients: { ...safety.clients, ...part },
});

/**
 * Checks that servers have the same key-value state at the same index. With snapshots and sessions, equal entries do
 * not guarantee this. `before` is the checker's state before the server applied its latest entries.
 */
export function checkSameKvState(
  safety: SafetyCheckerState,
  before: SafetyCheckerState,
  oldServer: SafetyCheckedServer,
  server: SafetyCheckedServer,
  world: SafetyCheckedCluster,
): SafetyCheckerState {
  const { machine } = server;
  const { id, lastApplied: index } = server.node;
  if (machine === undefined || index > safety.applied.length) return safety;
  const first = safety.applied.at(index);
  if (first === COMPACTED_ENTRY_PLACEHOLDER) return safety;
  if (index > before.applied.length) {
    const state = { ...safety, applied: safety.applied.with(index, { ...first, machine }) };
    return checkExactlyOnce(state, before.applied.length + 1, oldServer, server, world);
  }
  const firstMachine = first.machine ?? machine;
  // Skip the comparison after another violation, because the states are then expected to differ.
  if (firstMachine === machine || safety.violations.length > 0) return safety;
  const key = firstMachine.findDifferentKey(machine);
  if (key === null) return safety;
  const values = [getKvValue(firstMachine, key), getKvValue(machine, key)] as const;
  const nodes = [first.node, id];
  return withViolation(safety, world, 'state-machine-safety', nodes, first.entry.term, index, {
    differs: { key, values },
  });
}

/** Checks that a read is at least as new as every reply that was sent before it began (D§6.4). */
export function checkFreshReads(
  safety: SafetyCheckerState,
  fact: Fact,
  world: SafetyCheckedCluster,
): SafetyCheckerState {
  const { newest, reads } = safety.clients;
  if (fact.kind === 'client-asked') {
    // Do not check local reads, which may be stale, or reads with a session, whose retries get the original reply.
    const mustBeFresh =
      accessedKey(fact.command, 'read') !== null &&
      fact.read !== 'local' &&
      fact.client === undefined;
    return mustBeFresh
      ? withClientHistory(safety, { reads: [...reads, { ...newest, call: fact.call }] })
      : safety;
  }
  if (fact.kind !== 'client-answered') return safety;
  const { call, node, command, answer } = fact;
  const read = reads.find((candidate) => candidate.call === call);
  const state = withClientHistory(safety, {
    reads: reads.filter((candidate) => candidate !== read),
    newest:
      'index' in answer && answer.index > newest.index ? { index: answer.index, node } : newest,
  });
  const key = accessedKey(command, 'read');
  if (read === undefined || key === null || !('index' in answer)) return state;
  const missed = state.applied
    .slice(answer.index + 1, read.index)
    .findLastIndex(({ entry }) => accessedKey(entry.command, 'write') === key);
  if (missed < 0) return state;
  const index = answer.index + 1 + missed;
  const machine = state.applied
    .slice(index)
    .find((candidate) => candidate.machine !== undefined)?.machine;
  if (machine === undefined || getKvValue(machine, key) === answer.result) return state;
  const differs = { key, values: [getKvValue(machine, key), answer.result] } as const;
  return withViolation(state, world, 'fresh-reads', [read.node, node], answer.term, index, {
    differs,
  });
}

/** The key that a command reads or writes; null if it does not. */
function accessedKey(text: string, access: 'read' | 'write'): string | null {
  const parsed = parseKvCommand(text);
  if (!parsed.ok) return null;
  const commandAccess = parsed.command.do === 'GET' ? 'read' : 'write';
  return commandAccess === access ? parsed.command.key : null;
}
