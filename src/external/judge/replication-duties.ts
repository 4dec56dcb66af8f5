import type { AppendEntries } from '../../core/raft/messages.js';
import { termAt, type NodeId } from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import { lastUnavailableIndex, lastUnsendableIndex, type TraceStep } from '../traces/trace.js';
import { createFinding } from './finding.js';
import { isSuccessOrVoteGranted, type KnownTraceNodeState } from './known-trace-node-state.js';
import { PendingActions, type DueAction, type MissedChances } from './missed-chances.js';
import type { RecordingHabits } from './recording-habits.js';
import { wouldReferenceNodeAccept } from './step-reference-node.js';

/** What a leader has exchanged with one follower in its term. */
interface FollowerProgress {
  /** The highest leaderCommit that the follower has accepted. */
  toldCommit: number;
  /** The prevLogIndex of the latest rejected request. */
  rejectedAt: number;
}

/** Follows one server from its start, and checks that it replicates, commits and applies what Figure 2 makes due. */
export class ReplicationDuties {
  readonly #habits: RecordingHabits;
  readonly #chances: MissedChances;
  readonly #pending: PendingActions;
  readonly #followers = new Map<NodeId, FollowerProgress>();

  constructor(habits: RecordingHabits, chances: MissedChances) {
    this.#habits = habits;
    this.#chances = chances;
    this.#pending = new PendingActions(chances);
  }

  /** Ends the waits for the request that a step sends, or whose reply it handles. */
  observeSend(step: TraceStep): void {
    const { peer, request } = step;
    if (peer === null || request === null || request.body.term !== step.state.currentTerm) return;
    const body = request.path === '/append_entries' ? request.body : null;
    const isSnapshot = request.path === '/install_snapshot';
    if (isSnapshot || (body?.entries.length ?? 0) > 0)
      this.#pending.update(`send ${peer}`, step, null);
    if (isSnapshot || (body?.prevLogIndex ?? Infinity) < this.#progressOf(peer).rejectedAt)
      this.#pending.update(`back ${peer}`, step, null);
  }

  observeStep(before: KnownTraceNodeState, step: TraceStep, after: KnownTraceNodeState): void {
    const { event, peer, request, reply, state } = step;
    if (state.currentTerm !== before.state.currentTerm) {
      this.#pending.clear();
      this.#followers.clear();
    }
    if (event === 'reply') this.observeSend(step);
    this.#pending.update('apply', step, this.#dueApplication(step));
    if (request?.path !== '/append_entries' || reply === null || peer === null) return;
    const { body } = request;
    if (body.term !== state.currentTerm || !this.#habits.recordedFields.has('prevLogIndex')) return;
    const isSuccess = isSuccessOrVoteGranted(reply);
    if (event === 'request') {
      this.#checkAcceptance(before, step, body, isSuccess);
      if (isSuccess) this.#checkFollowerCommit(step, body);
    } else if (state.role === 'leader' && followersOf(after.node).includes(peer)) {
      const matchIndex = after.node.leadership?.matchIndex[peer] ?? 0;
      if (isSuccess) this.#checkAfterSuccess(step, peer, body, matchIndex);
      else this.#checkAfterRejection(step, peer, body, matchIndex);
      this.#pending.update('commit', step, this.#dueLeaderCommit(after));
    }
  }

  /** All Servers, rule 1. */
  #dueApplication({ state }: TraceStep): DueAction | null {
    const { lastApplied = Infinity, commitIndex = 0, log } = state;
    const lastAvailable = Math.min(commitIndex, log?.length ?? Infinity);
    if (Math.max(lastApplied, lastUnavailableIndex(state)) >= lastAvailable) return null;
    return {
      divergence: { kind: 'apply-overdue', lastApplied, commitIndex },
      stuckAt: lastApplied,
      patienceMs: this.#habits.timeouts.typical,
    };
  }

  /**
   * AppendEntries, rule 2. A request that starts among the follower's committed entries may be rejected as outdated.
   */
  #checkAcceptance(
    before: KnownTraceNodeState,
    step: TraceStep,
    { term, leaderId: leader, prevLogIndex, entries }: AppendEntries,
    isSuccess: boolean,
  ): void {
    const { log, role, currentTerm, commitIndex = 0 } = before.state;
    if (log === undefined || !this.#habits.recordedFields.has('prevLogTerm')) return;
    if (prevLogIndex < Math.max(commitIndex, lastUnsendableIndex(step.state))) return;
    const traits = [role, term === currentTerm, entries.length === 0, prevLogIndex < log.length];
    const situation = `accept ${traits.join(' ')} ${prevLogIndex === 0}`;
    if (isSuccess) this.#chances.take(situation);
    else if (wouldReferenceNodeAccept(before, step)) {
      const finding = createFinding(step, { kind: 'refused-needlessly', leader, prevLogIndex });
      this.#chances.miss(situation, finding);
    }
  }

  /** AppendEntries, rule 5. */
  #checkFollowerCommit(step: TraceStep, { prevLogIndex, entries, leaderCommit }: AppendEntries) {
    const index = Math.min(leaderCommit, prevLogIndex + entries.length);
    const { commitIndex = index } = step.state;
    const due: DueAction = {
      divergence: { kind: 'follower-commit-overdue', index, commitIndex },
      stuckAt: commitIndex,
      patienceMs: this.#habits.timeouts.typical / 4,
    };
    const isDue = index > Math.max(commitIndex, lastUnavailableIndex(step.state));
    this.#pending.update('follow', step, isDue ? due : null);
  }

