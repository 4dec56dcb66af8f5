import {
  firstMomentOfWorld,
  momentFromNextWorld,
  type Moment,
} from '../../src/core/history/moment.js';
import type { Configuration } from '../../src/core/raft/configuration.js';
import type { RaftNode, NodeId } from '../../src/core/raft/node.js';
import type { RaftServer } from '../../src/core/server/raft-server.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Exchange } from '../../src/core/simulation/exchange.js';
import type { World } from '../../src/core/simulation/world.js';
import { leaderIn, newCall } from './client-calls.js';
import { eventExchange, receivedMessage, type ReceivedMessage } from './received-message.js';
import { appliedSince } from './applied-entries.js';
import { configurationIn, isLogBehind, isQuorum, termIn } from './paper-rules.js';
import { RunHistory } from './run-history.js';

type MessageOf<T, Path extends string, Leg extends string> = Extract<T, { path: Path; leg: Leg }>;

/** An event with the worlds around it and the run so far, to check sentences about it. */
export class Scene {
  readonly before: World;
  readonly after: World;
  readonly history: RunHistory;
  /** The page's own memory of the run. Texts are made from it; claims must not use it. */
  readonly moment: Moment | null;
  /** The exchange of the event's message, as it was before. */
  readonly exchange: Exchange | null;
  /** The message that a node reads. */
  readonly input: ReceivedMessage | null;
  /** The values in the title, for later sentences that say `it`. */
  titleValues: readonly unknown[] = [];

  constructor(before: World, after: World, past: RunHistory, moment: Moment | null = null) {
    this.moment = moment;
    this.before = before;
    this.after = after;
    this.history = past;
    this.exchange = eventExchange(before, after);
    this.input = receivedMessage(before, after);
  }

  get now(): number {
    return this.after.time;
  }

  /** The time that the acting node's own clock skips, because the event fires one of its timers early. */
  get skippedMs(): number {
    const forced = this.command('time-out') ?? this.command('beat');
    if (forced === null || forced.keepsClock === true || this.after.servers === this.before.servers)
      return 0;
    const { electionTimer, leadership, candidacy } = this.was(forced.node);
    const timer =
      forced.do === 'beat' ? (leadership?.heartbeatTimer ?? candidacy?.retryTimer) : electionTimer;
    return Math.max(0, (timer?.deadline ?? 0) - this.now);
  }

  /** The time by the acting node's own clock since a time that it remembered before the event. */
  msSince = (time: number): number => this.now + this.skippedMs - time;

  /** The node in the title. */
  get titleNode(): NodeId {
    const [values] = this.titleValues;
    if (typeof values !== 'object' || values === null) return values as NodeId;
    const { node, leader, to } = values as Readonly<Record<'node' | 'leader' | 'to', NodeId>>;
    return node ?? leader ?? to;
  }

  /** The acting node: its timer expires, it receives a message, or a command is for it. */
  get actor(): NodeId {
    const { event } = this.after;
    if (event.kind === 'timer') return event.node;
    if (this.input !== null) return this.input.leg === 'reply' ? this.input.from : this.input.to;
    if (event.kind === 'command' && 'node' in event.command) return event.command.node ?? '';
    const to = this.command('reconfigure')?.to ?? 'leader';
    return newCall(this)?.node ?? (to === 'leader' ? leaderIn(this.before) : to) ?? '';
  }

  /** A process before the event, and after it. */
  processWas = (id: NodeId): RaftServer => findServer(this.before, id);
  processIs = (id: NodeId): RaftServer => findServer(this.after, id);

  /** A node before the event, and after it. */
  was = (id: NodeId): RaftNode => this.processWas(id).node;
  is = (id: NodeId): RaftNode => this.processIs(id).node;

  /** The received message, if it is of this kind. */
  received<Path extends ReceivedMessage['path'], Leg extends ReceivedMessage['leg']>(
    path: Path,
    leg: Leg,
  ): MessageOf<ReceivedMessage, Path, Leg> | null {
    const { input } = this;
    return input?.path === path && input.leg === leg
      ? (input as MessageOf<ReceivedMessage, Path, Leg>)
      : null;
  }

  /** The requests that a node sent in this event. */
  sentBy<Path extends Exchange['path']>(
    id: NodeId,
    path: Path,
  ): readonly Extract<Exchange, { path: Path }>[] {
    return this.after.exchanges.filter(
      (item): item is Extract<Exchange, { path: Path }> =>
        item.id >= this.before.nextExchangeId && item.from === id && item.path === path,
    );
  }

  /** The configuration with which a node enters the event, and any that it adds. */
  configurations = (id: NodeId): readonly Configuration[] => [
    configurationIn(this.was(id)),
    ...this.is(id)
      .log.slice(this.was(id).log.length + 1)
      .flatMap(({ configuration }) => configuration ?? []),
  ];

  /** True if the event leaves a node as it was. A leader's list of reads can be a new object. */
  isUnchanged = (id: NodeId = this.actor): boolean =>
    this.is(id) === this.was(id) ||
    (this.is(id).log === this.was(id).log &&
      JSON.stringify(this.is(id)) === JSON.stringify(this.was(id)));

  /** The number of a node's voters before the event; of two sets, the new one. */
  voterCount = (id: NodeId = this.actor): number =>
    configurationIn(this.was(id)).voters.at(-1)?.length ?? 0;

