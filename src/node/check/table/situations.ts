import { Log } from '../../../core/raft/log.js';
import type { NodeId } from '../../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import { RetryableCaseError } from '../cases/case-errors.js';
import type { Play } from '../cases/case.js';
import { expectFairVote, expectNoTimerReset, expectTimerReset } from '../cases/expectations.js';
import type { NetworkAction, SentRequest, SentVoteRequest } from '../cases/node-link.js';
import type { SimulatedPeers } from '../cases/other-servers.js';
import type { TestedNode } from '../cases/tested-node.js';
import { COMMIT_INDEX, LOG_LENGTH, RIVAL, shareLog, startWithTwoTerms } from './history.js';
import { prepareProbes, probeState, probeTerm, type Ending } from './probes.js';
import type { RequestKind } from './requests.js';
import { enterRole, type TableRole } from './roles.js';

/** The term of the input, compared with the node's. */
export type TermRelation = 'lower' | 'equal' | 'higher';

export interface Situation {
  readonly role: TableRole;
  readonly term: TermRelation;
}

export interface RequestSituation extends Situation {
  readonly request: RequestKind;
}

/** A reply to the node's own request. A voter sent that request in an earlier term, as a candidate or a leader. */
export interface ReplySituation extends Situation {
  readonly replyTo: SentRequest['path'];
}

const ROLE_NAMES: Record<TableRole, string> = {
  follower: 'a follower',
  voter: 'a follower that had voted',
  candidate: 'a candidate',
  leader: 'leader',
};
const TERM_NAMES: Record<TermRelation, string> = {
  lower: 'a lower term',
  equal: 'its own term',
  higher: 'a higher term',
};

const describe = ({ role, term }: Situation, input: string): string =>
  `As ${ROLE_NAMES[role]}, your node got ${input}, with ${TERM_NAMES[term]}.`;

/** Plays the history, and lets `prepare` give other servers their logs. */
async function begin(
  node: TestedNode,
  others: SimulatedPeers,
  role: TableRole,
  prepare: RequestKind['prepare'] = () => {},
): Promise<void> {
  await startWithTwoTerms(node, others);
  if (role === 'voter') shareLog(others, ['S2'], LOG_LENGTH);
  prepare(others, node);
  prepareProbes(node, others);
}

/**
 * Routes the requests of a candidate or a leader. A candidate gets one vote at once, and the deciding one from the
 * probes. A leader keeps in touch with a majority, unless it is about to be replaced.
 */
function route({ role, term }: Situation, { to }: SentRequest): NetworkAction {
  if (role === 'leader') return to === RIVAL || term === 'higher' ? 'drop' : 'deliver';
  if (to === RIVAL) return 'delay';
  return to === 'S4' ? 'deliver' : 'drop';
}

// Requests

/** Brings the node and the sender into a situation. `nextRequest` then makes the sender send its request. */
async function setUpRequest(node: TestedNode, others: SimulatedPeers, situation: RequestSituation) {
  const { role, term: relation, request: kind } = situation;
  const { sender } = kind;
  await begin(node, others, role, kind.prepare);
  const { request: ownElection } = await node.timeOut();
  const outdated = relation === 'lower' ? kind.enterTerm(others, node.freshTerm()) : null;
  // A rival in the node's own term needs the votes of the other servers.
  const hasRival = role === 'candidate' && relation === 'equal';
  const term = await enterRole(node, others, {
    role,
    sender,
    firstCandidate: firstCandidateOf(situation),
    ownElection,
    actionFor: (sent) => (hasRival || sent.to === sender ? 'drop' : route(situation, sent)),
  });
  const nextRequest =
    outdated ?? kind.enterTerm(others, relation === 'equal' ? term : node.freshTerm());
  node.describeSituation(describe(situation, kind.description));
  return { term, ownElection, nextRequest };
}

/** The leader of the node's term must have been its first candidate, and an outdated leader must not hear of it. */
function firstCandidateOf({ term, request }: RequestSituation): NodeId {
  if (request.path === '/request_vote') return 'S2';
  return term === 'lower' ? 'S3' : request.sender;
}

/** A leader may ignore candidates, and so may a server that has just voted for another one (D§4.2.3). */
function hasVoteToGive({ role, term, request }: RequestSituation): boolean {
  if (role === 'voter') return request.sender === 'S2';
  return term === 'higher' ? role !== 'leader' : term === 'equal' && role === 'follower';
}

export function playRequest(situation: RequestSituation, ending: Ending): Play {
  const { role, term: relation, request: kind } = situation;
  return async (node, others) => {
    const { term, ownElection, nextRequest } = await setUpRequest(node, others, situation);
    const input = nextRequest();
    let commitIndex = COMMIT_INDEX;
    if (input.path === '/append_entries') {
      const { success } = await node.receive(input);
      if (success)
        commitIndex = FIGURE_2_RULES.followerCommit(commitIndex, input.request, Log.empty);
    } else if (hasVoteToGive(situation)) await expectFairVote(node, input, ownElection);
    else await node.receive(input);
    const mustKeepRole = relation === 'lower' || (relation === 'equal' && role === 'leader');
    await probeState(node, others, {
      role,
      term,
      sender: kind.sender,
      mustKeepRole,
      commitIndex,
      ending,
    });
  };
}

