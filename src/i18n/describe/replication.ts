import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import {
  isCountLimitedToVoters,
  entryRangePhrase,
  countOfVotersPhrase,
  withShortCommand,
} from './phrase-parts.js';

const acceptanceTitle = (fact: FactOfKind<'append-accepted'>) => {
  const sent = entryRangePhrase(fact.prevLogIndex + 1, fact.prevLogIndex + fact.entries);
  if (fact.entries === 0) return phrase('accepts-heartbeat', fact);
  return fact.stored === 0
    ? phrase('has-already', { ...fact, range: sent })
    : phrase('stores', {
        ...fact,
        range: entryRangePhrase(fact.from, fact.from - 1 + fact.stored),
      });
};

const commitTitle = (fact: FactOfKind<'committed'>) => {
  if (isCountLimitedToVoters(fact))
    return phrase('commits-among', {
      ...fact,
      share: countOfVotersPhrase(fact.copies, fact.clusterSize, fact),
    });
  if (fact.clusterSize === 1) return phrase('commits-alone', fact);
  return phrase(fact.to === fact.from + 1 ? 'commits' : 'commits-all', fact);
};

/** Says what a follower's rejection reports about its log. Returns null if it has no hint. */
function reportedHintPhrase(
  fact: Extract<FactOfKind<'append-refused'>, { rule: 'append-entries-2' }>,
) {
  const { reportsLength, conflictIndex, ownTerm } = fact;
  if (reportsLength) return phrase(fact.lastLogIndex === 0 ? 'tells-empty' : 'tells-length', fact);
  return conflictIndex === undefined || ownTerm === null
    ? null
    : phrase('tells-conflict', { ...fact, ownTerm, conflictIndex });
}

/** Says how a follower's hint led the leader to its new nextIndex. Returns null if no hint did. */
function usedHintPhrase({ hint, conflictTerm = 0, ...fact }: FactOfKind<'next-index-lowered'>) {
  if (hint === undefined) return null;
  const values = { ...fact, conflictTerm, last: fact.nextIndex - 1 };
  return phrase(
    hint === 'length' && values.last === 0 ? 'hint-empty' : (`hint-${hint}` as const),
    values,
  );
}

