import { isIntegerText, parseKvCommand } from './command.js';

/** The replicated state machine, equal on all nodes that have applied the same entries. */
export type KvState = Readonly<Record<string, string>>;

export const EMPTY_KV_STATE: KvState = Object.freeze({});

/** The value that was read, written or deleted; null if there was none. */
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
      return { machine: { ...machine, [command.key]: command.value }, result: command.value };
    case 'ADD': {
      const before = getKvValue(machine, command.key) ?? '0';
      if (!isIntegerText(before)) return { machine, result: null };
      const sum = `${BigInt(before) + BigInt(command.value)}`;
      return { machine: { ...machine, [command.key]: sum }, result: sum };
    }
    case 'DEL': {
      const { [command.key]: _, ...others } = machine;
      return { machine: others, result: getKvValue(machine, command.key) };
    }
  }
}

export function getKvValue(machine: KvState, key: string): string | null {
  return Object.hasOwn(machine, key) ? (machine[key] ?? null) : null;
}