const CANDIDATE_YIELDS =
  'A candidate that hears from the leader of its own term becomes a follower. It stops any loop that retries its election, and resets its election timer.';

/** Repeats a request, which must reset the election timer only if it comes from the current leader. */
export function playRepeatedRequest(situation: RequestSituation): Play {
  return async (node, others) => {
    node.requireFollowerTimeouts();
    const { nextRequest } = await setUpRequest(node, others, situation);
    const isFromLeader = situation.request.path === '/append_entries' && situation.term !== 'lower';
    const requests = 'getting that request';
    if (!isFromLeader) return expectNoTimerReset(node, nextRequest, requests);
    const correct = situation.role === 'candidate' ? CANDIDATE_YIELDS : undefined;
    return expectTimerReset(node, nextRequest, requests, correct);
  };
}

// Replies

const REPLIER = 'S3';

export function playReply(situation: ReplySituation, ending: Ending): Play {
  const { role, term: relation, replyTo } = situation;
  const isAwaited = ({ to, path }: SentRequest) => to === REPLIER && path === replyTo;
  // A server may ignore the reply to a request from an election or a term that is over.
  const isCurrent = role === (replyTo === '/request_vote' ? 'candidate' : 'leader');
  return async (node, others) => {
    await begin(node, others, role);
    const isFromEarlierTerm = role === 'voter';
    const election = await (isFromEarlierTerm
      ? timeOutWithRequestDelayed(node, others, replyTo)
      : node.timeOut());
    if (relation === 'lower') others.timeOut(REPLIER, node.freshTerm());
    const term = await enterRole(node, others, {
      role,
      sender: REPLIER,
      firstCandidate: 'S2',
      ownElection: election.request,
      actionFor(sent) {
        if (sent.to !== REPLIER) return route(situation, sent);
        return isAwaited(sent) ? 'delay' : 'drop';
      },
      otherVoteRequests: replyTo === '/request_vote' ? 'delay' : 'drop',
    });
    const request = await node.waitFor(() => node.sent.delayed.find(isAwaited));
    if (request === undefined)
      throw new RetryableCaseError(`Your node sent nothing to ${REPLIER}.`);
    if (relation !== 'lower')
      others.timeOut(REPLIER, relation === 'equal' ? term : node.freshTerm());
    const rpc = replyTo === '/request_vote' ? 'RequestVote' : 'AppendEntries';
    const rejected = isFromEarlierTerm ? `its ${rpc} from an earlier term` : `its ${rpc}`;
    node.describeSituation(describe(situation, `a rejection of ${rejected}`));
    if (isCurrent) node.release(request);
    else node.releaseIfAwaited(request);
    const hasNewTerm = await entersNewTerm(node, others, term);
    if (isCurrent && relation === 'higher' && !hasNewTerm)
      throw new RetryableCaseError(
        'Your node still had its old term shortly after a reply with a higher one.',
      );
    const mustKeepRole = relation !== 'higher';
    await probeState(node, others, {
      role,
      term,
      sender: REPLIER,
      mustKeepRole,
      commitIndex: COMMIT_INDEX,
      ending,
    });
  };
}

/** Lets the node send a request to S3 that stays in the network. Resolves when the node is a candidate afterwards. */
async function timeOutWithRequestDelayed(
  node: TestedNode,
  others: SimulatedPeers,
  path: SentRequest['path'],
): Promise<SentVoteRequest> {
  const { term } = node;
  const delayFirst = ({ to, request }: SentRequest): NetworkAction =>
    to === REPLIER && request.term > term && node.sent.delayed.length === 0 ? 'delay' : 'drop';
  if (path === '/request_vote') node.sent.actionFor = delayFirst;
  else {
    await node.lead((sent) => (sent.to === 'S2' ? 'deliver' : delayFirst(sent)), ['S2', 'S4']);
    // S2's next reply makes the node step down.
    others.timeOut('S2', node.freshTerm());
  }
  return node.timeOut();
}

/** Gives the node time to read a reply. Resolves with true as soon as it has left `term`. */
async function entersNewTerm(node: TestedNode, others: SimulatedPeers, term: number) {
  const until = node.now + node.shortestTimeout / 4;
  // The first probe can overtake the reply if the node has not run since.
  for (let probes = 0; probes < 2 || node.now < until; probes++) {
    await node.sleep(node.shortestTimeout / 16);
    if ((await probeTerm(node, others)) > term) return true;
  }
  return false;
}

// Commands

export async function playCommandAtStart(node: TestedNode): Promise<void> {
  node.describeSituation('As a server that had just started, your node got a client’s command.');
  node.sendCommand();
  // On a busy machine, the node may read the command only after its first election has begun.
  await node.timeOut();
  await node.timeOut();
}
