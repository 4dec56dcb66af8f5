import type { NodeId } from '../../core/raft/node.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import type { VoteDecision } from '../../teaching/annotations/election-annotations.js';
import type {
  LogEnd,
  AnnotatedEvent,
  TallyAnnotation,
} from '../../teaching/annotations/annotation-types.js';
import { phrase } from '../phrases.js';

const VOTE_KEYS = {
  'vote-granted': { alone: 'votes-yes', withReason: 'vote' },
  'vote-refused': { alone: 'votes-no', withReason: 'no-vote' },
  'pre-vote-granted': { alone: 'would-vote-yes', withReason: 'would-vote' },
  'pre-vote-refused': { alone: 'votes-no', withReason: 'would-not-vote' },
} as const;

/** Compares a request's term with the receiver's. Returns nothing if a recording does not show the receiver's term. */
export const termComparisonPhrases = (
  sender: NodeId,
  { node, term, currentTerm }: { node: NodeId; term: number; currentTerm: number },
) =>
  currentTerm > 0 ? [phrase('message-term', { sender, node, sent: term, own: currentTerm })] : [];

const earlierVote = ({ node, term }: VoteDecision, votedFor: NodeId) =>
  phrase(votedFor === node ? 'voted-for-itself' : 'voted-for', { node, term, votedFor });

/** Names the values that decide which log is more up to date: the last terms, and then the lengths (§5.4.1). */
function comparedLogEnds(fact: VoteDecision, own: LogEnd, sent: LogEnd) {
  if (own.index > 0 && sent.index > 0 && own.term !== sent.term)
    return phrase('last-terms', { ...fact, sent: sent.term, own: own.term });
  if (own.index !== sent.index)
    return phrase('lengths', { ...fact, sent: sent.index, own: own.index });
  return own.index === 0 ? phrase('both-empty') : phrase('same-end', own);
}

function verdictOnLogs(fact: VoteDecision, { annotations }: AnnotatedEvent) {
  const { alone, withReason } = VOTE_KEYS[fact.kind];
  const { candidate } = fact;
  const annotation = annotations.find((one) => one.kind === 'compare');
  if (annotation?.logEnds === undefined) return [phrase(alone, { candidate })];
  const { own, candidate: sent } = annotation.logEnds;
  const compared = comparedLogEnds(fact, own, sent);
  const isBehind = (sent.term - own.term || sent.index - own.index) < 0;
  // Do not give the log comparison as the reason if both logs are empty, or if a buggy server voted contrary to it.
  if (compared.text === 'both-empty' || isBehind === annotation.passes)
    return [phrase(alone, { candidate }), compared];
  const behind = sent.index === 0 ? 'log-empty' : 'log-behind';
  return [
    phrase(withReason, { candidate, reason: phrase(isBehind ? behind : 'not-behind', fact) }),
    compared,
  ];
}

function voteVerdict(fact: VoteDecision, event: AnnotatedEvent) {
  const { alone, withReason } = VOTE_KEYS[fact.kind];
  const { candidate } = fact;
  // For a second vote in one term, cite the earlier vote. Comparing the logs would not show what is wrong.
  if (fact.kind === 'vote-granted' && fact.despite === 'already-voted' && fact.votedFor !== null)
    return [phrase(alone, { candidate }), earlierVote(fact, fact.votedFor)];
  const refusal = 'reason' in fact ? fact : { reason: null };
  switch (refusal.reason) {
    case 'stale-term':
      return [
        phrase(withReason, { candidate, reason: phrase('term-too-low', fact) }),
        ...termComparisonPhrases(candidate, refusal),
      ];
    case 'already-voted':
      return [
        phrase(withReason, { candidate, reason: phrase('already-voted') }),
        earlierVote(fact, refusal.votedFor),
      ];
    case 'has-leader':
      return [phrase(withReason, { candidate, reason: phrase('has-leader') })];
    default:
      return verdictOnLogs(fact, event);
  }
}

/** Gives a candidate's count at a split vote. In joint consensus, one count would not describe both sets of voters. */
export function splitVerdict({ node, term, voters, granted }: TallyAnnotation) {
  const [set = [], ...others] = voters;
  const count = granted.filter((id) => set.includes(id)).length;
  return others.length > 0
    ? phrase('no-winner', { node, term })
    : phrase('split-count', { node, term, count, size: set.length });
}

/** The count is left out if it is unknown, or is one of two in joint consensus. */
const winVerdict = (fact: FactOfKind<'became-leader'>) => [
  fact.votes > 0 && fact.old === undefined ? phrase('wins-with', fact) : phrase('wins', fact),
];

/**
 * Maps each kind of election fact to its phrases: the server's decision, then the compared values. Timeouts and vote
 * counts are omitted, because the cluster diagram shows them.
 */
export const electionVerdicts = {
  'vote-granted': voteVerdict,
  'vote-refused': voteVerdict,
  'pre-vote-granted': voteVerdict,
  'pre-vote-refused': voteVerdict,
  'became-leader': winVerdict,
  'term-adopted': ({ from, to, role }: FactOfKind<'term-adopted'>) => [
    phrase('sees-higher-term', { to }),
    ...(from > 0 ? [phrase(role === 'leader' ? 'led-term' : 'term-change', { from })] : []),
  ],
  'leader-recognised': (fact: FactOfKind<'leader-recognised'>) => [phrase('follows', fact)],
  'stepped-down': (fact: FactOfKind<'stepped-down'>) => [
    phrase(fact.rule === 'check-quorum' ? 'no-majority-heard' : 'no-longer-voter', fact),
  ],
  'reply-ignored': (fact: FactOfKind<'reply-ignored'>) => [
    phrase('reply-too-late', fact),
    ...(fact.reason === 'older-term' && fact.currentTerm > 0
      ? [phrase('asked-earlier', fact)]
      : []),
    ...(fact.reason === 'election-over' ? [phrase('election-over', fact)] : []),
  ],
  'transfer-started': (fact: FactOfKind<'transfer-started'>) => [phrase('hands-over', fact)],
};
