import type { RaftFact } from '../../core/raft/facts.js';
import { figure2, type Rules } from '../../core/raft/rules.js';
import type { Step as Taken } from '../../core/raft/step-context.js';
import type { Detail, EventName, Step } from '../traces/trace.js';
import type { Case } from './case.js';
import { differencesIn } from './checks.js';
import type { Divergence } from './finding.js';
import { isYes, lateVoteBy, recorded, type Known } from './known.js';
import { committableIn } from './log-checks.js';
import { refused, saysYes, taken } from './reference-step.js';
import { isInstalledUnseen } from './snapshot-checks.js';

/** A step, with the state known before it. */
export interface Heard {
  readonly before: Known;
  readonly step: Step;
}

const ALONE: readonly EventName[] = ['command', 'snapshot', 'other', 'stop'];

interface Comparison {
  /** True if enough was known for the comparison. */
  readonly isJudged: boolean;
  readonly differences: readonly Divergence[];
  /** The known state after the step. */
  readonly after: Known;
}

/** Compares a step with a node that follows these rules. */
export function compare(
  heard: Heard,
  tells: ReadonlySet<Detail>,
  rules: Rules = figure2,
): Comparison {
  const { before, step } = heard;
  const { event, reply } = step;
  const comparison = compareWith(taken(before, step, rules), heard, tells, rules);
  const { differences } = comparison;
  if (differences.length === 0 || event !== 'request' || reply !== null) return comparison;
  // The reply, if there was one, is unknown. Some implementations don't reply when they reject a request.
  const silent = compareWith(refused(before, step, rules), heard, tells, rules);
  return silent.differences.length <= differences.length ? silent : comparison;
}

function compareWith(
  outcome: Taken | null,
  { before, step }: Heard,
  tells: ReadonlySet<Detail>,
  rules: Rules,
): Comparison {
  const { state } = step;
  const should = outcome?.node ?? before.node;
  const now = recorded(should, state);
  const one: Case = { before, step, is: state, was: before.node, should, now, tells, rules };
  const wrongYes = outcome === null ? null : wrongYesIn(one, outcome);
  const isJudged = outcome !== null || ALONE.includes(step.event);
  const wrong = wrongYes ?? withheldVoteIn(one);
  const differences = isInstalledUnseen(one)
    ? []
    : wrong !== null
      ? [wrong]
      : isJudged
        ? differencesIn(one)
        : [];
  const committable = Math.max(committableIn(one), now.commitIndex);
  const lateVote = lateVoteBy(before, step, now.currentTerm);
  // A term that is reported for the first time may not be new.
  const joinedIn =
    before.joinedIn !== null && before.state.currentTerm === undefined
      ? now.currentTerm
      : before.joinedIn;
  const after = { node: now, state, step, joinedIn, committable, lateVote };
  return { isJudged, differences, after };
}

/** Finds a request that the server accepted although correct Raft would reject it. */
function wrongYesIn({ step: { reply }, was, tells }: Case, outcome: Taken): Divergence | null {
  if (reply === null || !isYes(reply) || outcome.reply === null || isYes(outcome.reply)) {
    return null;
  }
  const refusal = outcome.facts.find(isRefusal);
  // Its own commands may have extended its log while it led.
  const restsOnLog = refusal?.reason !== 'stale-term' && refusal?.reason !== 'already-voted';
  const isUnsure = restsOnLog && was.leadership !== null && !tells.has('command');
  if (refusal === undefined || isUnsure) return null;
  return refusal.kind === 'vote-refused'
    ? { kind: 'vote-given', refusal }
    : { kind: 'entries-accepted', refusal };
}

/**
 * RequestVote 2: a candidate that asks again for a vote it already has gets it again, as long as there is no leader.
 */
function withheldVoteIn({ before, step, was }: Case): Divergence | null {
  const { event, request, reply } = step;
  if (event !== 'request' || request?.path !== '/request_vote' || reply === null) return null;
  const { candidateId: candidate, term } = request.body;
  const hasVote = before.state.votedFor === candidate && before.state.currentTerm === term;
  const isOpen =
    was.leaderId === null && before.joinedIn !== term && before.state.log !== undefined;
  return hasVote && isOpen && !isYes(reply) && saysYes(before, step)
    ? { kind: 'vote-withheld', candidate, term }
    : null;
}

/** A rejection by the rules of Figure 2. */
type Refusal = Exclude<
  Extract<RaftFact, { kind: 'vote-refused' | 'append-refused' }>,
  { rule: 'check-quorum' | 'learners' }
>;

const isRefusal = (fact: RaftFact): fact is Refusal =>
  (fact.kind === 'vote-refused' && fact.rule.startsWith('request-vote')) ||
  fact.kind === 'append-refused';
