import { Log } from '../../src/core/raft/log.js';
import type { Entry, NodeId, RaftNode } from '../../src/core/raft/node.js';
import { applyKvCommand, EMPTY_KV_STATE } from '../../src/core/kv/machine.js';
import type { PlainReplicatedState } from '../../src/core/server/state-machine-state.js';
import type { World } from '../../src/core/simulation/world.js';

class InvariantError extends Error {
  override readonly name = 'Broken';
}

function check(condition: boolean, message: string): void {
  if (!condition) throw new InvariantError(message);
}

/**
 * Watches a run of correct Raft, and throws at the first event that breaks an invariant. Shares no code with
 * `src/core/safety`, keeps its own history, and checks more details: single votes, copies, indexes and messages, where a bug
 * shows before it does harm.
 */
export class InvariantChecker {
  /** Votes by voter and term: `S2 in 3` to a candidate. */
  readonly #votes = new Map<string, NodeId>();
  /** Each term's leader, as it was when it was elected. */
  readonly #leaders = new Map<number, RaftNode>();
  /** Every entry ever committed, from index 1 on, with the term of the leader that committed it first. */
  readonly #committed: { readonly entry: Entry; readonly by: number }[] = [];
  readonly #applied: Entry[] = [];
  /** The leader's voters before and after the latest commit. */
  #committedBy: readonly VoterSets[] = [];
  readonly #expandedLogs = new WeakMap<Log, Log>();

  checkEvent(earlier: World, later: World): void {
    const [before, after] = [this.#withExpandedLogs(earlier), this.#withExpandedLogs(later)];
    // A run can start with votes on its disks, and with the leader that they elected.
    if (before.event.kind === 'start') for (const { node } of before.servers) this.#checkVote(node);
    const changed = after.servers.filter((_, i) => later.servers[i] !== earlier.servers[i]);
    for (const { id, node, status } of changed) {
      const was = before.servers.find((server) => server.id === id)?.node ?? node;
      this.#checkPersistence(was, node);
      this.#checkLog(node);
      this.#checkIndices(was, node, status === 'down');
      this.#checkVote(node);
      // A node that only asks for pre-votes has not voted (D§9.6).
      if (node.candidacy?.term === node.currentTerm) this.#checkCandidate(node);
      if (node.leadership !== null) this.#checkLeader(was, node, after);
      const follows = node.leaderId !== null && node.leadership === null;
      // A restarted node starts from its snapshot.
      const isStarting = before.servers.some((item) => item.id === id && item.status === 'down');
      if (node.commitIndex > was.commitIndex && !follows && !isStarting)
        this.#checkCommit(was, node);
    }
    for (const { node } of changed) this.#checkCommitted(node, after);
    for (const { id, node, machine } of changed) {
      this.#checkApplied(node);
      this.#checkMachine(id, node, machine);
    }
    if (changed.length > 0) this.#checkLogMatching(after);
    this.#checkMessages(after);
  }

  /** §7: a snapshot must stand for entries that were applied. All other checks see those entries in its place. */
  #withExpandedLogs(world: World): World {
    if (!world.capabilities.includes('snapshots')) return world;
    const servers = world.servers.map((item) => ({
      ...item,
      node: { ...item.node, log: this.#expandSnapshot(item.node) },
    }));
    return { ...world, servers };
  }

  #expandSnapshot({ id, log }: RaftNode): Log {
    const cached = this.#expandedLogs.get(log);
    if (log.snapshot === null || cached !== undefined) return cached ?? log;
    const { lastIncludedIndex: index, lastIncludedTerm, lastConfig, data } = log.snapshot;
    const entries = this.#applied.slice(0, index);
    const members = entries.findLast((entry) => entry.configuration)?.configuration ?? null;
    check(
      entries[index - 1]?.term === lastIncludedTerm,
      `${id}'s snapshot ends with another entry`,
    );
    check(isEqual(lastConfig, members), `${id}'s snapshot has other members`);
    check(
      isEqual((data as PlainReplicatedState).machine, replay(entries)),
      `${id}'s snapshot has another state`,
    );
    const expanded = Log.of([...entries, ...log]);
    this.#expandedLogs.set(log, expanded);
    return expanded;
  }

