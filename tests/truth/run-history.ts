import type { KvState } from '../../src/core/kv/machine.js';
import type { Entry, Log, NodeId } from '../../src/core/raft/node.js';
import type { World } from '../../src/core/simulation/world.js';
import { appliedSince } from './applied-entries.js';
import { ClientLog } from './client-log.js';
import { Commitment } from './commitment.js';
import { ReadConfirmations } from './read-confirmations.js';
import { receivedMessage, senderOf } from './received-message.js';
import { ServerChanges } from './server-changes.js';

/** An entry that a node has committed, with its index. */
interface CommittedEntry {
  readonly index: number;
  readonly entry: Entry;
}

/** The past of a run, derived from its worlds alone. Data that is lost from disks stays here. */
export class RunHistory {
  /** Unlike the rest, these four include the event that is being checked. */
  readonly commitment = new Commitment();
  readonly changes = new ServerChanges();
  readonly reads = new ReadConfirmations();
  readonly clients = new ClientLog();
  /** Entries that the page has called safe or lost, as `index term`. The rest of the run must agree. */
  readonly calledSafe = new Set<string>();
  readonly calledLost = new Set<string>();
  readonly #appliedCommands = new Set<string>();
  readonly #steppedDownInto = new Map<string, number>();
  readonly #termSources = new Map<string, NodeId | undefined>();
  readonly #votes = new Map<string, Set<NodeId>>();
  readonly #grantedBy = new Map<string, Set<NodeId>>();
  readonly #repliedBy = new Map<string, Set<NodeId>>();
  readonly #voteRequestCounts = new Map<string, number>();
  readonly #requestTimes = new Set<string>();
  readonly #cuts: { readonly from: number; to: number; readonly cuts: readonly string[] }[] = [];
  readonly #leaderLogs = new Map<number, Map<NodeId, Log>>();
  readonly #logsByNode = new Map<NodeId, Set<Log>>();
  readonly #applied = new Set<string>();
  readonly #committedByNode = new Map<NodeId, CommittedEntry[]>();
  readonly #committed = new Set<string>();
  readonly #machines = new Map<NodeId, Set<KvState>>();
  readonly #lostDisks = new Set<NodeId>();
  readonly #apartFrom = new Map<string, Set<NodeId>>();
  readonly #regained = new Map<string, Set<NodeId>>();
  readonly #contact = new Map<NodeId, number>();

  constructor(world: World) {
    this.commitment.record(world);
    this.#recordWorld(world);
  }

