/*
 * The probes with which every generated case ends. Each makes the node reveal a part of its state, so that the judge of
 * messages can compare it with what it must be. The probes themselves check only that the node acts when it must.
 */
import type { NodeId } from '../../../core/raft/node.js';
import { RetryableCaseError } from '../cases/case-errors.js';
import { announcesCommitIndex, expectRepair, expectToLead } from '../cases/expectations.js';
import { isVoteRequest, lastIndexOf, type SentAppendEntries } from '../cases/node-link.js';
import type { SimulatedPeers } from '../cases/other-servers.js';
import type { TestedNode } from '../cases/tested-node.js';
import { RIVAL } from './history.js';
import { votersWithout, type TableRole } from './roles.js';

/**
 * What happens after the input. A probe can hide what another would have found: granting a vote resets the timer, and an
 * election saves the whole state. So some situations are played once for each ending.
 *
 * - `silence`: the node hears nothing that could change it, until it starts an election.
 * - `rival`: another candidate asks for its vote, which it must still have.
 * - `command`: a client sends it a command, which it must not append, and then there is silence.
 * - `restart`: it crashes at once.
 */
export type Ending = 'silence' | 'rival' | 'command' | 'restart';

/** What a case knows about the node once it has delivered its input. */
export interface ProbePlan {
  /** The node's role and term before the input. */
  readonly role: TableRole;
  readonly term: number;
  readonly sender: NodeId;
  /** True if the input gives a candidate or a leader no reason to step down. */
  readonly mustKeepRole: boolean;
  /** The lowest commitIndex that the node may have, unless it restarts. */
  readonly commitIndex: number;
  readonly ending: Ending;
}

/** The follower whose log the node repairs. It never sends an input, and its log is never ahead of the node's. */
const FOLLOWER = 'S4';
/** More requests to one follower than can be under way when a leader steps down. */
const HEARTBEATS_FOR_PROOF = 3;

/** Makes S5 a candidate in a term that the node will have left, so that its requests can probe the node's term. */
export function prepareProbes(node: TestedNode, others: SimulatedPeers): void {
  others.timeOut(RIVAL, node.freshTerm());
}

/** Probes the node's term, role, vote, timer, log and commitIndex. */
export async function probeState(
  node: TestedNode,
  others: SimulatedPeers,
  { role, term, sender, mustKeepRole, commitIndex, ending }: ProbePlan,
): Promise<void> {
  if (ending === 'restart') await node.restart();
  const isSameTerm = (await probeTerm(node, others)) === term;
  const wasRunning = ending !== 'restart';
  if (wasRunning && role === 'candidate') {
    // A node that has stepped down must not lead with this vote, and one that is still a candidate must.
    if (mustKeepRole) return expectToWin(node, term);
    const decidingVote = node.sent.delayed.find(({ to }) => to === RIVAL);
    if (decidingVote !== undefined) node.releaseIfAwaited(decidingVote);
  }
  if (wasRunning && role === 'leader' && mustKeepRole) await expectToKeepLeading(node, term);
  if (ending === 'rival') return expectFreeVote(node, others);
  if (node.hasVoted) await probeVote(node, others);
  const isStillLeader = wasRunning && role === 'leader' && isSameTerm;
  if (isStillLeader) return;
  if (ending === 'command') {
    node.describeSituation('A client then sent it a command.');
    node.sendCommand();
    // The node must have had the chance to read the command before it is elected.
    await node.ping();
  }
  await probeTimerLogAndCommitIndex(
    node,
    votersWithout(others, sender),
    wasRunning ? commitIndex : 0,
  );
}

/** Reads the node's term from its reply to an outdated request, which must change nothing. */
export async function probeTerm(node: TestedNode, others: SimulatedPeers): Promise<number> {
  const outdated = others.voteRequest(RIVAL, others.stateOf(RIVAL).currentTerm);
  return (await node.receive(outdated, { isReplyLost: true })).term;
}

/** Asks for the node's vote in its current term. Resolves with true if it grants it. */
async function probeVote(node: TestedNode, others: SimulatedPeers): Promise<boolean> {
  return (await node.receive(others.voteRequest(RIVAL, node.term))).voteGranted;
}

/**
 * Expects the node to have a vote to give in its current term. It may refuse for other reasons, such as a leader that it
 * has just heard from, but then it also refuses in a later term.
 */
async function expectFreeVote(node: TestedNode, others: SimulatedPeers): Promise<void> {
  if (node.hasVoted) return;
  const isGranted = await probeVote(node, others);
  node.expect(
    isGranted || !(await node.receive(others.voteRequest(RIVAL, node.freshTerm()))).voteGranted,
    'It then refused a candidate in the new term, although it had not voted in that term.',
    'A server clears votedFor whenever its term rises, whichever message has raised it.',
  );
}

async function expectToKeepLeading(node: TestedNode, term: number): Promise<void> {
  const count = () => node.sent.appends(term).filter(({ to }) => to === FOLLOWER).length;
  const needed = count() + HEARTBEATS_FOR_PROOF;
  await node.waitFor(() => count() >= needed || node.term > term);
  node.expect(
    count() >= needed,
    'It then stopped sending heartbeats, although a majority kept replying.',
    'A leader steps down only when it sees a higher term.',
  );
}

/** Gives a candidate its deciding vote, and expects it to lead. */
async function expectToWin(node: TestedNode, term: number): Promise<void> {
  const decidingVote = await node.waitFor(() => node.sent.delayed.find(({ to }) => to === RIVAL));
  if (decidingVote === undefined)
    throw new RetryableCaseError(`Your node did not ask ${RIVAL} for its vote.`);
  node.release(decidingVote);
  const votedAt = node.now;
  const hasLed = () => node.sent.appends(term).length > 0;
  await node.waitFor(() => hasLed() || node.term > term);
  const nextElectionAt = node.sent.firstAfter(term, isVoteRequest)?.at ?? Infinity;
  if (!hasLed() && nextElectionAt - votedAt < node.shortestTimeout / 2)
    throw new RetryableCaseError('Your node did not get its votes in time.');
  node.expect(
    hasLed(),
    'It then got a majority of votes, but sent no AppendEntries.',
    'A candidate gives up only when it sees a higher term or the leader of its own term, or when its timer runs out.',
  );
}

/**
 * Waits for the node's election timer, and elects it. Its RequestVote shows where its log ends. As leader, it shows its
 * commitIndex, and the entries that a follower lacks. `commitIndex` is the lowest value that it may have.
 */
async function probeTimerLogAndCommitIndex(
  node: TestedNode,
  voters: readonly NodeId[],
  commitIndex: number,
): Promise<void> {
  const term = await expectToLead(
    node,
    { voters, actionFor: ({ to }) => (voters.includes(to) ? 'deliver' : 'drop') },
    'Your node then got 3 of 5 votes, including its own, but sent no AppendEntries.',
  );
  const [first] = node.sent.appends(term) as [SentAppendEntries];
  node.sent.show(first);
  await expectRepair(node, term, FOLLOWER, lastIndexOf(first));
  node.expect(
    await announcesCommitIndex(node, term, commitIndex, FOLLOWER),
    `Your node had been told that ${commitIndex === 1 ? 'entry 1 is' : `${commitIndex} entries are`} committed, but as leader it sends a lower leaderCommit.`,
    'Whenever a follower accepts a request, even a heartbeat, it raises commitIndex to leaderCommit, up to the last entry of the request. It never lowers it.',
  );
}