  /** §5.1: terms never decrease. §5.2: a vote stays the same until a higher term. */
  #checkPersistence(was: RaftNode, is: RaftNode): void {
    check(is.currentTerm >= was.currentTerm, `${is.id}'s term fell`);
    if (is.currentTerm === was.currentTerm && was.votedFor !== null) {
      check(is.votedFor === was.votedFor, `${is.id} took back its vote in term ${is.currentTerm}`);
    }
  }

  /** §5.3: terms never decrease along a log, or exceed the node's own. */
  #checkLog({ id, log, currentTerm }: RaftNode): void {
    let previous = 1;
    for (const { term } of log) {
      check(term >= previous, `a term falls along ${id}'s log`);
      previous = term;
    }
    check(log.length === 0 || previous <= currentTerm, `${id} has an entry from a later term`);
  }

  #checkIndices(was: RaftNode, is: RaftNode, down: boolean): void {
    const { id, lastApplied, commitIndex, log } = is;
    check(0 <= lastApplied && lastApplied <= commitIndex, `${id} applied what is not committed`);
    check(commitIndex <= log.length, `${id} committed what it does not hold`);
    check(down || commitIndex >= was.commitIndex, `${id}'s commitIndex fell`);
    check(down || lastApplied >= was.lastApplied, `${id}'s lastApplied fell`);
  }

  /** §5.2: each server votes for at most one candidate per term, in the whole run. */
  #checkVote({ id, currentTerm, votedFor }: RaftNode): void {
    if (votedFor === null) return;
    const ballot = `${id} in ${currentTerm}`;
    const before = this.#votes.get(ballot) ?? votedFor;
    check(before === votedFor, `${ballot} voted for ${before} and ${votedFor}`);
    this.#votes.set(ballot, votedFor);
  }

  #votedFor(voter: NodeId, term: number, candidate: NodeId): boolean {
    return this.#votes.get(`${voter} in ${term}`) === candidate;
  }

  #checkCandidate({ id, currentTerm, votedFor, candidacy, leadership }: RaftNode): void {
    check(votedFor === id, `candidate ${id} did not vote for itself`);
    check(leadership === null, `${id} is candidate and leader`);
    for (const voter of candidacy?.granted ?? []) {
      check(
        this.#votedFor(voter, currentTerm, id),
        `${id} counted a vote that ${voter} never gave`,
      );
    }
  }

  #checkLeader(was: RaftNode, is: RaftNode, world: World): void {
    const { id, currentTerm, log, leadership } = is;
    check(is.electionTimer === null, `leader ${id} has an election timer`);
    const other = this.#leaders.get(currentTerm)?.id ?? id;
    check(other === id, `Election Safety: ${other} and ${id} both led term ${currentTerm}`);

    if (!this.#leaders.has(currentTerm)) {
      this.#leaders.set(currentTerm, is);
      const votes = world.servers.filter(({ id: voter }) => this.#votedFor(voter, currentTerm, id));
      check(isMajority(votersIn(was), votes), `${id} leads term ${currentTerm} without a majority`);
      this.#committed.forEach(({ entry, by }, i) => {
        check(
          by >= currentTerm || hasEntry(log, i + 1, entry),
          `Leader Completeness: leader ${id} of term ${currentTerm} lacks index ${i + 1}`,
        );
      });
    }

    const earlierLeadership = was.currentTerm === currentTerm ? was.leadership : null;
    if (earlierLeadership !== null) {
      check(isPrefix(was.log, log), `Leader Append-Only: ${id} changed its log while it led`);
    }
    for (const { node: follower } of world.servers) {
      const next = leadership?.nextIndex[follower.id];
      const match = leadership?.matchIndex[follower.id];
      if (next === undefined || match === undefined) continue;
      check(0 <= match && match < next, `matchIndex of ${follower.id} is not below nextIndex`);
      check(next <= log.length + 1, `nextIndex of ${follower.id} is beyond the log's end`);
      check(
        match >= (earlierLeadership?.matchIndex[follower.id] ?? 0),
        `matchIndex of ${follower.id} fell`,
      );
      // A follower in a later term may have lost entries that it once confirmed.
      if (follower.currentTerm === currentTerm) {
        check(agreeUpTo(match, log, follower.log), `${follower.id} does not hold its matchIndex`);
      }
    }
    const uncommittedChanges = log
      .slice(this.#committed.length + 1)
      .filter((entry) => entry.configuration);
    check(
      is.commitIndex > was.commitIndex ||
        uncommittedChanges.length <= 1 ||
        this.#committed.some(({ by }) => by > currentTerm),
      `${id} has two membership changes in progress`,
    );
  }

  #checkCommit(was: RaftNode, is: RaftNode): void {
    const { id, log, commitIndex, currentTerm } = is;
    const { term } = log.at(commitIndex);
    check(this.#leaders.get(currentTerm)?.id === id, `${id} committed without leading`);
    check(term === currentTerm, `${id} committed an entry of term ${term} by counting (§5.4.2)`);
    if (commitIndex <= this.#committed.length) return;
    for (const entry of log.slice(this.#committed.length + 1, commitIndex)) {
      this.#committed.push({ entry, by: currentTerm });
    }
    // Late replies let a leader commit after its successor was elected.
    for (const [laterTerm, later] of this.#leaders) {
      check(
        laterTerm <= currentTerm || hasEntry(later.log, commitIndex, log.at(commitIndex)),
        `Leader Completeness: leader ${later.id} of term ${laterTerm} lacks index ${commitIndex}`,
      );
    }
    // A commit can make the leader append the next configuration, which can commit more at once.
    this.#committedBy = [votersIn(was), votersIn(is)];
  }

  /** Committed entries are equal everywhere, and a majority has them. */
  #checkCommitted({ id, log, commitIndex }: RaftNode, world: World): void {
    check(commitIndex <= this.#committed.length, `${id} committed what no leader has`);
    for (let index = 1; index <= commitIndex; index++) {
      const committed = this.#committed[index - 1]?.entry;
      check(isSameEntry(log.at(index), committed), `${id} committed another entry at ${index}`);
    }
    const last = this.#committed.at(-1);
    if (last === undefined) return;
    const copies = world.servers.filter((server) =>
      hasEntry(server.node.log, this.#committed.length, last.entry),
    );
    check(
      this.#committedBy.some((sets) => isMajority(sets, copies)),
      'no majority holds what is committed',
    );
  }

  #checkApplied({ id, log, lastApplied }: RaftNode): void {
    for (let index = 1; index <= lastApplied; index++) {
      const first = (this.#applied[index - 1] ??= log.at(index));
      check(isSameEntry(log.at(index), first), `State Machine Safety: ${id} applied another entry`);
    }
  }

  #checkMachine(id: NodeId, { log, lastApplied }: RaftNode, machine: object): void {
    check(isEqual(machine, replay(log.slice(1, lastApplied))), `${id}'s machine is not its log`);
  }

  #checkLogMatching({ servers }: World): void {
    servers.forEach(({ id, node }, i) => {
      for (const { id: otherId, node: other } of servers.slice(i + 1)) {
        let index = Math.min(node.log.length, other.log.length);
        while (index > 0 && node.log.at(index).term !== other.log.at(index).term) index--;
        check(agreeUpTo(index, node.log, other.log), `Log Matching: ${id} and ${otherId}`);
      }
    });
  }

  /** A message's term is at most its sender's current one. */
  #checkMessages({ servers, exchanges }: World): void {
    for (const { from, to, path, request, reply, phase } of exchanges) {
      // The term of a pre-vote is one that nobody has started (D§9.6).
      if (path === '/request' || (path === '/pre_vote' && phase !== 'reply')) continue;
      const sender = servers.find(({ id }) => id === (phase === 'reply' ? to : from));
      const term = phase === 'reply' ? (reply?.body?.term ?? 0) : request.term;
      check(
        term <= (sender?.node.currentTerm ?? 0),
        `a message is of a later term than its sender`,
      );
    }
  }
}

