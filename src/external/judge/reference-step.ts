import { figure2, type Rules } from '../../core/raft/rules.js';
import { step as take } from '../../core/raft/step.js';
import type { Step as Taken } from '../../core/raft/step-context.js';
import { isUntold, type Step } from '../traces/trace.js';
import { inputOf } from './input.js';
import { awaiting, isYes, TIMER, type Known } from './known.js';

/** Variants of the rules that allow for the choices a correct server may make. */
interface Lenient {
  /** Counts votes and copies without acting on a majority, because servers may lead or commit later than that. */
  readonly patient: Rules;
  /** Rejects everything, which is always safe. */
  readonly refusing: Rules;
  /** Accepts statements that only its log could verify. */
  readonly logless: Rules;
}

const lenient = new Map<Rules, Lenient>();

function lenientlyBy(rules: Rules): Lenient {
  const known = lenient.get(rules);
  if (known !== undefined) return known;
  const patient: Rules = { ...rules, majority: () => Infinity };
  const made = {
    patient,
    refusing: {
      ...patient,
      mayVoteFor: () => false,
      logMatches: () => false,
      isChecked: () => true,
    },
    logless: { ...patient, isUpToDate: () => true, logMatches: () => true },
  };
  lenient.set(rules, made);
  return made;
}

/**
 * The state of a node with these rules after the message of a step. It rejects what the server rejected, and knows only
 * what the file says. Null without a known message.
 */
export function taken(known: Known, step: Step, rules = figure2): Taken | null {
  if (step.reply !== null && !isYes(step.reply)) return refused(known, step, rules);
  const { patient, logless } = lenientlyBy(rules);
  return takenBy(known, step, step.state.log === undefined ? logless : patient);
}

/** The state of a node with these rules if it had rejected the message. */
export function refused(known: Known, step: Step, rules = figure2): Taken | null {
  const taken = takenBy(known, step, lenientlyBy(rules).refusing);
  const { request, state } = step;
  // Some implementations ignore candidates and their term while they hear from a leader (dissertation, §4.2.3).
  const isPutOff =
    taken !== null &&
    request?.path === '/request_vote' &&
    step.event === 'request' &&
    (state.currentTerm ?? Infinity) < taken.node.currentTerm;
  return isPutOff ? { ...taken, node: known.node } : taken;
}

/** True if a node with these rules would have accepted the message. */
export function saysYes(known: Known, step: Step, rules = figure2): boolean {
  const reply = takenBy(known, step, lenientlyBy(rules).patient)?.reply ?? null;
  return reply !== null && isYes(reply);
}

/** True if a request continues after an entry whose content is unknown. */
const isBeyondTold = ({ request, state }: Step) =>
  request?.path === '/append_entries' && isUntold(state, request.body.prevLogIndex);

/** Pre-votes and transfers decide only when an election starts, which is always safe. */
const isBeyondPaper = ({ event, request, state }: Step) =>
  request?.path === '/pre_vote' ||
  request?.path === '/timeout_now' ||
  (event === 'timeout' && state.isPreCandidate === true);

function takenBy({ node }: Known, step: Step, rules: Rules): Taken | null {
  const input = inputOf(step);
  if (input === null || isBeyondTold(step) || isBeyondPaper(step)) return null;
  const at = { now: step.at, electionTimeout: 1, heartbeatInterval: 1 };
  // A candidate no longer leads.
  const given =
    input.kind === 'deadline'
      ? { ...node, leadership: null, electionTimer: TIMER }
      : awaiting(node, step);
  try {
    return take(given, input, at, rules);
  } catch (error) {
    // A foreign state can be impossible, with an index past the end of the log.
    if (error instanceof RangeError) return null;
    throw error;
  }
}
