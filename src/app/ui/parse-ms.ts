import { isInRange, type NumberRange } from '../../core/simulation/settings.js';

const WHOLE_MS = /^(\d+|[1-9]\d{0,2}(?:[, ]\d{3})+)\s*(?:ms|毫秒)?$/i;

/** Reads a typed time such as "160 ms" or "1,500". Returns null unless it is a whole number within the limits. */
export function parseMs(text: string, limits: NumberRange): number | null {
  const digits = WHOLE_MS.exec(text.normalize('NFKC').trim())?.[1];
  if (digits === undefined) return null;
  const ms = Number(digits.replaceAll(/\D/g, ''));
  return isInRange(ms, limits) ? ms : null;
}
