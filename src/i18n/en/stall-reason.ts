import type { CopyObstacle } from '../../teaching/model-check/commit-obstacles.js';
import type { SharedLogEnd, VoteObstacle } from '../../teaching/model-check/election-obstacles.js';
import type { StallReason, StepDownCause } from '../../teaching/model-check/stall-reason.js';
import { formatList } from './grammar.js';

const REFUSING = 'refusing to vote';

/** For each cause, what the voters keep doing, and the rest of the sentence. */
const VOTE_CAUSES: Readonly<Record<VoteObstacle['cause'], readonly [verb: string, rest: string]>> =
  {
    'log-behind': [REFUSING, 'because the candidate’s log does not count as up to date'],
    'already-voted': [REFUSING, 'because the voter has already voted in that term'],
    'vote-unused': [REFUSING, 'although the voter has voted for nobody else in that term'],
    'stale-term': [REFUSING, 'because the candidate’s term is too low'],
    'term-not-stale': [REFUSING, 'because the voter treats a current term as outdated'],
    'has-leader': [REFUSING, 'because the voter believes that it has just heard from a leader'],
    'not-a-voter': [REFUSING, 'because the voter does not consider the request'],
    'not-counted': ['voting', 'but the candidate does not count the vote'],
    'ends-candidacy': ['voting', 'but the reply makes the candidate a follower again'],
    'too-late': ['voting', 'but the candidate has given up by the time the reply arrives'],
  };

function voteObstacle({ cause, isPreVote, voters, candidates }: VoteObstacle): string {
  const [verb, rest] = VOTE_CAUSES[cause];
  const askers =
    String(voters) === String(candidates)
      ? 'each other'
      : formatList(candidates ?? ['some candidates']);
  return `${isPreVote ? 'In pre-votes, ' : ''}${formatList(voters)} ${voters.length === 1 ? 'keeps' : 'keep'} ${verb} for ${askers}, ${rest}.`;
}

function logEnd({ nodes, index, term }: SharedLogEnd): string {
  const [logs, are, end] =
    nodes.length === 1
      ? [`${nodes[0]}’s log`, 'is', 'ends']
      : [`The logs of ${formatList(nodes)}`, 'are', 'end'];
  return index === 0
    ? `${logs} ${are} empty.`
    : `${logs} ${end} with entry ${index} from term ${term}.`;
}

function copyObstacle({ cause, followers }: CopyObstacle, leader: string): string {
  const names = formatList(followers);
  const [keep, have] = followers.length === 1 ? ['keeps', 'has'] : ['keep', 'have'];
  const rejecting = `${names} ${keep} rejecting ${leader}’s requests`;
  switch (cause) {
    case 'not-recorded':
      return `${names} ${have} that entry, but ${leader} does not raise matchIndex that far.`;
    case 'not-stored':
      return `${names} ${keep} accepting requests with that entry, without storing it.`;
    case 'higher-term':
      return `${rejecting} and ${have} a higher term, but ${leader} does not step down.`;
    case 'term-not-stale':
      return `${rejecting} as outdated, although the term is current.`;
    case 'rejects-match':
      return `${rejecting}, even when the logs match at prevLogIndex.`;
    case 'rejects-mismatch':
      return `${rejecting}, and ${leader} does not lower nextIndex to where the logs match.`;
    case 'not-sent':
      return `No request with that entry reaches ${names}.`;
  }
}

const STEP_DOWN_CAUSES: Readonly<Record<StepDownCause, string>> = {
  'higher-term': 'because other servers start elections in higher terms',
  'no-higher-term': 'although no message has a higher term',
  'no-majority': 'because they count too few replies',
};

/** Says what keeps a cluster stuck at the end of its run. */
export function enStallReason(reason: StallReason): string {
  switch (reason.kind) {
    case 'no-election':
      return 'In the end, there is no leader, and no server starts an election.';
    case 'too-few-votes': {
      const { candidate, votes, needed, isPreVote } = reason;
      return `In the end, no candidate wins. ${candidate} collects a majority of the ${isPreVote ? 'pre-votes' : 'votes'}, but it has ${votes} and needs ${needed}.`;
    }
    case 'no-winner': {
      const { obstacles, logs, misjudged, keepsTerm, isTimeoutTooShort } = reason;
      return [
        'In the end, no candidate wins.',
        ...(keepsTerm ? ['A new election does not raise the term.'] : []),
        ...(isTimeoutTooShort ? ['The election timeout is no longer than a round trip.'] : []),
        ...obstacles.map(voteObstacle),
        ...logs.map(logEnd),
        ...(misjudged === null
          ? []
          : [
              `With the original rules, ${misjudged.voter} would find ${misjudged.candidate}’s log up to date.`,
            ]),
      ].join(' ');
    }
    case 'changing-leaders':
      return `In the end, leaders keep stepping down, ${STEP_DOWN_CAUSES[reason.cause]}. None of them commits an entry.`;
    case 'no-entry':
      return `In the end, ${reason.leader} leads term ${reason.term}, but its log has no uncommitted entry.`;
    case 'uncommitted-entry': {
      const { leader, term, index, entryTerm, copies, obstacles } = reason;
      return [
        `In the end, ${leader} leads term ${term}, but does not commit entry ${index}, which is from term ${entryTerm}.`,
        ...(obstacles.length === 0
          ? [
              `${leader} counts ${copies === 1 ? '1 copy' : `${copies} copies`}, which is a majority, but its rule for committing is not met.`,
            ]
          : obstacles.map((obstacle) => copyObstacle(obstacle, leader))),
      ].join(' ');
    }
  }
}
