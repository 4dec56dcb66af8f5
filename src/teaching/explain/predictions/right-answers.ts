import { newestVoterSet } from '../../../core/raft/configuration.js';
import { isChangingMembers } from '../../../core/raft/membership-change.js';
import { configurationOf, type NodeId, type RaftNode } from '../../../core/raft/node.js';
import { FIGURE_2_RULES, isCandidateUpToDate } from '../../../core/raft/rules.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { termAtCommitIndex } from '../members/leader-quorum-contact.js';
import { leaderContactOf } from './leader-contact.js';
import type {
  DecisionOutcome,
  MessagePredictionQuestion,
  PredictionQuestion,
} from './prediction-question.js';

/** Whether each reason for rejecting a request holds. */
type RejectionReasons = Readonly<Partial<Record<DecisionOutcome, boolean>>>;

/**
 * Checks whether an answer describes what happens, or what correct Raft would do. A server can have several reasons to
 * reject a request. Each of them is a right answer, whichever its code checks first.
 */
export function isRightAnswer(
  question: PredictionQuestion,
  before: World,
  answer: DecisionOutcome,
): boolean {
  const { outcome, byPaper } = question;
  if (answer === outcome || answer === byPaper) return true;
  const reasons = rejectionReasons(question, before);
  const isRejected = byPaper !== null && byPaper in reasons;
  return isRejected && reasons[answer] === true;
}

function rejectionReasons(question: PredictionQuestion, before: World): RejectionReasons {
  const node = findServer(before, question.node)?.node;
  if (node === undefined) return {};
  if (!('given' in question)) return reasonsAgainstRequest(question, before, node);
  if (question.decision === 'change')
    return reasonsAgainstChange(question.given.voters, before, node);
  if (question.decision !== 'snapshot') return {};
  const { term, lastIncludedIndex } = question.given;
  return { 'stale-term': term < node.currentTerm, ignores: lastIncludedIndex <= node.commitIndex };
}

function reasonsAgainstRequest(
  { exchange, time }: MessagePredictionQuestion,
  before: World,
  node: RaftNode,
): RejectionReasons {
  const { currentTerm, votedFor, log } = node;
  const { term } = exchange.request;
  if (exchange.path === '/append_entries') {
    const { prevLogIndex, prevLogTerm } = exchange.request;
    const isInSnapshot = prevLogIndex < log.start;
    return {
      'stale-term': term < currentTerm,
      'no-match': !isInSnapshot && !FIGURE_2_RULES.logMatches(log, prevLogIndex, prevLogTerm),
    };
  }
  const { ms, limit } = leaderContactOf(node, before, time);
  return {
    'stale-term': exchange.path === '/pre_vote' ? term <= currentTerm : term < currentTerm,
    'already-voted': term === currentTerm && !FIGURE_2_RULES.mayVoteFor(votedFor, exchange.from),
    'log-behind': !isCandidateUpToDate(exchange.request, node, FIGURE_2_RULES),
    'has-leader': ms < limit && exchange.request.transfer !== true,
  };
}

function reasonsAgainstChange(
  voters: readonly NodeId[],
  { capabilities }: World,
  node: RaftNode,
): RejectionReasons {
  const isSingleServer = capabilities.includes('single-server');
  const current = newestVoterSet(configurationOf(node));
  const changed = [...current, ...voters].filter(
    (id) => current.includes(id) !== voters.includes(id),
  );
  return {
    'under-way': isChangingMembers(node),
    'too-many': isSingleServer && changed.length > 1,
    'no-commit-in-term': isSingleServer && termAtCommitIndex(node) !== node.currentTerm,
  };
}
