import { say } from '../texts.js';
import { isAmongVoters, range, share, short, type Of } from './capabilities/parts.js';

const accepted = (f: Of<'append-accepted'>) => {
  const sent = range(f.prevLogIndex + 1, f.prevLogIndex + f.entries);
  if (f.entries === 0) return say('accepts-heartbeat', f);
  return f.stored === 0
    ? say('has-already', { ...f, range: sent })
    : say('stores', { ...f, range: range(f.from, f.from - 1 + f.stored) });
};

const commitTitle = (f: Of<'committed'>) => {
  if (isAmongVoters(f))
    return say('commits-among', { ...f, share: share(f.copies, f.clusterSize, f) });
  if (f.clusterSize === 1) return say('commits-alone', f);
  return say(f.to === f.from + 1 ? 'commits' : 'commits-all', f);
};

/** Phrases about logs: a title for each fact, then its reasons. */
export const replication = {
  'append-refused': (f: Of<'append-refused'>) => {
    if (f.reason === 'stale-term') {
      const said = [say('append-term-over', f), say('says-its-term', f)];
      return f.resetsTimer === undefined ? said : [...said, say('timer-reset-wrong', f)];
    }
    if (f.reason === 'no-entry') {
      return [
        say('no-entry-there', f),
        say(f.lastLogIndex === 0 ? 'log-empty-so-earlier' : 'last-index-so-earlier', f),
      ];
    }
    const values = { ...f, ownTerm: f.ownTerm ?? 0 };
    return [
      say('other-term-there', values),
      f.conflictIndex === undefined
        ? say('so-earlier', f)
        : say('tells-conflict', { ...values, conflictIndex: f.conflictIndex }),
    ];
  },
  'entries-deleted': (f: Of<'entries-deleted'>) => {
    const title = say(f.from === f.to ? 'deletes-entry' : 'deletes-entries', f);
    if (f.despite !== undefined) {
      return [title, say(f.despite === 'no-conflict' ? 'no-conflict-wrong' : 'tail-kept-wrong', f)];
    }
    const conflict = say('conflict', { ...f, leaderTerm: f.leaderTerm ?? 0 });
    return [title, conflict, say('leader-log-wins', f)];
  },
  'append-accepted': (f: Of<'append-accepted'>) => {
    const title = accepted(f);
    const { snapshot } = f;
    if (snapshot !== undefined && f.despite === undefined) {
      return [
        f.entries > 0 && f.stored === 0 ? say('stores-nothing', f) : title,
        say(f.prevLogIndex === snapshot ? 'snapshot-matches' : 'snapshot-covers', {
          ...f,
          snapshot,
        }),
      ];
    }
    // etcd's heartbeats compare no logs (src/external/trace-replay/heartbeats.ts).
    if ('uncompared' in f) return [title];
    if (f.despite === 'no-match') return [title, say('no-match-wrong', f)];
    if (f.despite === 'stored-already') return [title, say('stored-already-wrong', f)];
    if (f.entries > 0 && f.stored === 0) return [title, say('nothing-new', f)];
    return [title, say(f.prevLogIndex === 0 ? 'nothing-to-compare' : 'entry-before-matches', f)];
  },
  'heartbeat-sent': (f: Of<'heartbeat-sent'>) => [say('sends-heartbeats', f)],
  'entry-stored': (f: Of<'entry-stored'>) => {
    if (f.rule === 'members') return [say('stores-configuration', f)];
    if (f.rule === 'no-op')
      return [say('stores-no-op', f), say(f.despite ? 'no-op-term-wrong' : 'no-op-commits', f)];
    const title = say('stores-command', short(f));
    // Other systems store entries of their own, which no client has sent.
    if (f.rule === 'leaders-2' && !/^(SET|GET|DEL|ADD) /.test(f.command)) return [title];
    if (f.despite) return [title, say('stores-in-transfer-wrong', f)];
    const left = f.others - f.sent;
    if (f.others === 0) return [title, say('appends-alone', f)];
    if (left === 0) return [title, say('appends-and-sends', f)];
    const waits = say(left === f.others ? 'waits-for-all' : 'waits-for-some', { ...f, left });
    return [title, say('appends', f), waits];
  },
  'append-acknowledged': (f: Of<'append-acknowledged'>) => {
    const title = say(f.matchIndex === f.before ? 'hears-from' : 'match-grows', f);
    if (f.despite === undefined) {
      return f.matchIndex === f.before ? [title] : [title, say('follower-said-so', f)];
    }
    if (f.despite === 'refused') return [title, say('refused-wrong', f)];
    return f.despite === 'older-term'
      ? [title, say('older-reply-wrong', f)]
      : [title, say('vouches-for-less-wrong', { ...f, vouched: f.despite.vouched })];
  },
  'commit-withheld': (f: Of<'commit-withheld'>) => [
    isAmongVoters(f)
      ? say('withholds-among', { ...short(f), share: share(f.copies, f.clusterSize, f) })
      : say('does-not-commit', short(f)),
    say('from-earlier-term', f),
  ],
  'next-index-lowered': (f: Of<'next-index-lowered'>) =>
    f.snapshot === undefined
      ? [say('next-index-lowered', f), say('refused-from', f), say('gets-from', f)]
      : [say('next-index-lowered', f), say('entry-is-gone', f)],
  committed: (f: Of<'committed'>) => {
    const title = commitTitle(f);
    if (f.old !== undefined && f.despite !== 'earlier-term')
      return [title, say(f.despite ? 'one-majority-wrong' : 'both-majorities', f)];
    const count = f.to - f.from - 1;
    const so =
      count > 0
        ? say('commits-earlier', { ...f, count, range: range(f.from + 1, f.to - 1) })
        : say('applied', f);
    if (f.despite === undefined) return [title, say('majority-of-own-term', f), so];
    return f.despite === 'earlier-term'
      ? [title, say('earlier-term-wrong', f)]
      : [title, say('too-few-copies-wrong', f)];
  },
  'commit-learned': (f: Of<'commit-learned'>) => {
    const title = say('learns-commit', { ...f, range: range(f.from + 1, f.to) });
    return f.despite === undefined
      ? [title, say('leader-commit', f), say('applies-up-to', f)]
      : [title, say('commits-beyond-wrong', { ...f, vouched: f.despite.vouched })];
  },
  applied: (f: Of<'applied'>) => [say('applies', { ...f, range: range(f.from + 1, f.to) })],
};
