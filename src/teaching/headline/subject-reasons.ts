/*
 * Lists the reasons that each subject can have.
 *
 * Each list has the same order:
 * 1. A bug or an edited rule has changed the decision.
 * 2. Something on the screen seems to contradict the title or Raft, such as two leaders or a lost write.
 * 3. An obstacle keeps the attempt from succeeding.
 * 4. The cause in this run, with its values.
 * 5. Raft's general rule.
 */
import type { Moment } from '../../core/history/moment.js';
import { keyReadBy } from '../../core/history/read-results.js';
import type { SafetyViolation } from '../../core/safety/safety-state.js';
import { findLeaseBreakingTimeouts } from '../explain/violations/lease-breaking-timeouts.js';
import { because, type ReasonIn } from './reason.js';
import type { listApplyingReasons } from './reasons/applying-reasons.js';
import {
  listBugReasons,
  listSideDeviationReasons,
  listWrongStepReasons,
} from './reasons/bug-reasons.js';
import { listConclusionReasons, readReason } from './reasons/conclusion-reasons.js';
import { listEventReasons } from './reasons/event-reasons.js';
import type { listCoveringReasons, listLeftOutReasons } from './reasons/page-reasons.js';
import {
  listActionReasons,
  listNoOpReasons,
  listOutcomeReasons,
  listQuestionReasons,
} from './reasons/playing-reasons.js';
import {
  listDecisionReasons,
  listFailureReasons,
  listNoNewsReasons,
} from './reasons/round-reasons.js';
import type { HeadlineSubject, SubjectOf } from './subject.js';

export type Reason = ReasonIn<
  | typeof listReasons
  | typeof listLeftOutReasons
  | typeof listCoveringReasons
  | typeof listApplyingReasons
>;

export function listReasons(subject: HeadlineSubject, moment: Moment) {
  switch (subject.kind) {
    case 'violation':
      return listViolationReasons(subject, moment);
    case 'deviation':
      return listWrongStepReasons(subject);
    case 'event':
      return listEventReasons(subject, moment);
    case 'decision':
      return listDecisionReasons(subject, moment);
    case 'failed-election':
      return listFailureReasons(subject, moment);
    case 'no-news':
      return listNoNewsReasons(subject);
    case 'read':
      return listReadReasons(subject, moment);
    case 'action':
      return listActionReasons(subject, moment);
    case 'question':
      return listQuestionReasons(subject.question, null, moment);
    case 'outcome':
      return listOutcomeReasons(subject.outcome, moment);
    case 'no-op':
      return listNoOpReasons(subject, moment);
    case 'conclusion':
      return listConclusionReasons(subject.episode, moment);
  }
}

/** States the rule that a violation breaks. */
export function brokenRuleReason({ property, earlierLog, differs }: SafetyViolation) {
  if (earlierLog !== undefined) return because('rule-log-matching-over-time');
  const isAboutState = differs !== undefined && property !== 'fresh-reads';
  return because(isAboutState ? 'rule-same-state' : `rule-${property}`);
}

function listViolationReasons({ violation }: SubjectOf<'violation'>, moment: Moment) {
  const timeouts = findLeaseBreakingTimeouts(moment);
  const leasedRead = moment.world.event.facts.find(({ kind }) => kind === 'read-by-lease');
  const nodes = timeouts.map(({ node }) => node).toSorted();
  return [
    timeouts[0] &&
      because('lease-was-broken', { leader: timeouts[0].leader, nodes, count: nodes.length }),
    ...(leasedRead && moment.deviations.current?.bug ? listBugReasons(leasedRead) : []),
    ...listSideDeviationReasons(moment.deviations.current),
    brokenRuleReason(violation),
  ];
}

function listReadReasons({ facts, result }: SubjectOf<'read'>, { safety }: Moment) {
  const served = facts.find(
    (fact) =>
      fact.kind === 'read-confirmed' ||
      fact.kind === 'read-by-lease' ||
      fact.kind === 'read-locally',
  );
  const { committed } = safety;
  const logged =
    result.index > 0 && result.index <= committed.length ? committed.at(result.index) : null;
  return [
    served && readReason(served.kind, served.node),
    logged &&
      keyReadBy(logged.entry.command) === result.key &&
      readReason('committed', logged.node),
  ];
}
