import type { Expected } from '../../teaching/explain/rpcs.js';
import type { Check } from '../../teaching/explain/rpc-decision.js';
import { say, type SayingsOf } from '../texts.js';

type Asks<Kind extends Check['asks']> = Extract<Check, { asks: Kind }>;

/** The rules that decide a request, each with the values it compared. */
const checks = {
  term: (c: Asks<'term'>) => say(c.holds ? 'term-current' : 'term-stale', c),
  vote: ({ votedFor, ...c }: Asks<'vote'>) =>
    votedFor === null ? say('may-vote', c) : say('voted', { ...c, votedFor }),
  log: ({ last, own }: Asks<'log'>) =>
    own === null
      ? say('log-up-to-date', last)
      : say('log-compared', { ...last, ownIndex: own.index, ownTerm: own.term }),
  'entry-before': ({ prev, ownTerm, ownLast, holds }: Asks<'entry-before'>) => {
    if (prev.index === 0) return say('no-previous');
    if (holds) return say('has-previous', prev);
    if (ownLast === null) return say('lacks-previous', prev);
    return ownTerm === null
      ? say('log-too-short', { ...prev, ownLast })
      : say('previous-differs', { ...prev, ownTerm });
  },
  conflict: (c: Asks<'conflict'>) => {
    const gone = say(c.from === c.to ? 'one' : 'several', c);
    return c.holds
      ? say('conflict', { ...c, gone, leaderTerm: c.leaderTerm ?? 0 })
      : say('no-conflict', { ...c, gone });
  },
  'new-entries': (c: Asks<'new-entries'>) => say(c.holds ? 'appends-new' : 'appends-again', c),
  'in-snapshot': (c: Asks<'in-snapshot'>) => say('in-snapshot', c),
  'new-snapshot': (c: Asks<'new-snapshot'>) => say('new-snapshot', c),
  commit: (c: Asks<'commit'>) => say('commits', c),
  leads: ({ leader, holds }: Asks<'leads'>) => {
    if (holds) return say('is-leader');
    return leader === null ? say('knows-no-leader') : say('follows', { leader });
  },
};

/** The sender's expected reaction to a reply that has not arrived yet. */
const expected = (e: Expected, from: string, to: string) => {
  switch (e.says) {
    case 'later-term':
    case 'vote':
    case 'no-vote':
    case 'support':
    case 'no-support':
      return say(e.says, { from, to, term: e.term });
    case 'match':
      return e.index === 0
        ? say('accepted', { from, to })
        : say('match', { from, to, index: e.index });
    case 'no-match':
      return say('no-match', { from, to, index: e.index });
    case 'done':
    case 'nothing':
    case 'not-committed':
    case 'not-confirmed':
    case 'not-passed-on':
      return say(e.says, { from, to });
  }
};

export type CheckSaying = SayingsOf<typeof checks>;
export type ExpectedSaying = SayingsOf<{ expected: typeof expected }>;

export const checkSaying = (check: Check): CheckSaying =>
  (checks[check.asks] as (check: Check) => CheckSaying)(check);
export const expectedSaying: (e: Expected, from: string, to: string) => ExpectedSaying = expected;