  /** The other members of a node's configuration before the event. */
  others = (id: NodeId, which: 'voters' | 'members' = 'members'): readonly NodeId[] => {
    const { voters, learners } = configurationIn(this.was(id));
    return [...new Set([...voters.flat(), ...(which === 'members' ? learners : [])])].filter(
      (other) => other !== id,
    );
  };

  /** A leader's matchIndex for a follower, even if the event ends with the removal of one of them. */
  matchOf = (leader: NodeId, follower: NodeId): number => {
    const { to, request } = this.received('/append_entries', 'reply') ?? {};
    const confirmed =
      to === follower && request ? request.prevLogIndex + request.entries.length : 0;
    return (
      this.is(leader).leadership?.matchIndex[follower] ??
      Math.max(confirmed, this.was(leader).leadership?.matchIndex[follower] ?? 0)
    );
  };

  /** The servers that a leader counts as having an entry. */
  holders = (leader: NodeId, index: number): readonly NodeId[] =>
    this.after.servers
      .map(({ id }) => id)
      .filter((id) => id === leader || this.matchOf(leader, id) >= index);

  /** True if a node commits and applies the entries after `from`. It can do so again for each configuration that it appends. */
  hasCommitted = (id: NodeId, from: number, to: number): boolean => {
    const [was, is] = [this.was(id), this.is(id)];
    const isExact = was.lastApplied === from && is.lastApplied === to;
    const isPart =
      was.lastApplied <= from && to <= is.lastApplied && this.configurations(id).length > 1;
    return from < to && is.commitIndex === is.lastApplied && (isExact || isPart);
  };

  /** True if any node has marked an entry of this term as committed at an index, up to this event. */
  isMarked = (index: number, term: number): boolean =>
    this.history.hasMarked(index, term) ||
    this.after.servers.some(
      ({ node: { log, commitIndex } }) => index <= commitIndex && termIn(log, index) === term,
    );

  /** By the paper's definition. A node's mark counts too: it may be about the time before the run, or come from a bug. */
  isCommitted = (index: number, term: number): boolean =>
    this.history.commitment.has(index, term) || this.isMarked(index, term);

  /** §5.4.1: true if a majority would vote for a node in a new term. */
  couldWin = (id: NodeId): boolean => {
    const { log } = this.is(id);
    const end = { lastLogIndex: log.length, lastLogTerm: termIn(log, log.length) ?? 0 };
    const voters = this.after.servers.filter(({ node }) => !isLogBehind(end, node.log));
    return isQuorum(
      configurationIn(this.is(id)),
      voters.map((voter) => voter.id),
    );
  };

  /** The replies that a candidate counts as a yes, up to this event. */
  countedVoters = (id: NodeId): readonly NodeId[] => {
    const response = this.received('/request_vote', 'reply') ?? this.received('/pre_vote', 'reply');
    if (response === null) return [id];
    const granted = this.was(id).candidacy?.granted ?? [];
    const countsAgain =
      response.path === '/request_vote' &&
      this.before.oddities.mistakes[id] === 'votes-counted-twice';
    return response.reply.voteGranted && (countsAgain || !granted.includes(response.to))
      ? [...granted, response.to]
      : granted;
  };

  /** True if a node sent such a request to all members that it concerns. False if it sent none. */
  hasAskedAll(id: NodeId, path: Exchange['path']): boolean {
    const receivers = new Set(this.sentBy(id, path).map(({ to }) => to));
    const others = this.others(id, path === '/append_entries' ? 'members' : 'voters');
    return receivers.size > 0 && others.every((other) => receivers.has(other));
  }

  /** The event's command, if it has this name. */
  command<Do extends SimulationCommand['do']>(
    name: Do,
  ): Extract<SimulationCommand, { do: Do }> | null {
    const { event } = this.after;
    return event.kind === 'command' && event.command.do === name
      ? (event.command as Extract<SimulationCommand, { do: Do }>)
      : null;
  }

  /** True if a command has been applied at an index with this result, now or earlier. */
  hasApplied(index: number, command: string, result: string | null): boolean {
    return (
      this.history.hasApplied(index, command, result) ||
      appliedSince(this.before, this.after).some(
        (item) => item.index === index && item.command === command && item.result === result,
      )
    );
  }

  /** True if the user gave the command. */
  get isByUser(): boolean {
    const { event } = this.after;
    return event.kind === 'command' && event.by === 'you';
  }
}

function findServer({ servers }: World, id: NodeId): RaftServer {
  const server = servers.find((item) => item.id === id);
  if (server === undefined) throw new Error(`no node ${id}`);
  return server;
}

/** Every event of a run, in order. */
export function* scenesOf(worlds: Iterable<World>, { isObserved = false } = {}): Generator<Scene> {
  let before: World | null = null;
  let past: RunHistory | null = null;
  let moment: Moment | null = null;
  for (const after of worlds) {
    // The world stays the same if nothing will ever happen.
    if (after === before) continue;
    moment =
      moment === null
        ? { ...firstMomentOfWorld(after), isObserved }
        : momentFromNextWorld(moment, after);
    if (before === null || past === null) past = new RunHistory(after);
    else {
      past.commitment.record(after);
      past.changes.record(before, after);
      past.reads.record(before, after);
      past.clients.record(before, after);
      const scene = new Scene(before, after, past, moment);
      yield scene;
      const isNewCluster = scene.command('cluster') !== null && after.servers !== before.servers;
      if (isNewCluster) past = new RunHistory(after);
      else past.recordEvent(before, after);
    }
    before = after;
  }
}
