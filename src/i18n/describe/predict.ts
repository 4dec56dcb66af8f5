import type { BeyondDecided } from '../../teaching/explain/capability-questions.js';
import type { MessageQuestion, Question } from '../../teaching/explain/question.js';
import type { Refutation } from '../../teaching/explain/refutation.js';
import { say, type Saying, type SayingsOf } from '../texts.js';

const ending = (index: number, term: number) =>
  index === 0 ? say('empty') : say('ending', { index, term });

/** The question about a message that is about to arrive. The user can see its contents. */
const askAbout = ({ node, exchange }: MessageQuestion) => {
  if (exchange.path === '/request_vote') {
    const { from, to, request, reply } = exchange;
    if (reply?.body == null) {
      const log = ending(request.lastLogIndex, request.lastLogTerm);
      return say('asked-for-vote', { node, from, term: request.term, log });
    }
    const { term, voteGranted } = reply.body;
    return say(voteGranted ? 'got-vote' : 'got-no-vote', { node, to, term });
  }
  if (exchange.path === '/pre_vote') {
    const { from, to, request, reply } = exchange;
    if (reply?.body == null) {
      const log = ending(request.lastLogIndex, request.lastLogTerm);
      return say('asked-for-support', { node, from, term: request.term, log });
    }
    const { term, voteGranted } = reply.body;
    return say(voteGranted ? 'got-support' : 'got-no-support', { node, to, term });
  }
  const { from, to, request, reply } = exchange;
  if (reply?.body == null) {
    const { length } = request.entries;
    const entries = length === 0 ? say('a-heartbeat') : say('entries', { count: length });
    return say('sent-entries', { ...request, node, from, entries });
  }
  return reply.body.success
    ? say('accepted', { node, to, index: request.prevLogIndex + request.entries.length })
    : say('rejected', { node, to, term: reply.body.term });
};

type Asking<Q> = Q extends BeyondDecided ? Saying<Q['decision'], Q['given']> : never;

const ask = (question: Question) => {
  if (!('given' in question)) return askAbout(question);
  if (question.decision === 'backup' && question.given.conflictIndex === 0)
    return say('backup-short', question.given);
  if (question.decision === 'jointVote' && !question.given.granted)
    return say('jointVote-denied', question.given);
  return say(question.decision, question.given) as Asking<BeyondDecided>;
};

/** The reason why an outcome did not happen. */
const against = ({ node, exchange }: Question, r: Refutation) => {
  const from = exchange?.from ?? '';
  switch (r.kind) {
    case 'not-over':
      return say(r.own === r.term ? 'still-in-term' : 'later-term', { ...r, node, from });
    case 'up-to-date':
      return say('up-to-date', {
        node,
        from,
        last: ending(r.last.index, r.last.term),
        own: ending(r.own.index, r.own.term),
      });
    case 'matches':
      return r.index === 0 ? say('nothing-before') : say('matches', { ...r, node });
    case 'free':
    case 'same':
      return say(r.kind, { ...r, node, from });
    case 'votes':
      return say('votes', r);
    case 'fewer':
      return say('fewer', { ...r, node });
    case 'copies':
      return say('copies', r);
    case 'own-term':
      return say('own-term', { ...r, node });
    case 'no-higher':
      return say('no-higher', { ...r, node });
    case 'still-in-log':
    case 'not-that-far':
    case 'nothing-after':
    case 'ends-differ':
      return say(r.kind, { ...r, node });
    case 'counts':
      return say('counts', { ...r, node });
    case 'counts-both':
      return say('counts-both', { ...r, node });
    default:
      return say(r.kind, { node });
  }
};

export type AskSaying = SayingsOf<{ ask: typeof ask }>;
export type AgainstSaying = SayingsOf<{ against: typeof against }>;

export const askSaying: (question: Question) => AskSaying = ask;
export const againstSaying: (question: Question, refutation: Refutation) => AgainstSaying = against;
