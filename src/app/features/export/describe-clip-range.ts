import type { RunAxis, RunPoint } from '../../../core/history/run-axis.js';
import type { PictureExportWords } from '../../../i18n/en/picture-export.js';
import type { TimeWindow } from '../../store/state/app-state.js';
import { formatMs } from '../../ui/formatting.js';

/** Describes a part of the axis by the clock's times, and by the event's number where the clock stood still. */
export function describeClipRange(
  axis: RunAxis,
  [from, to]: TimeWindow,
  words: PictureExportWords['clip'],
): string {
  const [start, end] = [axis.pointAt(from), axis.pointAt(to)];
  if (start.events === undefined && end.events === undefined)
    return words.range(formatMs(start.time), formatMs(end.time));
  const describe = ({ time, events = 0 }: RunPoint): string =>
    axis.hasSlot(events) ? words.event(events, formatMs(time)) : words.time(formatMs(time));
  return words.between(describe(start), describe(end));
}
