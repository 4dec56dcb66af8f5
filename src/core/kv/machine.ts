import { isIntegerText, parseKvCommand } from './command.js';
import { PersistentMap } from '../util/persistent-map.js';

/** The replicated state machine, equal on all nodes that have applied the same entries. */
export type KvState = PersistentMap<string>;

export const EMPTY_KV_STATE: KvState = PersistentMap.empty;

/** The state after a command. `result` is the value that was read, written or deleted, or null if there was none. */
export interface KvApplyResult {
  readonly machine: KvState;
  readonly result: string | null;
}

/** Applies a command from the log. An invalid command changes nothing, so that all nodes agree on its result too. */
export function applyKvCommand(machine: KvState, text: string): KvApplyResult {
  const parsed = parseKvCommand(text);
  if (!parsed.ok) return { machine, result: null };
  const { command } = parsed;
  switch (command.do) {
    case 'GET':
      return { machine, result: getKvValue(machine, command.key) };
    case 'SET':
      return { machine: machine.set(command.key, command.value), result: command.value };
    case 'ADD': {
      const before = getKvValue(machine, command.key) ?? '0';
      if (!isIntegerText(before)) return { machine, result: null };
      const sum = `${BigInt(before) + BigInt(command.value)}`;
      return { machine: machine.set(command.key, sum), result: sum };
    }
    case 'DEL':
      return { machine: machine.delete(command.key), result: getKvValue(machine, command.key) };
  }
}

export function getKvValue(machine: KvState, key: string): string | null {
  return machine.get(key) ?? null;
}
