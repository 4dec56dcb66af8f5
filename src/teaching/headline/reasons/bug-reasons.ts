/*
 * The reasons for a step that a bug or an edited rule has changed. For example, if S3 votes twice in one term, the reason
 * is "It already voted for S1 in this term: correct Raft would deny this vote."
 */
import type { DeviationFact } from '../../../core/simulation/deviation-fact.js';
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { because } from '../reason.js';
import type { SubjectOf } from '../subject.js';
import { findDeliveredExchange } from '../wrong-step-context.js';

/** Lists what is wrong with a fact. The list is empty if the server followed Raft. */
export function listBugReasons(fact: Fact) {
  switch (fact.kind) {
    case 'deviated':
      return listDeviationReasons(fact);
    case 'panicked':
      return [panicReason(fact)];
    case 'election-started':
      return [fact.term === fact.before && because('same-term', fact)];
    case 'pre-vote-started':
      return [fact.term <= fact.currentTerm && because('same-term', fact)];
    case 'vote-granted':
      return [
        fact.despite === 'already-voted' && because('voted-already-wrong', fact),
        fact.despite === 'log-behind' && because('log-behind-wrong', fact),
      ];
    case 'vote-refused':
      return [
        fact.reason === 'not-a-voter' && because('non-voter-wrong', fact),
        fact.reason === 'has-leader' && fact.despite && because('adopts-term-wrong', fact),
        fact.reason === 'log-behind' && fact.despite && because('logs-ended-wrong', fact),
        fact.resetsTimer && because('timer-reset-wrong', fact),
      ];
    case 'pre-vote-granted':
      return [
        fact.despite && because('would-vote-wrong', fact),
        fact.resetsTimer && because('timer-reset-wrong', fact),
      ];
    case 'vote-counted':
      return [
        fact.despite === 'twice' && because('counted-twice-wrong', fact),
        typeof fact.despite === 'object' && because('old-vote-wrong', { ...fact, ...fact.despite }),
      ];
    case 'pre-vote-counted':
      return [fact.despite && because('support-as-vote-wrong', fact)];
    case 'became-leader':
      return [
        fact.despite === 'late-vote' && because('late-vote-wrong', fact),
        fact.despite && because(fact.old ? 'one-majority-wrong' : 'too-few-votes-wrong', fact),
      ];
    case 'append-refused':
      return ['resetsTimer' in fact && because('timer-reset-wrong', fact)];
    case 'entries-deleted':
    case 'append-accepted':
      return [
        fact.despite === 'no-conflict' && because('no-conflict-wrong', fact),
        fact.despite === 'tail-kept' && because('tail-kept-wrong', fact),
        fact.despite === 'no-match' && because('no-match-wrong', fact),
        fact.despite === 'stored-already' && because('stored-already-wrong', fact),
      ];
    case 'entry-stored':
      return [
        fact.despite === 'other-term' && because('no-op-term-wrong', fact),
        fact.despite === 'transferring' && because('stores-in-transfer-wrong', fact),
      ];
    case 'append-acknowledged':
      return [
        fact.despite === 'refused' && because('refused-wrong', fact),
        fact.despite === 'older-term' && because('older-reply-wrong', fact),
        typeof fact.despite === 'object' &&
          because('vouches-for-less-wrong', { ...fact, ...fact.despite }),
      ];
    case 'committed':
      return [
        fact.despite === 'earlier-term' && because('earlier-term-wrong', fact),
        fact.despite && because(fact.old ? 'one-majority-wrong' : 'too-few-copies-wrong', fact),
      ];
    case 'commit-learned':
      return [fact.despite && because('commits-beyond-wrong', { ...fact, ...fact.despite })];
    case 'timeout-now-sent':
      return [fact.despite && because('successor-behind-wrong', fact)];
    case 'read-confirmed':
    case 'read-by-lease':
      return [fact.despite && because(`read-${fact.despite}-wrong`, fact)];
    case 'snapshot-ignored':
      return [fact.lastIncludedIndex > fact.commitIndex && because('snapshot-new-wrong', fact)];
    case 'snapshot-installed':
      return [fact.despite && because(`snapshot-${fact.despite}-wrong`, fact)];
    case 'configured':
      return [switchesSeveralVoters(fact) && because('switches-directly-wrong', fact)];
    default:
      return [];
  }
}

/** Lists the reasons under a title that names a wrong step. */
export const listWrongStepReasons = ({ deviation, world }: SubjectOf<'deviation'>) => [
  world && replacedEntryReason(deviation, world),
  ...listDeviationReasons(deviation),
];

/** Says which entry a counted reply was really about, if the leader now has another one at that index. */
function replacedEntryReason({ node, actual, bug }: DeviationFact, world: World) {
  const exchange = findDeliveredExchange(world);
  if (bug === null || actual.does !== 'count-copies' || exchange?.path !== '/append_entries')
    return null;
  const { prevLogIndex, prevLogTerm, entries } = exchange.request;
  const [index, oldTerm] = [prevLogIndex + entries.length, entries.at(-1)?.term ?? prevLogTerm];
  const log = findServer(world, node)?.node.log;
  if (index !== actual.index || !log?.has(index) || log.at(index).term === oldTerm) return null;
  const { term } = log.at(index);
  return because('entry-replaced-wrong', { node, follower: actual.peer, index, oldTerm, term });
}

/** Says what correct Raft would have done, for a title that tells the wrong step. */
const listDeviationReasons = (deviation: DeviationFact) => [
  deviation.bug === null
    ? because('unedited-would', deviation)
    : because('correct-would', { ...deviation, bug: deviation.bug }),
];

/** Tells a wrong step and the right one, for a title that tells something else about the same event. */
export const listSideDeviationReasons = (deviation: DeviationFact | null) => [
  deviation && because(deviation.bug === null ? 'edit-made-it' : 'bug-made-it', deviation),
];

function switchesSeveralVoters({ how, configuration, before }: FactOfKind<'configured'>): boolean {
  const [[old = [], ...oldJoint], [next = [], ...joint]] = [before.voters, configuration.voters];
  const changed = [...old, ...next].filter((id) => old.includes(id) !== next.includes(id));
  return how === 'appended' && oldJoint.length + joint.length === 0 && changed.length > 1;
}

/** Says what a server was doing when its own code failed, and what Raft does there. */
function panicReason({ cause }: FactOfKind<'panicked'>) {
  switch (cause?.during) {
    case undefined:
      return because('own-error');
    case 'apply-no-op':
      return because('raft-skips-no-op');
    case 'consistency-check':
      return cause.prevLogIndex > cause.lastLogIndex
        ? because('raft-checks-length', cause)
        : because('raft-checks-previous', cause);
    case 'read-request':
    case 'conflict-check':
      return because('raft-compares-shared');
    case 'commit-check':
      return because('raft-commits-own');
    case 'apply':
      return because('raft-bounds-commit', cause);
    case 'send':
      return because('raft-bounds-next', cause);
    case 'other':
      return because('raft-reads-own');
  }
}
