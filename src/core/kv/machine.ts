import { isWholeNumber, parseCommand } from './command.js';

/** The replicated state machine, equal on all nodes that have applied the same entries. */
export type Machine = Readonly<Record<string, string>>;

export const emptyMachine: Machine = Object.freeze({});

/** The value that was read, written or deleted; null if there was none. */
export interface Applied {
  readonly machine: Machine;
  readonly result: string | null;
}

interface Done {
  readonly machine: Machine;
  readonly text: string;
  readonly applied: Applied;
}

/**
 * Cache of recent commands with the machine they were applied to. Other servers soon do the same, and then share the
 * result.
 */
const done: Done[] = [];
const REMEMBERED = 4;
let carriedOut = 0;

/** Applies a command from the log. An invalid command changes nothing, so that all nodes agree on its result too. */
export function applyCommand(machine: Machine, text: string): Applied {
  for (const known of done) {
    if (known.machine === machine && known.text === text) return known.applied;
  }
  const applied = carryOut(machine, text);
  done[carriedOut++ % REMEMBERED] = { machine, text, applied };
  return applied;
}

function carryOut(machine: Machine, text: string): Applied {
  const parsed = parseCommand(text);
  if (!parsed.ok) return { machine, result: null };
  const { command } = parsed;
  switch (command.do) {
    case 'GET':
      return { machine, result: valueOf(machine, command.key) };
    case 'SET':
      return { machine: withKey(machine, command.key, command.value), result: command.value };
    case 'ADD': {
      const before = valueOf(machine, command.key) ?? '0';
      if (!isWholeNumber(before)) return { machine, result: null };
      const sum = `${BigInt(before) + BigInt(command.value)}`;
      return { machine: withKey(machine, command.key, sum), result: sum };
    }
    case 'DEL': {
      const { [command.key]: _, ...others } = machine;
      return { machine: others, result: valueOf(machine, command.key) };
    }
  }
}

/** The spread can define any key, even `__proto__`; assigning to an existing key takes half the time. */
function withKey(machine: Machine, key: string, value: string): Machine {
  if (!Object.hasOwn(machine, key)) return { ...machine, [key]: value };
  const changed: Record<string, string> = { ...machine };
  changed[key] = value;
  return changed;
}

export function valueOf(machine: Machine, key: string): string | null {
  return Object.hasOwn(machine, key) ? (machine[key] ?? null) : null;
}
