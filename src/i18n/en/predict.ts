import type {
  DecisionOutcome,
  TableByDecisionAndOutcome,
  PredictionQuestion,
} from '../../teaching/explain/predictions/prediction-question.js';
import type { DecidingValues } from '../../teaching/explain/predictions/deciding-values.js';
import type { SuggestedSituation } from '../../teaching/explain/predictions/question-selection.js';
import type { PredictionRefutation } from '../../teaching/explain/predictions/prediction-refutation.js';
import {
  wrongPredictionPhrase,
  predictionQuestionPhrase,
  type DecidingValuePhrase,
  type WrongPredictionPhrase,
  type PredictionQuestionPhrase,
} from '../describe/predict.js';
import { formatPhrase, formatPhrases } from '../phrases.js';
import {
  enCapabilityOutcomes,
  enCapabilityQuestions,
  enCapabilityReasons,
  enCapabilityRefutations,
} from './capability-predictions.js';
import { defineEnglishTemplates } from './grammar.js';

const votes = {
  granted: 'Yes, it votes for the candidate.',
  'stale-term': 'No, that term is over.',
  'already-voted': 'No, it is in that term and voted for another candidate.',
  'log-behind': 'No, its own log is more up to date.',
};

const logs = { empty: 'empty', ending: 'index {index}, term {term}' } as const;

/** The questions before each decision. */
const questionTexts = defineEnglishTemplates<PredictionQuestionPhrase>()({
  'asked-for-vote':
    '{from} (log: {log}) asks {node} for its vote in term {term}. What does {node} reply?',
  'asked-for-support':
    '{from} (log: {log}) asks {node} for a pre-vote for term {term}. What does {node} reply?',
  'got-support': '{to}, in term {term}, would vote for {node} in a new term. What does {node} do?',
  'got-no-support': '{to}, in term {term}, would not vote for {node}. What does {node} do?',
  'got-vote': '{to} replies to {node}: voteGranted true, term {term}. What does {node} do?',
  'got-no-vote': '{to} replies to {node}: voteGranted false, term {term}. What does {node} do?',
  'sent-entries':
    '{from} leads term {term} and sends {entries} to {node}, with prevLogIndex {prevLogIndex} and prevLogTerm {prevLogTerm}. What does {node} reply?',
  accepted:
    '{to} replies to {node}: success up to index {index}. Does {node} commit entry {index}?',
  rejected: '{to} replies to {node}: rejected, term {term}. What does {node} do?',
  'a-heartbeat': 'a heartbeat',
  entries: '{count} {count|entry|entries}',
  ...logs,
  ...enCapabilityQuestions,
});

/** The state of the server that decides. */
const valueTexts = defineEnglishTemplates<DecidingValuePhrase>()({
  term: '{node} is in term {term}.',
  vote: 'It voted for {votedFor}.',
  'no-vote': 'It has not voted in this term.',
  'empty-log': 'Its log is empty.',
  'log-end': 'Its log ends at index {index}, term {term}.',
  invited: 'A leader asked the candidate to take over.',
  'is-leader': 'It is a leader, which counts as hearing from one.',
  'no-contact': 'It remembers no contact with a leader.',
  contact: 'It heard from a leader {ms} ms ago, and under {limit} ms counts as recent.',
  'contact-or-restart':
    'It heard from a leader or restarted {ms} ms ago, and under {limit} ms counts as recent contact.',
  entry: 'Its entry {index} is from term {term}.',
  overlap: 'At index {index}, it has term {term} and the request has term {sent}.',
  votes: 'So far, it has the vote of {ids}.',
  'match-indexes': 'Before this reply, matchIndex is {matches}.',
  match: '{index} for {id}',
  voters: 'Its set of voters is {ids}.',
  'joint-voters': 'The old set of voters is {ids}, and the new set is {next}.',
  'no-commit': 'Its commitIndex is 0.',
  'last-commit': 'Its commitIndex is {index}, and that entry is from term {term}.',
  lease: 'Its lease lasts another {ms} ms.',
  'no-lease': 'No lease covers this read.',
  confirmations: 'So far, the read is confirmed by {ids}.',
  'catching-up': 'It is waiting for new servers to catch up.',
  configuration: 'Its latest configuration is entry {index}.',
  'no-session': 'Before this entry, it has no session for {client}.',
  session: 'Before this entry, {client}’s highest request number is {sequence}.',
});

