import type { FactOfKind } from '../../core/simulation/facts.js';
import type { VoteDecision } from '../../teaching/marks/election-marks.js';
import type { LogEnd, MarkedEvent } from '../../teaching/marks/mark-types.js';
import { phrase } from '../phrases.js';

type NamedLogEnd = LogEnd & { readonly node: string };

/** §5.4.1: the last terms decide, and then the lengths. The log that is more up to date is named first. */
function logComparison(own: NamedLogEnd, candidate: NamedLogEnd) {
  const lead = candidate.term - own.term || candidate.index - own.index;
  const [a, b] = lead >= 0 ? [candidate, own] : [own, candidate];
  const names = { ahead: a.node, behind: b.node };
  if (lead === 0) return phrase(own.index === 0 ? 'both-empty' : 'logs-end-alike', names);
  if (b.index === 0) return phrase('one-empty', names);
  return a.term === b.term
    ? phrase('log-longer', { ...names, high: a.index, low: b.index })
    : phrase('last-term-newer', { ...names, high: a.term, low: b.term });
}

/** Empty if a recording does not show the server's own term, which then counts as 0. */
export const oldTermReasons = (terms: { readonly term: number; readonly currentTerm: number }) =>
  terms.term < terms.currentTerm ? [phrase('term-is-old', terms)] : [];

function voteReasons(fact: VoteDecision, event: MarkedEvent) {
  const reason = 'reason' in fact ? fact : { reason: null };
  if (reason.reason === 'stale-term')
    return reason.term === reason.currentTerm
      ? [phrase('term-is-reached', reason)]
      : oldTermReasons(reason);
  if (reason.reason === 'already-voted') return [phrase('vote-used', reason)];
  if (reason.reason === 'has-leader') return [phrase('has-leader', fact)];
  const ends = event.marks.find((mark) => mark.kind === 'compare')?.logEnds;
  if (ends === undefined) return [];
  return [
    logComparison({ ...ends.own, node: fact.node }, { ...ends.candidate, node: fact.candidate }),
  ];
}

function timeoutReasons(
  fact: FactOfKind<'election-started' | 'pre-vote-started'>,
  { after }: MarkedEvent,
) {
  if (after.event.facts.some(({ kind }) => kind === 'timed-out-by-hand'))
    return [phrase('timer-forced', fact)];
  if (fact.rule === 'candidates-4') return [phrase('got-no-majority', fact)];
  return fact.waited > 0 ? [phrase('timer-ran-out', { ms: Math.round(fact.waited) })] : [];
}

const splitVoteNote = (fact: FactOfKind<'vote-counted'>, { marks }: MarkedEvent) =>
  marks.some((mark) => mark.kind === 'tally' && mark.result === 'split' && mark.term === fact.term)
    ? [phrase('split-vote'), phrase('nobody-can-win', fact)]
    : [];

/** For each kind of fact, the verdict of its note and then its reasons. A tally needs no note. */
export const electionNotes = {
  'election-started': (fact: FactOfKind<'election-started'>, event: MarkedEvent) => [
    phrase('asks-for-votes', fact),
    ...(event.marks.some(({ kind }) => kind === 'ring')
      ? timeoutReasons(fact, event)
      : [phrase(fact.rule === 'transfer' ? 'leader-asked' : 'pre-vote-won')]),
  ],
  'pre-vote-started': (fact: FactOfKind<'pre-vote-started'>, event: MarkedEvent) => [
    phrase('asks-first', fact),
    ...timeoutReasons(fact, event),
  ],
  'vote-granted': (fact: FactOfKind<'vote-granted'>, event: MarkedEvent) => [
    phrase('vote-for', fact),
    ...(fact.votedFor === null ? [phrase('vote-free', fact)] : []),
    ...voteReasons(fact, event),
  ],
  'vote-refused': (fact: FactOfKind<'vote-refused'>, event: MarkedEvent) => [
    phrase('no-vote-for', fact),
    ...voteReasons(fact, event),
  ],
  'pre-vote-granted': (fact: FactOfKind<'pre-vote-granted'>, event: MarkedEvent) => [
    phrase('would-vote-for', fact),
    ...voteReasons(fact, event),
  ],
  'pre-vote-refused': (fact: FactOfKind<'pre-vote-refused'>, event: MarkedEvent) => [
    phrase('would-not-vote-for', fact),
    ...voteReasons(fact, event),
  ],
  'vote-counted': splitVoteNote,
  'term-adopted': (fact: FactOfKind<'term-adopted'>) => [
    phrase('steps-down', fact),
    phrase('term-is-higher', fact),
  ],
  'leader-recognised': (fact: FactOfKind<'leader-recognised'>) => [
    phrase('follows', fact),
    phrase('has-won', fact),
  ],
  'stepped-down': (fact: FactOfKind<'stepped-down'>) => [
    phrase('steps-down', fact),
    phrase(fact.rule === 'check-quorum' ? 'no-majority-heard' : 'no-longer-voter', fact),
  ],
  'reply-ignored': (fact: FactOfKind<'reply-ignored'>) => [
    phrase('reply-too-late', fact),
    ...oldTermReasons({ ...fact, term: fact.requestTerm }),
  ],
  'transfer-started': (fact: FactOfKind<'transfer-started'>) => [phrase('hands-over', fact)],
};
