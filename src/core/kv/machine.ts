import { isWholeNumber, parseCommand } from './command.js';

/** The replicated state machine, equal on all nodes that have applied the same entries. */
export type Machine = Readonly<Record<string, string>>;

export const emptyMachine: Machine = Object.freeze({});

/** The value that was read, written or deleted; null if there was none. */
export interface Applied {
  readonly machine: Machine;
  readonly result: string | null;
}

/** Applies a command from the log. An invalid command changes nothing, so that all nodes agree on its result too. */
export function applyCommand(machine: Machine, text: string): Applied {
  const parsed = parseCommand(text);
  if (!parsed.ok) return { machine, result: null };
  const { command } = parsed;
  switch (command.do) {
    case 'GET':
      return { machine, result: valueOf(machine, command.key) };
    case 'SET':
      return { machine: { ...machine, [command.key]: command.value }, result: command.value };
    case 'ADD': {
      const before = valueOf(machine, command.key) ?? '0';
      if (!isWholeNumber(before)) return { machine, result: null };
      const sum = `${BigInt(before) + BigInt(command.value)}`;
      return { machine: { ...machine, [command.key]: sum }, result: sum };
    }
    case 'DEL': {
      const { [command.key]: _, ...others } = machine;
      return { machine: others, result: valueOf(machine, command.key) };
    }
  }
}

export function valueOf(machine: Machine, key: string): string | null {
  return Object.hasOwn(machine, key) ? (machine[key] ?? null) : null;
}
