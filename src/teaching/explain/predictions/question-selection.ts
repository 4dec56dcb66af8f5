import {
  lastIndexSent,
  type DecisionOutcome,
  type PredictionQuestion,
} from './prediction-question.js';

/** The outcomes that come up in every election and every write of a healthy cluster. */
const ROUTINE_OUTCOMES: ReadonlySet<DecisionOutcome> = new Set([
  'granted',
  'waits',
  'leads',
  'accepted',
  'too-few',
  'commits',
]);

const RIGHT_ANSWERS_PER_ROUTINE = 2;

/** The situations that Predict suggests, easiest first, each with the outcomes that it leads to. */
const SUGGESTIONS = [
  { name: 'split-vote', outcomes: ['already-voted'] },
  { name: 'outdated-candidate', outcomes: ['log-behind', 'has-leader'] },
  { name: 'two-leaders', outcomes: ['replaced'] },
] as const;

export type SuggestedSituation = (typeof SUGGESTIONS)[number]['name'];

/** Decides whether to ask a question. `mastered` has the questions that the user has answered correctly. */
export function isWorthAsking(
  question: PredictionQuestion,
  mastered: readonly PredictionQuestion[],
): boolean {
  const isRepeated = mastered.some((other) => questionKey(other) === questionKey(question));
  return !isRepeated && !isMasteredRoutine(question, mastered);
}

/**
 * Suggests a situation that leads to a new question, once a routine question is no longer asked. Returns null before
 * then, and when the user has been through all suggestions.
 */
export function suggestSituation(
  mastered: readonly PredictionQuestion[],
): SuggestedSituation | null {
  if (!mastered.some((question) => isMasteredRoutine(question, mastered))) return null;
  const known = new Set(mastered.map(({ outcome }) => outcome));
  return SUGGESTIONS.find(({ outcomes }) => !outcomes.some((one) => known.has(one)))?.name ?? null;
}

function isMasteredRoutine(
  question: PredictionQuestion,
  mastered: readonly PredictionQuestion[],
): boolean {
  const alike = mastered.filter((other) => kindOf(other) === kindOf(question));
  return ROUTINE_OUTCOMES.has(question.outcome) && alike.length >= RIGHT_ANSWERS_PER_ROUTINE;
}

/** Names a question's kind. It includes correct Raft's outcome, so that a bug's decision is a kind of its own. */
const kindOf = ({ decision, outcome, byPaper }: PredictionQuestion): string =>
  `${decision} ${outcome} ${byPaper}`;

/**
 * Returns a key that equivalent questions share. For example, if one request goes to several nodes and they decide
 * alike, the questions about their decisions have the same key.
 */
function questionKey(question: PredictionQuestion): string {
  if ('given' in question) return kindOf(question);
  const { request, from } = question.exchange;
  return [kindOf(question), request.term, from, lastIndexSent(question.exchange)].join(' ');
}