/** Phrases about logs: a title for each fact, then its reasons. */
export const replicationPhrases = {
  'append-refused': (fact: FactOfKind<'append-refused'>) => {
    if (fact.reason === 'stale-term') {
      const phrases = [phrase('append-term-over', fact), phrase('says-its-term', fact)];
      return fact.resetsTimer === undefined
        ? phrases
        : [...phrases, phrase('timer-reset-wrong', fact)];
    }
    const hint = reportedHintPhrase(fact);
    if (fact.reason === 'no-entry') {
      const earlier = fact.lastLogIndex === 0 ? 'log-empty-so-earlier' : 'last-index-so-earlier';
      return [phrase('no-entry-there', fact), hint ?? phrase(earlier, fact)];
    }
    const values = { ...fact, ownTerm: fact.ownTerm ?? 0 };
    return [phrase('other-term-there', values), hint ?? phrase('so-earlier', fact)];
  },
  'entries-deleted': (fact: FactOfKind<'entries-deleted'>) => {
    const title = phrase(fact.from === fact.to ? 'deletes-entry' : 'deletes-entries', fact);
    if (fact.despite !== undefined) {
      return [
        title,
        phrase(fact.despite === 'no-conflict' ? 'no-conflict-wrong' : 'tail-kept-wrong', fact),
      ];
    }
    const conflict = phrase('conflict', { ...fact, leaderTerm: fact.leaderTerm ?? 0 });
    return [title, conflict, phrase('leader-log-wins', fact)];
  },
  'append-accepted': (fact: FactOfKind<'append-accepted'>) => {
    const title = acceptanceTitle(fact);
    const { snapshot } = fact;
    if (snapshot !== undefined && fact.despite === undefined) {
      return [
        fact.entries > 0 && fact.stored === 0 ? phrase('stores-nothing', fact) : title,
        phrase(fact.prevLogIndex === snapshot ? 'snapshot-matches' : 'snapshot-covers', {
          ...fact,
          snapshot,
        }),
      ];
    }
    // Omit the log check for etcd's heartbeats, which compare no logs (src/external/trace-replay/etcd-heartbeats.ts).
    if ('uncompared' in fact) return [title];
    if (fact.despite === 'no-match') return [title, phrase('no-match-wrong', fact)];
    if (fact.despite === 'stored-already') return [title, phrase('stored-already-wrong', fact)];
    if (fact.entries > 0 && fact.stored === 0) return [title, phrase('nothing-new', fact)];
    return [
      title,
      phrase(fact.prevLogIndex === 0 ? 'nothing-to-compare' : 'entry-before-matches', fact),
    ];
  },
  'heartbeat-sent': (fact: FactOfKind<'heartbeat-sent'>) => [phrase('sends-heartbeats', fact)],
  'entry-stored': (fact: FactOfKind<'entry-stored'>) => {
    if (fact.rule === 'members') return [phrase('stores-configuration', fact)];
    if (fact.rule === 'no-op')
      return [
        phrase('stores-no-op', fact),
        phrase(fact.despite ? 'no-op-term-wrong' : 'no-op-commits', fact),
      ];
    const title = phrase('stores-command', withShortCommand(fact));
    // Do not describe an unknown command as a client's request, because other Raft implementations also append internal
    // entries.
    if (fact.rule === 'leaders-2' && !/^(SET|GET|DEL|ADD) /.test(fact.command)) return [title];
    if (fact.despite) return [title, phrase('stores-in-transfer-wrong', fact)];
    const left = fact.others - fact.sent + (fact.fullRequests ?? 0);
    if (fact.others === 0) return [title, phrase('appends-alone', fact)];
    if (left === 0) return [title, phrase('appends-and-sends', fact)];
    const waits = phrase(left === fact.others ? 'waits-for-all' : 'waits-for-some', {
      ...fact,
      left,
    });
    return [title, phrase('appends', fact), waits];
  },
  'append-acknowledged': (fact: FactOfKind<'append-acknowledged'>) => {
    const title = phrase(fact.matchIndex === fact.before ? 'hears-from' : 'match-grows', fact);
    if (fact.despite === undefined) {
      const hasGrown = fact.matchIndex > fact.before;
      return [title, phrase(hasGrown ? 'follower-said-so' : 'match-is-set', fact)];
    }
    if (fact.despite === 'refused') return [title, phrase('refused-wrong', fact)];
    return fact.despite === 'older-term'
      ? [title, phrase('older-reply-wrong', fact)]
      : [title, phrase('vouches-for-less-wrong', { ...fact, vouched: fact.despite.vouched })];
  },
  'commit-withheld': (fact: FactOfKind<'commit-withheld'>) => [
    isCountLimitedToVoters(fact)
      ? phrase('withholds-among', {
          ...withShortCommand(fact),
          share: countOfVotersPhrase(fact.copies, fact.clusterSize, fact),
        })
      : phrase('does-not-commit', withShortCommand(fact)),
    phrase('from-earlier-term', fact),
  ],
  'next-index-lowered': (fact: FactOfKind<'next-index-lowered'>) => {
    const title = phrase('next-index-lowered', fact);
    const hint = usedHintPhrase(fact);
    if (fact.snapshot !== undefined)
      return [title, ...(hint === null ? [] : [hint]), phrase('entry-is-gone', fact)];
    return hint === null
      ? [title, phrase('refused-from', fact), phrase('gets-from', fact)]
      : [title, hint];
  },
  'rejection-ignored': (fact: FactOfKind<'rejection-ignored'>) => [
    phrase('ignores-rejection', fact),
    phrase('rejection-is-old', fact),
  ],
  committed: (fact: FactOfKind<'committed'>) => {
    const title = commitTitle(fact);
    if (fact.old !== undefined && fact.despite !== 'earlier-term')
      return [title, phrase(fact.despite ? 'one-majority-wrong' : 'both-majorities', fact)];
    const count = fact.to - fact.from - 1;
    const consequence =
      count > 0
        ? phrase('commits-earlier', {
            ...fact,
            count,
            range: entryRangePhrase(fact.from + 1, fact.to - 1),
          })
        : phrase('applied', fact);
    if (fact.despite === undefined)
      return [title, phrase('majority-of-own-term', fact), consequence];
    return fact.despite === 'earlier-term'
      ? [title, phrase('earlier-term-wrong', fact)]
      : [title, phrase('too-few-copies-wrong', fact)];
  },
  'commit-learned': (fact: FactOfKind<'commit-learned'>) => {
    const title = phrase(fact.despite === undefined ? 'learns-commit' : 'marks-committed', {
      ...fact,
      count: fact.to - fact.from,
      range: entryRangePhrase(fact.from + 1, fact.to),
    });
    const applies = fact.to === fact.leaderCommit ? 'applies-up-to' : 'applies-only-up-to';
    return fact.despite === undefined
      ? [title, phrase('leader-commit', fact), phrase(applies, fact)]
      : [title, phrase('commits-beyond-wrong', { ...fact, vouched: fact.despite.vouched })];
  },
  applied: (fact: FactOfKind<'applied'>) => [
    phrase('applies', { ...fact, range: entryRangePhrase(fact.from + 1, fact.to) }),
  ],
};
