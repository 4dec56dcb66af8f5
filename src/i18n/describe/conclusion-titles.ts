/* The titles for how an election, a request or a fault has ended, and for a cluster that is waiting. */
import type { ClusterResult } from '../../teaching/episodes/cluster-result.js';
import type { ClosedEpisode, EpisodeResult } from '../../teaching/episodes/episode-types.js';
import type { CurrentSplit } from '../../teaching/explain/current-split.js';
import type { ClusterSituation } from '../../teaching/explain/situations/situation-types.js';
import type { SubjectOf } from '../../teaching/headline/subject.js';
import type { CommittedWrites, ServedRead } from '../../core/history/record/outcome-types.js';
import { phrase } from '../phrases.js';
import { withReadCommand, withShortCommand } from './phrase-parts.js';
import { readResultPhrase } from './read-results.js';
import { awaitedVotersPhrase, isShortOfVoters } from './voter-tallies.js';

export const conclusionTitle = (episode: ClosedEpisode) =>
  episode.phase === 'decided' ? outcomeTitle(episode.outcome) : situationTitle(episode.situation);

/** It gives no counts, because the picture shows only the votes that have arrived. */
export const splitTitle = (split: CurrentSplit) =>
  phrase(split.absent.length > 0 ? 'split-without' : 'split', split);

function outcomeTitle(outcome: EpisodeResult) {
  switch (outcome.kind) {
    case 'took-over':
      return takeoverTitle(outcome);
    case 'lost-election': {
      const { candidate, term, leader, isPreVote, absent } = outcome;
      if (isPreVote)
        return phrase(absent.length > 0 ? 'pre-vote-stalled' : 'pre-vote-failed', {
          candidate,
          term,
        });
      return leader === null
        ? phrase('not-elected', { candidate, term })
        : phrase('another-leads', { candidate, term, leader });
    }
    case 'split-election':
      return splitTitle(outcome);
    case 'repairing':
      return phrase('leads-differing-logs', outcome);
    case 'committing':
      return outcome.previousLeader === null
        ? phrase('keeps-committing', outcome)
        : phrase('new-leader', { ...outcome, who: successionPhrase(outcome) });
    case 'still-leads':
      return outcome.caughtUp.length > 0
        ? phrase('have-stored-missing', { ...outcome, count: outcome.caughtUp.length })
        : phrase('still-leads', outcome);
    case 'committed-write':
    case 'served-read':
      return answerTitle(outcome);
    case 'reconfigured':
      return phrase('change-committed', { ...outcome, count: outcome.voters.length });
    case 'stuck-write': {
      const write = withShortCommand(outcome.writes.at(-1)!);
      return phrase('write-blocked', { ...outcome, ...write, isOutcome: true });
    }
    case 'stuck-read':
      return phrase('read-blocked', withReadCommand(outcome));
  }
}

export function answerTitle(answer: CommittedWrites | ServedRead) {
  if (answer.kind === 'served-read')
    return answer.result === null
      ? phrase('read-answered', withReadCommand(answer))
      : readResultPhrase(answer.result);
  const write = withShortCommand(answer.writes.at(-1)!);
  return phrase(write.isOverlapping ? 'writes-committed' : 'write-committed', {
    ...write,
    leader: answer.leader,
  });
}

type Takeover = Extract<ClusterResult, { kind: 'took-over' }>;

function successionPhrase({
  leader,
  term,
  previousLeader,
}: Pick<Takeover, 'leader' | 'term' | 'previousLeader'>) {
  const succession = previousLeader === leader ? 'elected-again' : 'took-over';
  return phrase(previousLeader === null ? 'elected-first' : succession, { leader, term });
}

export const noOpTitle = ({ leader, episode }: SubjectOf<'no-op'>) =>
  episode.phase === 'decided' && episode.outcome.kind === 'took-over'
    ? phrase('took-over-with-no-op', { leader, who: successionPhrase(episode.outcome) })
    : phrase('no-op-committed', { leader });

function takeoverTitle(outcome: Takeover) {
  const { leader, term, count, pending } = outcome;
  const who = successionPhrase(outcome);
  if (pending === null)
    return phrase(count === 0 ? 'new-leader' : 'committed-kept', { who, leader, term });
  const values = { who, leader, ...withShortCommand(pending), isOutcome: true };
  if (pending.first !== undefined)
    return phrase('writes-unsure', { ...values, first: pending.first });
  if (pending.isCommitted === null) return phrase('write-unsure', values);
  return phrase(pending.isCommitted ? 'write-unnoticed' : 'write-pending', values);
}

function situationTitle(state: ClusterSituation) {
  switch (state.kind) {
    case 'not-begun':
      if (state.nodes === 1) return phrase('one-node', state);
      return phrase(state.nodes === 3 ? 'three-nodes' : 'nodes', state);
    case 'no-majority':
      return phrase('no-majority', state);
    case 'disconnected':
      return phrase('no-connected-majority', state);
    case 'campaign':
    case 'campaign-among-voters':
      return phrase('campaign', { ...state, count: state.candidates.length });
    case 'no-leader':
      return phrase('leaderless');
    case 'unseen-leader':
      return phrase('leads-by-report', state);
    case 'partly-seen':
      return state.leading === null ? phrase('partly-seen') : phrase('is-leading', state.leading);
    case 'replicating':
      return phrase('replicating', withShortCommand(state));
    case 'withheld':
      return phrase(state.isOnMajority ? 'withheld' : 'not-committed-yet', withShortCommand(state));
    case 'steady':
      return phrase('is-leading', state);
    case 'no-replies':
      return phrase('hears-too-few', state);
    case 'unheard':
      return phrase('unheard', state);
    case 'asking':
      return phrase('asks-first', state);
    case 'handing-over':
      return phrase('hands-over', state);
    case 'catching-up':
      return phrase('waits-for-learners', state);
    case 'waiting':
      return (
        (state.entryTerm < state.term ? null : awaitedVotersPhrase(state)) ??
        phrase('not-committed-yet', state)
      );
    case 'leading':
      return phrase(state.counts.some(isShortOfVoters) ? 'unheard' : 'is-leading', state);
    case 'one-majority':
      return phrase(
        state.counts.findIndex(isShortOfVoters) === 0 ? 'lacks-old' : 'lacks-new',
        state,
      );
    case 'removed':
      return phrase('removed-campaigns', state);
    case 'change-undone':
      return phrase('change-was-undone', { nodes: state.nodes, count: state.nodes.length });
    case 'voters-down':
      return phrase('too-few-voters', state);
  }
}
