import { parseKvCommand } from '../kv/command.js';
import type { Moment } from './moment.js';

/** A read that has got its reply. */
interface AnsweredRead {
  readonly command: string;
  /** The event at which the client sent it. */
  readonly askedInEvent: number;
  /** The last entry that the server had applied, and the value that it returned. */
  readonly index: number;
  readonly result: string | null;
}

/**
 * True if a read returned an outdated value (dissertation §6.4). This means that it missed a write of another value,
 * although the write was confirmed to a client before the read began.
 */
export function isStaleRead({ answers, safety }: Moment, read: AnsweredRead): boolean {
  const parsedRead = parseKvCommand(read.command);
  if (!parsedRead.ok) return false;
  for (let i = answers.length; i >= 1; i--) {
    const { event, fact } = answers.at(i);
    if (event >= read.askedInEvent || fact.kind !== 'client-answered') continue;
    const parsed = parseKvCommand(fact.command);
    if (!parsed.ok || !('index' in fact.answer)) continue;
    const { index, result } = fact.answer;
    // A reply that does not match the applied entries is from an earlier cluster of this run.
    const isFromThisCluster =
      index <= safety.applied.length && safety.applied.at(index).entry.command === fact.command;
    if (index <= read.index || !isFromThisCluster) return false;
    if (parsed.command.key !== parsedRead.command.key) continue;
    if (parsed.command.do === 'DEL') return read.result !== null;
    // Skip an ADD without a result, because it changed nothing.
    if (result !== null) return result !== read.result;
  }
  return false;
}