  /** A node's votes in a term, even if it has forgotten them. */
  votesOf(voter: NodeId, term: number): readonly NodeId[] {
    return [...(this.#votes.get(`${voter} ${term}`) ?? [])];
  }

  /** True if a node was wiped, or has crashed without a disk. Raft assumes that neither happens. */
  hasLostDisk(node: NodeId): boolean {
    return this.#lostDisks.has(node);
  }

  /** The voters of a candidate in a term, according to the replies it has received. */
  votersOf(candidate: NodeId, term: number): readonly NodeId[] {
    return [...(this.#grantedBy.get(`${candidate} ${term}`) ?? [])];
  }

  /** The nodes that have replied to a candidate's RequestVote in this term. */
  repliedTo(candidate: NodeId, term: number): readonly NodeId[] {
    return [...(this.#repliedBy.get(`${candidate} ${term}`) ?? [])];
  }

  /** The number of times a candidate asked for a vote in a term. Messages duplicated by the network count once. */
  timesAsked(candidate: NodeId, voter: NodeId, term: number): number {
    return this.#voteRequestCounts.get(`${candidate} ${voter} ${term}`) ?? 0;
  }

  /** True if a server sent a request on a path, with that term, at a time in ms. */
  hasSentAt(from: NodeId, to: NodeId, path: string, term: number, at: number): boolean {
    return this.#requestTimes.has(`${from} ${to} ${path} ${term} ${at}`);
  }

  /** True if a link was cut at some time between two times in ms. */
  wasCut(link: string, since: number, until: number): boolean {
    return this.#cuts.some(
      ({ from, to, cuts }) => from <= until && since <= to && cuts.includes(link),
    );
  }

  /** True if a candidate could not exchange messages with a voter, and later in the same term it could. */
  hasRegained(candidate: NodeId, voter: NodeId, term: number): boolean {
    return this.#regained.get(`${candidate} ${term}`)?.has(voter) ?? false;
  }

  leadersOf(term: number): readonly NodeId[] {
    return [...(this.#leaderLogs.get(term)?.keys() ?? [])];
  }

  get lastLedTerm(): number {
    return Math.max(0, ...this.#leaderLogs.keys());
  }

  /** The higher term that ended a leader's term; 0 if something else ended it. */
  termThatDeposed(leader: NodeId, term: number): number {
    return this.#steppedDownInto.get(`${leader} ${term}`) ?? 0;
  }

  /** The server that raised the term itself, at the start of the messages that brought this term to a server. */
  sourceOfTerm(node: NodeId | undefined, term: number): NodeId | undefined {
    return this.#termSources.get(`${node} ${term}`);
  }

  hasAppliedCommand(command: string): boolean {
    return this.#appliedCommands.has(command);
  }

  /** A leader's latest log in this term. */
  logOf(leader: NodeId, term: number): Log | undefined {
    return this.#leaderLogs.get(term)?.get(leader);
  }

  logsOf(node: NodeId): readonly Log[] {
    return [...(this.#logsByNode.get(node) ?? [])];
  }

  /** True if some node has applied a command at this index with this result. */
  hasApplied(index: number, command: string, result: string | null): boolean {
    return this.#applied.has(`${index} ${command} ${result}`);
  }

  /** True if a key has ever had this value on a node. */
  hasHad(node: NodeId, key: string, value: string | null): boolean {
    return [...(this.#machines.get(node) ?? [])].some(
      (machine) => (machine.get(key) ?? null) === value,
    );
  }

  /** The entries that a node has ever committed, by their indexes. */
  committedBy(node: NodeId): readonly CommittedEntry[] {
    return this.#committedByNode.get(node) ?? [];
  }

  /** True if a node has marked an entry of this term as committed at an index. */
  hasMarked(index: number, term: number): boolean {
    return this.#committed.has(`${index} ${term}`);
  }

  /** The time in ms at which a node last received a leader's request from its own term or a later one. */
  contactOf(node: NodeId): number {
    return this.#contact.get(node) ?? -Infinity;
  }

  /** Adds an event, after all texts about it have been checked. */
  recordEvent(before: World, after: World): void {
    for (const fact of after.event.facts) {
      const isCrash = fact.kind === 'killed' || fact.kind === 'panicked';
      if (fact.kind === 'wiped' || (isCrash && after.preset === 'memory-only'))
        this.#lostDisks.add(fact.node);
    }
    const input = receivedMessage(before, after);
    if (
      input?.leg === 'request' &&
      (input.path === '/append_entries' || input.path === '/install_snapshot')
    ) {
      const { to, request } = input;
      const was = before.servers.find(({ id }) => id === to)?.node;
      if (was !== undefined && request.term >= was.currentTerm) this.#contact.set(to, after.time);
    }
    if (input?.leg === 'reply' && input.path === '/request_vote') {
      const { from, to, request, reply } = input;
      if (reply.term >= request.term) add(this.#repliedBy, `${from} ${request.term}`, to);
      if (reply.voteGranted) add(this.#grantedBy, `${from} ${request.term}`, to);
    }
    const isCopied = after.event.kind === 'command' && after.event.command.do === 'duplicate';
    for (const { id, path, from, to, request } of isCopied ? [] : after.exchanges) {
      if (id < before.nextExchangeId || (path !== '/request_vote' && path !== '/pre_vote'))
        continue;
      this.#requestTimes.add(`${from} ${to} ${path} ${request.term} ${after.time}`);
      if (path === '/pre_vote') continue;
      const key = `${from} ${to} ${request.term}`;
      this.#voteRequestCounts.set(key, (this.#voteRequestCounts.get(key) ?? 0) + 1);
    }
    for (const { index, command, result } of appliedSince(before, after)) {
      this.#applied.add(`${index} ${command} ${result}`);
      this.#appliedCommands.add(command);
    }
    for (const { id, node } of before.servers) {
      const term = after.servers.find((one) => one.id === id)?.node.currentTerm ?? 0;
      if (term <= node.currentTerm) continue;
      if (node.leadership !== null) this.#steppedDownInto.set(`${id} ${node.currentTerm}`, term);
      const isOwn = after.servers.find((one) => one.id === id)?.node.votedFor === id;
      const sender = senderOf(receivedMessage(before, after));
      this.#termSources.set(`${id} ${term}`, isOwn ? id : this.sourceOfTerm(sender, term));
    }
    for (const { id, node } of after.servers) {
      const from = before.servers.find((one) => one.id === id)?.node.commitIndex ?? 0;
      if (node.commitIndex <= from || node.log.start > from) continue;
      const entries = this.#committedByNode.get(id) ?? [];
      this.#committedByNode.set(id, entries);
      node.log.slice(from + 1, node.commitIndex).forEach((entry, i) => {
        entries.push({ index: from + 1 + i, entry });
        this.#committed.add(`${from + 1 + i} ${entry.term}`);
      });
    }
    this.#recordWorld(after);
  }

  #recordWorld({ servers, cuts, time }: World): void {
    const last = this.#cuts.at(-1);
    if (last !== undefined) last.to = time;
    if (last?.cuts !== cuts) this.#cuts.push({ from: time, to: time, cuts });
    for (const { id, node, machine } of servers) {
      this.#machines.set(id, (this.#machines.get(id) ?? new Set()).add(machine));
      const { currentTerm, votedFor, candidacy, leadership, log } = node;
      this.#logsByNode.set(id, (this.#logsByNode.get(id) ?? new Set()).add(log));
      if (votedFor !== null) add(this.#votes, `${id} ${currentTerm}`, votedFor);
      if (candidacy?.granted.length === 1) this.#grantedBy.delete(`${id} ${currentTerm}`);
      if (candidacy !== null && candidacy.granted.length + candidacy.refused.length === 1) {
        this.#repliedBy.delete(`${id} ${currentTerm}`);
      }
      for (const other of candidacy === null ? [] : servers) {
        const key = `${id} ${currentTerm}`;
        const isCut = cuts.includes(`${id}>${other.id}`) || cuts.includes(`${other.id}>${id}`);
        if (isCut || other.status !== 'up') add(this.#apartFrom, key, other.id);
        else if (this.#apartFrom.get(key)?.has(other.id)) add(this.#regained, key, other.id);
      }
      if (leadership === null) continue;
      const logs = this.#leaderLogs.get(currentTerm) ?? new Map<NodeId, Log>();
      this.#leaderLogs.set(currentTerm, logs.set(id, log));
    }
  }
}

function add(sets: Map<string, Set<NodeId>>, key: string, node: NodeId): void {
  sets.set(key, (sets.get(key) ?? new Set<NodeId>()).add(node));
}
