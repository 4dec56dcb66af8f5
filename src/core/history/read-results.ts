import type { Fact } from '../simulation/facts.js';

/** What a read returned to its client. */
export interface ReadResult {
  readonly key: string;
  /** The key's value, or null if the key had none. */
  readonly value: string | null;
  /** The log index that the reply names. */
  readonly index: number;
}

/** Returns the key that a command reads, or null for a write. */
export const keyReadBy = (command: string): string | null =>
  /^GET (\S+)$/.exec(command)?.[1] ?? null;

/** Returns the result in a successful reply to a read, or null for any other fact. */
export function readResultOf(fact: Fact): ReadResult | null {
  if (fact.kind !== 'client-answered' || !('index' in fact.answer)) return null;
  const key = keyReadBy(fact.command);
  return key === null ? null : { key, value: fact.answer.result, index: fact.answer.index };
}
