/*
 * Chooses the reason on a page or a slide. For example, a step explains a win with "That is a majority", but a page whose
 * reader has not seen the election names the voters.
 */
import type { Moment } from '../../core/history/moment.js';
import type { RunPoint } from '../../core/history/run-point.js';
import { chooseReason, firstReason } from './choose-reason.js';
import type { Reason } from './subject-reasons.js';
import { listFactReasons } from './reasons/fact-reasons.js';
import { listCoveringReasons, listLeftOutReasons } from './reasons/page-reasons.js';
import type { HeadlineSubject } from './subject.js';

/** `previous` is the point of the previous page, after which the reader has seen no step. */
export function choosePageReason(
  subject: HeadlineSubject,
  moment: Moment,
  previous: RunPoint = { at: 0, events: 0 },
): Reason | null {
  const own = chooseReason(subject, moment);
  return firstReason(
    [
      ...listLeftOutReasons(subject, moment),
      ...listCoveringReasons(subject, own?.kind, moment, previous),
      own,
      ...(subject.kind === 'action' ? listFactReasons(subject.action.fact) : []),
    ],
    moment,
  );
}
