import { deepEqual } from 'fast-equals';
import type { Entry } from '../../../../core/raft/node.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';

type SentRequest = Pick<Exchange, 'path' | 'request'>;

/** A longer list shows only its first and last entry. */
const MAX_ENTRIES = 3;

/**
 * Lists the fields in which a request differs from the previous request, such as "term 1 → 2". If both values
 * abbreviate to the same text, only the field's name is listed.
 */
export function describeRequestChanges(
  { path, request }: SentRequest,
  previous: SentRequest | null,
): readonly string[] {
  if (previous?.path !== path) return [];
  return Object.entries(previous.request).flatMap(([field, old]: [string, unknown]) => {
    const current: unknown = Reflect.get(request, field);
    if (deepEqual(old, current)) return [];
    const [before, now] = [abbreviate(field, old), abbreviate(field, current)];
    return before === now ? field : `${field} ${before} → ${now}`;
  });
}

function abbreviate(field: string, value: unknown): string {
  if (field !== 'entries') return value instanceof Object ? '{…}' : String(value);
  const names = (value as readonly Entry[]).map(({ command }) => shortCommand(command));
  return `[${(names.length > MAX_ENTRIES ? [names[0], '…', names.at(-1)] : names).join(', ')}]`;
}
