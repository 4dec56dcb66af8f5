import { SLOT_LENGTH, type RunAxis } from '../../../../core/history/run-axis.js';
import type { TimeWindow } from '../../../store/state/app-state.js';

/** Standstills belong to one story if the clock ran for at most this many ms between them. */
const MAX_GAP_MS = 300;
/** More events than this are not legible in one picture. */
const MAX_EVENTS = 200;

/** Returns the part of the axis that was made by hand around a position, or null if the clock ran there. */
export function rangeMadeByHand({ standstills }: RunAxis, position: number): TimeWindow | null {
  const begun = standstills.filter((one) => one.from <= position);
  const last = begun.at(-1);
  if (last === undefined || position - last.to > MAX_GAP_MS) return null;
  const first = begun.findLast((one, i) => one.from - (begun[i - 1]?.to ?? -Infinity) > MAX_GAP_MS);
  const maxLength = MAX_EVENTS * SLOT_LENGTH;
  const from = Math.max((first ?? last).from, position - maxLength);
  return [from, Math.min(from + maxLength, Math.max(position, last.to))];
}
