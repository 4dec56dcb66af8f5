/*
 * The reasons for a step of several events. For example, "S2 and S3 refuse to vote for S1" names the last entries that both
 * have compared, and "S1 cannot win term 2" names the servers that refused.
 */
import type { Moment } from '../../../core/history/moment.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { because } from '../reason.js';
import type { SubjectOf } from '../subject.js';
import { listHeldBackReasons, listRetryReasons, listSplitReasons } from './cause-reasons.js';
import { listRefusalReasons } from './election-reasons.js';
import { listFirstCopyReasons, listOverwriteReasons, restraintReason } from './event-reasons.js';
import { listFactReasons } from './fact-reasons.js';
import { listRejectionReasons } from './log-reasons.js';
import { listObstacleReasons, lossReason } from './obstacle-reasons.js';
import { listOtherRequestReasons } from './other-request-reasons.js';

/** Lists the reasons for a decision that was made in several events, usually by several servers. */
export function listDecisionReasons(subject: SubjectOf<'decision'>, moment: Moment) {
  const { changes, event, otherFacts, obstacle } = subject;
  const [{ fact, facts, nodes, refusesSecondVotes }] = changes;
  if (refusesSecondVotes) return [because('vote-rule')];
  const restraints = event.restraints.map(restraintReason);
  // A title with the votes for several candidates has named every request.
  const otherRequests = changes.length > 1 ? [] : listOtherRequestReasons(fact, nodes, otherFacts);
  switch (fact.kind) {
    case 'vote-refused':
    case 'pre-vote-refused':
      return listRefusalReasons(fact, serversRefusingAlike(fact, facts));
    case 'append-refused':
      return listRejectionReasons(fact, serversRefusingAlike(fact, facts));
    case 'election-started':
      return [...listRetryReasons(moment), because('candidate-rule')];
    case 'vote-granted':
      return [
        ...listObstacleReasons(obstacle),
        ...otherRequests,
        because('voters-rule'),
        ...listFactReasons(fact),
      ];
    case 'pre-vote-granted':
      return [
        ...listObstacleReasons(obstacle),
        ...otherRequests,
        because('pre-vote-rule'),
        ...listFactReasons(fact),
      ];
    case 'term-adopted':
      return [because('new-term-rule')];
    case 'leader-recognised':
      return [because('follow-rule')];
    case 'entries-deleted':
      return [...listOverwriteReasons(fact, otherFacts, moment), ...listFactReasons(fact)];
    case 'append-accepted':
      return [
        ...restraints,
        ...otherRequests,
        ...listFirstCopyReasons(fact, moment),
        because(fact.from === 1 ? 'first-entry-rule' : 'followers-store-rule'),
      ];
    case 'append-acknowledged':
      return [...restraints, because('confirmation-rule')];
    case 'next-index-lowered':
      return [because(fact.snapshot === undefined ? 'retry-rule' : 'send-snapshot-rule')];
    case 'commit-learned':
      return [...restraints, because('followers-learn-rule')];
    case 'snapshot-installed':
      return [because('send-snapshot-rule')];
    case 'snapshot-taken':
      return [because('snapshot-rule')];
    case 'client-answered':
      return [...listObstacleReasons(obstacle), ...listFactReasons(fact)];
    case 'configured':
      return listFactReasons(fact);
    default:
      return nodes.length > 1 ? [] : listFactReasons(fact);
  }
}

type Refusal = FactOfKind<'vote-refused' | 'pre-vote-refused' | 'append-refused'>;

/** Returns the values that decided a refusal, as far as its reason names them. */
function decidingValuesOf(fact: Refusal): string {
  if (fact.reason === 'log-behind')
    return fact.lastLogIndex === 0 || fact.ownLastLogTerm !== fact.lastLogTerm
      ? `term ${fact.lastLogIndex === 0 ? '' : fact.ownLastLogTerm}`
      : `index ${fact.ownLastLogIndex}`;
  if (fact.reason === 'stale-term') return `${fact.term} ${fact.currentTerm}`;
  return 'prevLogIndex' in fact ? `${fact.prevLogIndex} ${fact.ownTerm}` : '';
}

const serversRefusingAlike = (main: Refusal, facts: readonly Fact[]): readonly NodeId[] =>
  [
    ...new Set(
      (facts as readonly Refusal[])
        .filter((one) => one.reason === main.reason)
        .filter((one) => decidingValuesOf(one) === decidingValuesOf(main))
        .map(({ node }) => node),
    ),
  ].toSorted();

/** Lists the reasons for an election whose failure has just become final. */
export function listFailureReasons(
  { failure, obstacle }: SubjectOf<'failed-election'>,
  moment: Moment,
) {
  if (failure.kind === 'split-election') return listSplitReasons(failure, moment);
  return [
    ...(failure.isRepeat ? listHeldBackReasons(failure.candidate, moment) : []),
    failure.refusals.length > 0 && lossReason(failure),
    ...listObstacleReasons(obstacle),
    because('lost-too-few-votes', failure),
  ];
}

export const listNoNewsReasons = ({ resets, undelivered }: SubjectOf<'no-news'>) => [
  resets.length > 0 && because('only-timers-reset', { nodes: resets, count: resets.length }),
  undelivered > 0 && because('some-undelivered', { count: undelivered }),
  because('nothing-changes'),
];
