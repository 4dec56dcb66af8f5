import type { CapabilityDecision } from '../../teaching/explain/predictions/capability-predictions.js';
import type {
  MessagePredictionQuestion,
  PredictionQuestion,
} from '../../teaching/explain/predictions/prediction-question.js';
import type { DecidingValues } from '../../teaching/explain/predictions/deciding-values.js';
import type { PredictionRefutation } from '../../teaching/explain/predictions/prediction-refutation.js';
import { phrase, type Phrase, type PhrasesReturnedBy } from '../phrases.js';

const logEndPhrase = (index: number, term: number) =>
  index === 0 ? phrase('empty') : phrase('ending', { index, term });

/** Returns the prediction question for a message that is about to arrive. The user can see the message's contents. */
const messageQuestionPhrase = ({ node, exchange }: MessagePredictionQuestion) => {
  if (exchange.path !== '/append_entries') {
    const { from, to, request, reply } = exchange;
    const isPreVote = exchange.path === '/pre_vote';
    if (reply?.body == null) {
      const log = logEndPhrase(request.lastLogIndex, request.lastLogTerm);
      const values = { node, from, term: request.term, log };
      return phrase(isPreVote ? 'asked-for-support' : 'asked-for-vote', values);
    }
    const { term, voteGranted } = reply.body;
    if (isPreVote)
      return phrase(voteGranted ? 'got-support' : 'got-no-support', { node, to, term });
    return phrase(voteGranted ? 'got-vote' : 'got-no-vote', { node, to, term });
  }
  const { from, to, request, reply } = exchange;
  if (reply?.body == null) {
    const { length } = request.entries;
    const entries = length === 0 ? phrase('a-heartbeat') : phrase('entries', { count: length });
    return phrase('sent-entries', { ...request, node, from, entries });
  }
  return reply.body.success
    ? phrase('accepted', { node, to, index: request.prevLogIndex + request.entries.length })
    : phrase('rejected', { node, to, term: reply.body.term });
};

type PhraseForQuestion<Q> = Q extends CapabilityDecision
  ? Phrase<Q['decision'], Q['given']>
  : never;

export const predictionQuestionPhrase = (question: PredictionQuestion) => {
  if (!('given' in question)) return messageQuestionPhrase(question);
  if (question.decision === 'backup' && question.given.conflictIndex === 0)
    return phrase('backup-short', question.given);
  if (question.decision === 'confirmation' && !question.given.isSentAfterRead)
    return phrase('confirmation-earlier', question.given);
  if (question.decision === 'jointVote' && !question.given.granted)
    return phrase('jointVote-denied', question.given);
  return phrase(question.decision, question.given) as PhraseForQuestion<CapabilityDecision>;
};

/** Explains why the outcome that the user predicted did not happen. */
export const wrongPredictionPhrase = (
  { node, exchange }: PredictionQuestion,
  refutation: PredictionRefutation,
) => {
  const from = exchange?.from ?? '';
  switch (refutation.kind) {
    case 'not-over':
      return phrase(refutation.own === refutation.term ? 'still-in-term' : 'later-term', {
        ...refutation,
        node,
        from,
      });
    case 'up-to-date':
      return phrase('up-to-date', {
        node,
        from,
        last: logEndPhrase(refutation.last.index, refutation.last.term),
        own: logEndPhrase(refutation.own.index, refutation.own.term),
      });
    case 'matches':
      return refutation.index === 0
        ? phrase('nothing-before')
        : phrase('matches', { ...refutation, node });
    case 'free':
    case 'same':
      return phrase(refutation.kind, { ...refutation, node, from });
    case 'votes':
      return phrase('votes', refutation);
    case 'fewer':
      return phrase('fewer', { ...refutation, node });
    case 'copies':
      return phrase('copies', refutation);
    case 'own-term':
      return phrase('own-term', { ...refutation, node });
    case 'no-higher':
      return phrase('no-higher', { ...refutation, node });
    case 'still-in-log':
    case 'not-that-far':
    case 'nothing-after':
    case 'ends-differ':
      return phrase(refutation.kind, { ...refutation, node });
    case 'counts':
      return phrase('counts', { ...refutation, node });
    case 'counts-both':
      return phrase('counts-both', { ...refutation, node });
    default:
      return phrase(refutation.kind, { node });
  }
};

export type PredictionQuestionPhrase = PhrasesReturnedBy<{ ask: typeof predictionQuestionPhrase }>;
export type DecidingValuePhrase = PhrasesReturnedBy<{ values: () => DecidingValues }>;
export type WrongPredictionPhrase = PhrasesReturnedBy<{ against: typeof wrongPredictionPhrase }>;
