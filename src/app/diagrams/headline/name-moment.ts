import type { RunPoint } from '../../../core/history/run-point.js';
import type { RunSource } from '../../../core/history/run-source.js';
import type { Words } from '../../../i18n/en/words.js';
import { chooseStepSubject } from '../../../teaching/headline/step-subject.js';
import { findLatestRound } from '../../../teaching/spans/span-events.js';
import { summarizeSpan } from '../../../teaching/spans/summarize-span.js';
import { formatMs } from '../../ui/formatting.js';
import { headlineForMoment, formatSubject } from './headline-content.js';

/**
 * Names a point of a branch by its event, in quotation marks, because events chosen by hand all share one time. Only a
 * point that has not been played yet is named by its time.
 */
export function nameMoment(
  run: RunSource,
  branch: number,
  { at: time, events }: RunPoint,
  words: Words,
): string {
  const { world } = run.branch(branch).tip;
  if (events !== undefined && events > world.events) return words.headline.atTime(formatMs(time));
  const moment = events === undefined ? run.atTime(branch, time) : run.at(branch, events);
  if (moment.world.events === 0) return words.headline.start;
  const round = findLatestRound(
    { at: (count) => run.at(branch, count), peek: (one) => run.next(branch, one) },
    moment,
  );
  const { title } =
    round.length > 1
      ? formatSubject(chooseStepSubject(summarizeSpan(round)), words)
      : headlineForMoment(moment, words);
  return `“${title.replace(/\.$/, '')}”`;
}