  /** Leaders, rule 4. */
  #dueLeaderCommit({ node, step, state }: KnownTraceNodeState): DueAction | null {
    const { log, commitIndex } = state;
    const voters = this.#habits.votersAt(step);
    if (log === undefined || commitIndex === undefined || voters === null) return null;
    const matchIndexes = state.matchIndex ?? node.leadership?.matchIndex ?? {};
    const majorityIndexes = voters.map((set) => {
      const matches = set.map((id) => (id === node.id ? log.length : (matchIndexes[id] ?? 0)));
      return matches.toSorted((a, b) => b - a)[FIGURE_2_RULES.majority(set.length) - 1] ?? 0;
    });
    const index = Math.min(log.length, ...majorityIndexes);
    if (index <= node.commitIndex || termAt(log, index) !== node.currentTerm) return null;
    return {
      divergence: { kind: 'leader-commit-overdue', index, commitIndex },
      stuckAt: commitIndex,
      patienceMs: this.#habits.timeouts.typical / 2,
    };
  }

  /** Checks that a follower that replies gets the entries that it lacks (Leaders, rule 3), and the commitIndex. */
  #checkAfterSuccess(step: TraceStep, follower: NodeId, body: AppendEntries, matchIndex: number) {
    const { log, commitIndex = 0 } = step.state;
    const { recordedFields, timeouts } = this.#habits;
    this.#pending.update(`back ${follower}`, step, null);
    const sendEntries: DueAction = {
      divergence: { kind: 'entries-unsent', follower, index: matchIndex + 1 },
      stuckAt: matchIndex,
      patienceMs: timeouts.typical,
    };
    const confirmed = Math.max(matchIndex, body.prevLogIndex + body.entries.length);
    const lacksEntries = body.entries.length === 0 && confirmed < (log?.length ?? 0);
    this.#pending.update(`send ${follower}`, step, lacksEntries ? sendEntries : null);
    const progress = this.#progressOf(follower);
    const leaderCommit = Math.max(progress.toldCommit, body.leaderCommit);
    progress.toldCommit = leaderCommit;
    const sendCommitIndex: DueAction = {
      divergence: { kind: 'commit-unsent', follower, leaderCommit, commitIndex },
      stuckAt: leaderCommit,
      patienceMs: timeouts.typical,
    };
    const lacksCommitIndex =
      recordedFields.has('leaderCommit') && leaderCommit < Math.min(commitIndex, matchIndex);
    this.#pending.update(`tell ${follower}`, step, lacksCommitIndex ? sendCommitIndex : null);
  }

  /** Checks that a leader tries an earlier entry after a rejection (Leaders, rule 3). */
  #checkAfterRejection(step: TraceStep, follower: NodeId, body: AppendEntries, matchIndex: number) {
    const { prevLogIndex } = body;
    this.#progressOf(follower).rejectedAt = prevLogIndex;
    const due: DueAction = {
      divergence: { kind: 'refused-again', follower, prevLogIndex },
      stuckAt: matchIndex,
      patienceMs: this.#habits.timeouts.typical / 2,
    };
    const canGoBack = prevLogIndex > Math.max(matchIndex, lastUnsendableIndex(step.state));
    this.#pending.update(`back ${follower}`, step, canGoBack ? due : null);
  }

  #progressOf(follower: NodeId): FollowerProgress {
    const progress = this.#followers.get(follower) ?? { toldCommit: 0, rejectedAt: 0 };
    this.#followers.set(follower, progress);
    return progress;
  }
}
