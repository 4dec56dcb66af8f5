/*
 * Chooses the one reason under a title: the first in the subject's list that applies, and that states no rule which this
 * run can break. For example, a win usually gets "That is a majority, and each server has one vote, so nobody else can win
 * term 2." After a server has lost its disk, it could vote twice, so the next reason is used: "That is a majority."
 */
import type { Moment } from '../../core/history/moment.js';
import type { Fact } from '../../core/simulation/facts.js';
import { isRuleIntact } from './intact-rules.js';
import { listFactReasons } from './reasons/fact-reasons.js';
import { listReasons, type Reason } from './subject-reasons.js';
import type { HeadlineSubject } from './subject.js';

type ReasonList = readonly (Reason | false | null | undefined | '')[];

/** Returns the first reason of a list that applies at a moment. */
export const firstReason = (list: ReasonList, moment: Moment): Reason | null =>
  list.find((one): one is Reason => !!one && isRuleIntact(one.kind, moment)) ?? null;

export const chooseReason = (subject: HeadlineSubject, moment: Moment): Reason | null =>
  firstReason(listReasons(subject, moment), moment);

/** Returns the reason that Why?, Inspect and Predict give for a single fact. */
export const chooseFactReason = (fact: Fact, moment: Moment): Reason | null =>
  firstReason(listFactReasons(fact), moment);
