import type { ExpectedReplyOutcome } from '../../teaching/explain/knowledge/rpc-interpreters.js';
import type { RpcRuleCheck } from '../../teaching/explain/rpc-rule-checks.js';
import { phrase, type PhrasesReturnedBy } from '../phrases.js';

type CheckOf<Kind extends RpcRuleCheck['asks']> = Extract<RpcRuleCheck, { asks: Kind }>;

/** Maps each check that a receiver applies to a request to a phrase with the compared values. */
const byCheckKind = {
  term: (check: CheckOf<'term'>) => phrase(check.holds ? 'term-current' : 'term-stale', check),
  vote: ({ votedFor, ...check }: CheckOf<'vote'>) =>
    votedFor === null ? phrase('may-vote', check) : phrase('voted', { ...check, votedFor }),
  log: ({ last, own }: CheckOf<'log'>) =>
    own === null
      ? phrase('log-up-to-date', last)
      : phrase('log-compared', { ...last, ownIndex: own.index, ownTerm: own.term }),
  'entry-before': ({ prev, ownTerm, ownLast, holds }: CheckOf<'entry-before'>) => {
    if (prev.index === 0) return phrase('no-previous');
    if (holds) return phrase('has-previous', prev);
    if (ownLast === null) return phrase('lacks-previous', prev);
    return ownTerm === null
      ? phrase('log-too-short', { ...prev, ownLast })
      : phrase('previous-differs', { ...prev, ownTerm });
  },
  conflict: (check: CheckOf<'conflict'>) => {
    const deleted = phrase(check.from === check.to ? 'one' : 'several', check);
    return check.holds
      ? phrase('conflict', { ...check, gone: deleted, leaderTerm: check.leaderTerm ?? 0 })
      : phrase('no-conflict', { ...check, gone: deleted });
  },
  'new-entries': (check: CheckOf<'new-entries'>) =>
    phrase(check.holds ? 'appends-new' : 'appends-again', check),
  'in-snapshot': (check: CheckOf<'in-snapshot'>) => phrase('in-snapshot', check),
  'new-snapshot': (check: CheckOf<'new-snapshot'>) => phrase('new-snapshot', check),
  commit: (check: CheckOf<'commit'>) => phrase('commits', check),
  leads: ({ leader, holds }: CheckOf<'leads'>) => {
    if (holds) return phrase('is-leader');
    return leader === null ? phrase('knows-no-leader') : phrase('follows', { leader });
  },
};

/** Describes how the sender of a request is expected to react to a reply that is still in flight. */
export const expectedReplyPhrase = (
  expectation: ExpectedReplyOutcome,
  from: string,
  to: string,
) => {
  switch (expectation.says) {
    case 'later-term':
    case 'vote':
    case 'no-vote':
    case 'support':
    case 'no-support':
      return phrase(expectation.says, { from, to, term: expectation.term });
    case 'match':
      return expectation.index === 0
        ? phrase('accepted', { from, to })
        : phrase('match', { from, to, index: expectation.index });
    case 'no-match':
      return phrase('no-match', { from, to, index: expectation.index });
    case 'done':
    case 'nothing':
    case 'not-committed':
    case 'not-confirmed':
    case 'not-passed-on':
      return phrase(expectation.says, { from, to });
  }
};

export type RpcCheckPhrase = PhrasesReturnedBy<typeof byCheckKind>;
export type ExpectedReplyPhrase = PhrasesReturnedBy<{ expected: typeof expectedReplyPhrase }>;

export const rpcCheckPhrase = (check: RpcRuleCheck): RpcCheckPhrase =>
  (byCheckKind[check.asks] as (check: RpcRuleCheck) => RpcCheckPhrase)(check);
