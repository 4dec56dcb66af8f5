import { say } from '../texts.js';
import {
  countedInBoth,
  ending,
  isAmongVoters,
  lastHeard,
  share,
  type Of,
} from './capabilities/parts.js';

const electionReason = (f: Of<'election-started'>) => {
  if (f.rule === 'pre-vote') return say('has-support', f);
  if (f.rule === 'transfer') return say('was-asked-to-lead', f);
  const values = { ...f, ms: Math.round(f.waited) };
  return f.rule === 'candidates-4'
    ? say(f.waited > 0 ? 'no-majority-within' : 'no-majority-so-far', values)
    : say(f.waited > 0 ? 'timer-ran-out' : 'timer-ran-out-at-once', values);
};

const winAmongVoters = (f: Of<'became-leader'>) => {
  const title = say('wins-among', { ...f, share: share(f.votes, f.clusterSize, f) });
  if (f.despite === 'late-vote') return [title, say('late-vote-wrong', f)];
  return f.old === undefined
    ? [title, say(f.despite ? 'too-few-votes-wrong' : 'is-majority', f)]
    : [title, say(f.despite ? 'one-majority-wrong' : 'both-majorities', f)];
};

const refusal = (f: Of<'vote-refused'>) => {
  if (f.reason === 'not-a-voter') return [say('denies-non-voter', f), say('non-voter-wrong', f)];
  if (f.reason === 'has-leader') {
    return [
      f.leader === f.node
        ? say('ignores-as-leader', f)
        : say('ignores-for-leader', { ...f, heard: lastHeard(f) }),
      say(f.despite === undefined ? 'cannot-depose' : 'adopts-term-wrong', f),
    ];
  }
  if (f.reason === 'stale-term') return [say('vote-term-over', f), say('is-in-term', f)];
  if (f.reason === 'already-voted') {
    return [
      say(f.votedFor === f.node ? 'voted-for-itself' : 'voted-for-another', f),
      say('one-vote', f),
    ];
  }
  const logs = {
    ...f,
    theirs: ending(f.lastLogIndex, f.lastLogTerm),
    own: ending(f.ownLastLogIndex, f.ownLastLogTerm),
  };
  return f.despite === undefined
    ? [say('log-behind', f), say('logs-ended', logs), say('later-log', f)]
    : [say('log-up-to-date-wrong', f), say('logs-ended-wrong', logs)];
};

/** Phrases about elections: a title for each fact, then its reasons. */
export const elections = {
  'election-started': (f: Of<'election-started'>) => [
    say('starts-election', f),
    electionReason(f),
    f.term === f.before
      ? say('same-term', f)
      : say(f.asked === 0 ? 'new-term-alone' : 'new-term', f),
  ],
  'votes-requested-again': (f: Of<'votes-requested-again'>) =>
    f.isPreVote
      ? [say('asks-for-support-again', f)]
      : [say('asks-again', f), say('no-answer-yet', f)],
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
    f.resetsTimer === undefined || f.reason === 'has-leader' || f.reason === 'not-a-voter'
      ? refusal(f)
      : [...refusal(f), say('timer-reset-wrong', f)],
  'vote-counted': (f: Of<'vote-counted'>) => {
    const title = !f.granted
      ? say('hears-refusal', f)
      : say(f.again && f.despite !== 'twice' ? 'hears-vote-again' : 'counts-vote', f);
    const count = countedInBoth(f) ?? [title];
    if (f.despite === undefined) return count;
    return f.despite === 'twice'
      ? [...count, say('counted-twice-wrong', f)]
      : [...count, say('old-vote-wrong', { ...f, requestTerm: f.despite.requestTerm })];
  },
  'became-leader': (f: Of<'became-leader'>) => {
    if (isAmongVoters(f) && (f.votes > 0 || f.despite !== undefined)) return winAmongVoters(f);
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
  'leader-recognised': (f: Of<'leader-recognised'>) => [
    say('follows', f),
    say(f.bySnapshot ? 'sent-snapshot' : 'is-leader', f),
  ],
  'reply-ignored': (f: Of<'reply-ignored'>) => {
    switch (f.reason) {
      case 'older-term':
        return [say('ignores-late-reply', f), say('reply-of-older-term', f)];
      case 'election-over':
        return [say('no-longer-needs-vote', f), say('late-vote', f)];
      case 'asked-already':
        return [say('no-longer-asks', f), say('answer-is-no-vote', f)];
    }
  },
};
