import type { RaftFact } from '../../core/raft/facts.js';
import { say } from '../texts.js';

type Of<Kind extends RaftFact['kind']> = Extract<RaftFact, { kind: Kind }>;

/** The end of a compared log. */
export const ending = (index: number, term: number) =>
  index === 0 ? say('was-empty') : say('ended', { index, term });

const refusal = (f: Of<'vote-refused'>) => {
  if (f.reason === 'stale-term') return [say('vote-term-over', f), say('is-in-term', f)];
  if (f.reason === 'already-voted') {
    return [
      say(f.votedFor === f.node ? 'voted-for-itself' : 'voted-for-another', f),
      say('one-vote', f),
    ];
  }
  if (f.reason !== 'log-behind') return [];
  const logs = {
    ...f,
    theirs: ending(f.lastLogIndex, f.lastLogTerm),
    own: ending(f.ownLastLogIndex, f.ownLastLogTerm),
  };
  return f.despite === undefined
    ? [say('log-behind', f), say('logs-ended', logs), say('later-log', f)]
    : [say('log-up-to-date-wrong', f), say('logs-ended-wrong', logs)];
};

/** Texts about elections: a title for each fact, then its reasons. */
export const elections = {
  'election-started': (f: Of<'election-started'>) => {
    const ms = Math.round(f.waited);
    const values = { ...f, ms };

    return [
      say('starts-election', f),
      f.rule === 'candidates-4'
        ? say(f.waited > 0 ? 'no-majority-within' : 'no-majority-so-far', values)
        : say(f.waited > 0 ? 'timer-ran-out' : 'timer-ran-out-at-once', values),
      f.term === f.before
        ? say('same-term', f)
        : say(f.asked === 0 ? 'new-term-alone' : 'new-term', f),
    ];
  },
  'votes-requested-again': (f: Of<'votes-requested-again'>) => [
    say('asks-again', f),
    say('no-answer-yet', f),
  ],
  'vote-granted': (f: Of<'vote-granted'>) => {
    const title = say(f.votedFor === f.candidate ? 'confirms-vote' : 'votes-for', f);
    if (f.despite === 'already-voted') {
      return [title, say('voted-already-wrong', { ...f, votedFor: f.votedFor ?? '' })];
    }
    if (f.despite === 'log-behind') return [title, say('log-behind-wrong', f)];
    const why = say(f.votedFor === null ? 'vote-was-free' : 'had-asked', f);
    return f.restartsTimer ? [title, why, say('timer-reset', f)] : [title, why];
  },
  'vote-refused': (f: Of<'vote-refused'>) =>
    f.resetsTimer === undefined ? refusal(f) : [...refusal(f), say('timer-reset-wrong', f)],
  'vote-counted': (f: Of<'vote-counted'>) => {
    const title = !f.granted
      ? say('hears-refusal', f)
      : say(f.again && f.despite !== 'twice' ? 'hears-vote-again' : 'counts-vote', f);
    if (f.despite === undefined) return [title];
    return f.despite === 'twice'
      ? [title, say('counted-twice-wrong', f)]
      : [title, say('old-vote-wrong', { ...f, requestTerm: f.despite.requestTerm })];
  },
  'became-leader': (f: Of<'became-leader'>) => {
    if (f.votes === 0) return [say('leads', f)];
    return f.despite === undefined
      ? [say('wins', f), say('is-majority', f)]
      : [
          say('wins-wrong', f),
          say(f.despite === 'late-vote' ? 'late-vote-wrong' : 'too-few-votes-wrong', f),
        ];
  },
  'term-adopted': (f: Of<'term-adopted'>) => [
    say(
      f.role === 'follower'
        ? 'learns-term'
        : f.role === 'leader'
          ? 'steps-down'
          : 'gives-up-candidacy',
      f,
    ),
    say('was-in-term', f),
    say('higher-term-wins', f),
  ],
  'leader-recognised': (f: Of<'leader-recognised'>) => [say('follows', f), say('is-leader', f)],
  'reply-ignored': (f: Of<'reply-ignored'>) =>
    f.reason === 'older-term'
      ? [say('ignores-late-reply', f), say('reply-of-older-term', f)]
      : [say('no-longer-needs-vote', f), say('late-vote', f)],
};