/** Why a prediction was wrong. */
const refutationTexts = defineEnglishTemplates<WrongPredictionPhrase>()({
  'still-in-term': 'Term {term} is not over: {node} is still in it.',
  'later-term': 'Term {term} is higher than {node}’s own, {own}.',
  free: '{node} has not voted in term {term} yet.',
  same: '{node} voted for this same candidate, {from}, in term {term}.',
  'up-to-date': '{from}’s log ({last}) is at least as up to date as {node}’s ({own}).',
  'nothing-before': 'Here prevLogIndex is 0, so there is no previous entry to check.',
  matches: 'At index {index}, {node} has an entry from term {term}.',
  'no-conflict': '{node} has no entry that conflicts with the request.',
  votes: '{count} of {size} votes is a majority.',
  fewer: '{node} has {votes} of the {needed} votes it needs.',
  copies: '{count} of {size} servers have entry {index}: a majority.',
  'own-term': 'The entry at index {index} is from {node}’s own term, {term}.',
  'no-higher': 'The reply’s term, {term}, is not higher than {node}’s own, {own}.',
  ...enCapabilityRefutations,
  ...logs,
});

/** The mode in which the user predicts each decision. */
export const enPredict = {
  title: 'Predict',
  waits:
    'The run will pause and ask you to predict the next decision. If every server already follows a leader, send a request or break something.',
  suggest: (action: string) =>
    `Routine questions that you have mastered are now skipped. ${action}`,
  situations: {
    'split-vote': 'For a new question, pause and time out two followers.',
    'outdated-candidate':
      'For a new question, start with all servers running. Crash a follower and commit a write. Then pause, restart the follower and time it out.',
    'two-leaders':
      'For a new question, start with all servers running. Cut off the leader and send it a write. Send another write to the next leader, then reconnect the old one.',
  } satisfies Record<SuggestedSituation, string>,
  alsoHolds: 'That reason also holds, but another rule is checked first.',
  score: (right: number, answers: number) => `${right} of ${answers} right`,
  show: 'Show it',
  goOn: 'Continue',
  right: 'Right.',
  wrong: 'No, this is what happens:',
  shown: 'This is what happens:',
  yours: 'your answer',
  happens: 'this happens',
  correctRaft: (outcome: string | undefined, bug: string) =>
    outcome === undefined
      ? `Correct Raft would do none of these. Here the code has a bug: ${bug}.`
      : `In correct Raft, the answer is “${outcome}” But this code has a bug: ${bug}.`,
  trueOfCorrectRaft: 'True of correct Raft, but not here.',

  /** Formats the prediction question for a message that is about to arrive. The user can see the message's contents. */
  ask: (question: PredictionQuestion): string =>
    formatPhrase(questionTexts, predictionQuestionPhrase(question)),

  decidingValues: (values: DecidingValues): string => formatPhrases(valueTexts, values),

  outcomes: {
    ...enCapabilityOutcomes,
    vote: votes,
    voteWithLeaderCheck: {
      ...votes,
      'has-leader': 'No, it recently heard from a leader.',
    },
    preVote: {
      granted: 'Yes, it would vote for the candidate.',
      'stale-term': 'No, it is already in that term or a later one.',
      'log-behind': 'No, its own log is more up to date.',
      'has-leader': 'No, it recently heard from a leader.',
    },
    append: {
      accepted: 'Accepted: nothing in its log conflicts.',
      replaced: 'Accepted, and it deletes conflicting entries.',
      'stale-term': 'Rejected: that term is over.',
      'no-match': 'Rejected: it doesn’t have the previous entry.',
    },
    election: {
      leads: 'It becomes leader.',
      waits: 'It stays a candidate.',
      'steps-down': 'It gives up, because it sees a higher term.',
    },
    commit: {
      commits: 'Yes, it commits the entry.',
      'too-few': 'Not yet: no majority is known to have it.',
      'earlier-term': 'Not yet: a majority is known to have it, but it is from an earlier term.',
    },
    refusal: {
      'tries-again': 'It lowers nextIndex and tries again.',
      'steps-down': 'It steps down, because it sees a higher term.',
    },
  } satisfies TableByDecisionAndOutcome<string>,

  /** The reason why an answer was wrong. */
  whyWrong: (question: PredictionQuestion, refutation: PredictionRefutation): string =>
    formatPhrase(refutationTexts, wrongPredictionPhrase(question, refutation)),

  /** The reason for an outcome, if the event itself does not say it. */
  because: {
    ...enCapabilityReasons,
    waits:
      'It does not have a majority of all voters yet. If it still has none when its election timer runs out, it tries again in the next term (Raft paper §5.2).',
    'too-few':
      'The leader and the followers that have confirmed the entry must form a majority (Raft paper §5.3).',
    'earlier-term':
      'An entry from an earlier term can be overwritten even when a majority has it (Figure 8). The leader can commit such an entry only together with one from its own term (Raft paper §5.4.2).',
  } as Readonly<Partial<Record<DecisionOutcome, string>>>,
};

export type PredictWords = typeof enPredict;