type VoterSets = readonly (readonly NodeId[])[];

function votersIn({ id, peers, log, firstConfiguration }: RaftNode): VoterSets {
  const latest = [...log].findLast((entry) => entry.configuration)?.configuration;
  return (latest ?? firstConfiguration)?.voters ?? [[id, ...peers]];
}

const isMajority = (sets: VoterSets, servers: readonly { readonly id: NodeId }[]) =>
  sets.every((set) => 2 * servers.filter(({ id }) => set.includes(id)).length > set.length);

/** The keys and values after some entries, without those whose client has already used their number. */
function replay(entries: readonly Entry[]): object {
  const numbers = new Map<string, number>();
  return entries.reduce((machine, { command, session }) => {
    if (session !== undefined) {
      if (session.sequence <= (numbers.get(session.client) ?? -1)) return machine;
      numbers.set(session.client, session.sequence);
    }
    return applyKvCommand(machine, command).machine;
  }, EMPTY_KV_STATE);
}

const isEqual = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

function isSameEntry(a: Entry, b: Entry | undefined): boolean {
  return a === b || (a.term === b?.term && a.command === b.command);
}

function hasEntry(log: Log, index: number, entry: Entry): boolean {
  return index <= log.length && isSameEntry(log.at(index), entry);
}

function agreeUpTo(index: number, a: Log, b: Log): boolean {
  if (index > a.length || index > b.length) return false;
  for (let i = 1; i <= index; i++) if (!isSameEntry(a.at(i), b.at(i))) return false;
  return true;
}

function isPrefix(earlier: Log, later: Log): boolean {
  return agreeUpTo(earlier.length, earlier, later);
}
