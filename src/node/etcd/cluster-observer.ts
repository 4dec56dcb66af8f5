import { epochNowMs } from '../transport/clock-and-timer.js';
import { logHasTermAt } from '../../external/judge/log-helpers.js';
import { membersOf } from '../../core/raft/configuration.js';
import type { RaftFact } from '../../core/raft/facts.js';
import {
  configurationOf,
  isPreCandidate,
  lastLogTerm,
  type Log,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { snapshotSentFacts } from '../../external/trace-replay/unexplained-change-facts.js';
import type { EtcdMemberTracker } from './member-tracker.js';
import { toRaftRequest } from './to-raft-rpcs.js';
import { EtcdReplyMatcher, type PendingEtcdRpc } from './reply-matcher.js';
import { lastIndexOfEtcdMessage, type EtcdMessage } from './decode-messages.js';
import { reportAppliedEntries, reportStepDown, reportStoredEntries } from './report-local-steps.js';
import {
  reportHandledRequest,
  reportReceivedReply,
  reportReceivedRequest,
  indexesAfterRejection,
} from './report-received-messages.js';

/** How long to wait for a message that explains a change on a member's disk. */
const EXPLANATION_TIMEOUT_MS = 500;

/** Time in ms within which a member usually replies. */
const TYPICAL_REPLY_MS = 50;

const LEADER_MESSAGE_TYPES: readonly EtcdMessage['type'][] = [
  'App',
  'Heartbeat',
  'Snap',
  'TimeoutNow',
];

/**
 * Infers the etcd members' Raft steps from the messages between them and from their disks.
 *
 * A member normally saves its term, vote and entries before it sends a message that depends on them. The exception is a
 * leader, which sends new entries while it is still saving them. Such a message is held back until the entries are on
 * disk, so that storing is reported before sending.
 */
export class EtcdClusterObserver {
  readonly trackers = new Map<NodeId, EtcdMemberTracker>();
  readonly #founders: readonly NodeId[];
  readonly #calls = new EtcdReplyMatcher();
  #exchangeCount = 0;
  /**
   * Tracks the members whose disks have changes that no message explains. Each value holds the time when the change was
   * noticed, and the member's tracked log at that time.
   */
  readonly #unexplained = new Map<NodeId, { readonly since: number; readonly log: Log }>();
  /**
   * Maps a member to the messages that should make it start an election: a TimeoutNow, or the deciding pre-vote reply
   * and any later replies. These messages are reported only once the election has started.
   */
  readonly #electionTriggers = new Map<NodeId, readonly PendingEtcdRpc[]>();
  /** For each member, the latest term in which it exited, or stepped down without seeing a higher term. */
  readonly #lostTerms = new Map<NodeId, number>();

  constructor(founders: readonly NodeId[]) {
    this.#founders = founders;
  }

  /**
   * Records that a message is sent. Returns false if it must wait, because the sender is inactive or has not saved its
   * entries yet.
   */
  onSend(message: EtcdMessage, arrives: number): boolean {
    const sender = this.trackers.get(message.from);
    if (sender === undefined) return true;
    this.pollDisk(sender);
    if (!sender.isActive) return false;
    const { disk } = sender;
    if (LEADER_MESSAGE_TYPES.includes(message.type)) {
      // Forward a former leader's late message without reporting it, because its entries may since have been replaced
      // on disk.
      if (message.term < disk.term) return true;
      const last = Math.max(lastIndexOfEtcdMessage(message), message.commit);
      if (message.term > disk.term || last > disk.log.length) return false;
      if (!this.#catchUpWithLeader(sender, message)) return true;
    }
    if (message.type === 'PreVote') this.#reportPreVote(sender, message);
    if (message.type === 'Vote') this.#reportElection(sender, message.term);
    // Record a step-down if the sender grants a pre-vote, which a leader never does. etcd's own output line about
    // stepping down may not have been read yet.
    const grantsPreVote = message.type === 'PreVoteResp' && !message.reject;
    if (grantsPreVote && message.term > sender.node.currentTerm) this.onStepDown(sender);
    this.#reportRequest(sender, message, arrives);
    const covered = this.#calls.matchReply(message);
    for (const call of covered)
      reportHandledRequest(sender, call, message, call === covered.at(-1) ? arrives : null);
    return true;
  }

  /** Records that a message reaches its receiver. A request counts as handled only when its reply is sent. */
  onDeliver(message: EtcdMessage): void {
    const call = this.#calls.takeCallOfReply(message) ?? this.#calls.markDelivered(message);
    const tracker = this.trackers.get(message.to);
    if (call === undefined || tracker?.isActive !== true) return;
    const { id, node } = tracker;
    const granted = [...(node.candidacy?.granted ?? []), message.from];
    const isAwaitedPreVote = message.type === 'PreVoteResp' && isPreCandidate(node);
    const completesQuorum = !message.reject && hasQuorum(voterSetsOf(node), granted);
    const hasWonPreVote = isAwaitedPreVote && (this.#electionTriggers.has(id) || completesQuorum);
    if (message.type === 'TimeoutNow' || hasWonPreVote) {
      this.#electionTriggers.set(id, [...(this.#electionTriggers.get(id) ?? []), call]);
    } else reportReceivedReply(tracker, call, indexesAfterRejection(tracker, message));
  }

  onLoss(message: EtcdMessage): void {
    this.#calls.takeCallOfReply(message);
    this.#calls.removeRequest(message);
  }

  /** Reads a member's disk, and reports the steps that involve no message. */
  pollDisk(tracker: EtcdMemberTracker): void {
    tracker.pollDisk(this.#founders.includes(tracker.id));
    if (!tracker.isActive) return;
    this.#reportUnrepliedRequests(tracker);
    if (tracker.disk.vote === tracker.id) this.#reportElection(tracker, tracker.disk.term);
    // Report a sole voter's entries from its disk. If there are other voters, its messages show what it has stored.
    if (hasQuorum(voterSetsOf(tracker.node), [tracker.id]))
      reportStoredEntries(tracker, tracker.disk.log.length);
    reportAppliedEntries(tracker);
    this.#reportUnexplainedChanges(tracker);
  }

  /** Records that a leader has become a follower without a change of term. */
  onStepDown(tracker: EtcdMemberTracker): void {
    if (tracker.node.leadership === null) return;
    this.#lostTerms.set(tracker.id, tracker.node.currentTerm);
    reportStoredEntries(tracker, tracker.disk.log.length);
    reportStepDown(tracker);
  }

  onExit(tracker: EtcdMemberTracker, wasKilled: boolean): void {
    this.#calls.removeReceivedBy(tracker.id);
    tracker.recordExit(wasKilled);
    this.#lostTerms.set(tracker.id, tracker.node.currentTerm);
  }

  /**
   * Reports that a member handled the last requests from a leader that has exited or was removed. The member's replies
   * go into a closed stream, so the proxy never sees them. These requests often announce that the leader's own removal
   * is committed.
   */
  #reportUnrepliedRequests(tracker: EtcdMemberTracker): void {
    const { id, disk } = tracker;
    for (const call of this.#calls.awaitingReply(id, epochNowMs() - TYPICAL_REPLY_MS)) {
      const { from, message, request, arrivedAt } = call;
      if (request.path !== '/append_entries' || !this.#isGone(from)) continue;
      const { term, prevLogIndex, prevLogTerm, entries } = request.body;
      const last = prevLogIndex + entries.length;
      const lastTerm = entries.at(-1)?.term ?? prevLogTerm;
      const isSaved = disk.term === term && logHasTermAt(disk.log, last, lastTerm);
      if (!isSaved && epochNowMs() < arrivedAt + EXPLANATION_TIMEOUT_MS) return;
      this.#calls.removeRequest(message);
      // A member ignores a sender once it has applied that sender's removal. So count a removed sender's request as
      // handled only if it added new entries.
      const wasHandled = isMember(from, tracker) || !logHasTermAt(tracker.node.log, last, lastTerm);
      if (isSaved && wasHandled) reportHandledRequest(tracker, call, { term, reject: false }, null);
    }
  }

  #isGone(id: NodeId): boolean {
    const tracker = this.trackers.get(id);
    return tracker !== undefined && (tracker.faults.down === true || !isMember(id, tracker));
  }

  /** Reports a change on a disk that no message has explained within the timeout. */
  #reportUnexplainedChanges(tracker: EtcdMemberTracker): void {
    const { id, disk, node } = tracker;
    const isUpToDate =
      disk.term === node.currentTerm &&
      disk.vote === node.votedFor &&
      disk.log.length === node.log.length &&
      lastLogTerm(disk.log) === lastLogTerm(node.log);
    const unexplained = this.#unexplained.get(id);
    if (isUpToDate) this.#unexplained.delete(id);
    else if (unexplained?.log !== node.log)
      this.#unexplained.set(id, { since: epochNowMs(), log: node.log });
    else if (epochNowMs() > unexplained.since + EXPLANATION_TIMEOUT_MS) {
      this.#unexplained.delete(id);
      if (node.leadership !== null && disk.term === node.currentTerm)
        reportStoredEntries(tracker, disk.log.length);
      else tracker.resync();
    }
  }

  /**
   * Reports the election timeout that a PreVote request implies (D§9.6), unless the request belongs to a pre-vote that has
   * just begun.
   */
  #reportPreVote(tracker: EtcdMemberTracker, { term }: EtcdMessage): void {
    if (term <= tracker.node.currentTerm) return;
    if (term > tracker.node.currentTerm + 1) tracker.resync();
    this.onStepDown(tracker);
    const { resetAt, timing } = tracker.timers;
    if (isPreCandidate(tracker.node) && epochNowMs() < resetAt + timing.electionTimeout / 2) return;
    this.#electionTriggers.delete(tracker.id);
    tracker.recordStep({ event: 'timeout', state: { role: 'follower', isPreCandidate: true } });
  }

  /**
   * Reports that a member started an election, given that it voted for itself in `term`. The page may already show the
   * member as a follower in that term. This happens because we report replies in arrival order, while etcd can process
   * two replies in the opposite order.
   */
  #reportElection(tracker: EtcdMemberTracker, term: number): void {
    const { node, id } = tracker;
    const isReported = ({ currentTerm, votedFor }: RaftNode) =>
      currentTerm > term || (currentTerm === term && votedFor === id);
    if (isReported(node)) return;
    for (const call of this.#electionTriggers.get(id) ?? []) {
      if (call.from === id) reportReceivedReply(tracker, call, {});
      else reportReceivedRequest(tracker, call, null, {});
    }
    this.#electionTriggers.delete(id);
    const state = { currentTerm: term, votedFor: id };
    if (isReported(tracker.node)) return;
    if (hasQuorum(voterSetsOf(node), [id])) tracker.recordStep({ event: 'timeout', state });
    else tracker.resync({ ...state, role: 'candidate' });
  }

  /**
   * Updates a leader's tracked state from a message that it sent. Returns false if the message is late and its sender
   * no longer leads.
   */
  #catchUpWithLeader(sender: EtcdMemberTracker, message: EtcdMessage): boolean {
    const { term, commit, type, index } = message;
    if (term < sender.node.currentTerm || term === this.#lostTerms.get(sender.id)) return false;
    if (sender.node.leadership === null) sender.resync({ role: 'leader', currentTerm: term });
    reportStoredEntries(sender, Math.max(lastIndexOfEtcdMessage(message), commit));
    const commitIndex = Math.min(type === 'Snap' ? index : commit, sender.node.log.length);
    if (commitIndex > sender.node.commitIndex) sender.resync({ commitIndex });
    return true;
  }

  #reportRequest(sender: EtcdMemberTracker, message: EtcdMessage, arrives: number): void {
    const request = toRaftRequest(message, sender.disk);
    if (request === null) return;
    const exchange = `${sender.id}-${sender.boot}-${++this.#exchangeCount}`;
    const { type, from, to, term } = message;
    this.#calls.add({ exchange, from, to, message, request, arrivedAt: Infinity, reply: null });
    const facts: readonly RaftFact[] =
      type === 'TimeoutNow'
        ? [{ kind: 'timeout-now-sent', rule: 'transfer', node: from, to, term }]
        : snapshotSentFacts(sender.node, { peer: to, request });
    if (facts.length > 0) sender.recordStep({ event: 'other', facts });
    sender.recordSend({ exchange, to, ...request, arrives }, type === 'Heartbeat');
  }
}

const isMember = (id: NodeId, { node }: EtcdMemberTracker) =>
  membersOf(configurationOf(node)).includes(id);
