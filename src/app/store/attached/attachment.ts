import { createStore } from 'zustand/vanilla';
import { DELAY } from '../../../external/live/delay.js';
import { LiveRun } from '../../../external/live/live-run.js';
import { clientAnswer } from '../../../external/live/rpc-matcher.js';
import { membersOf } from '../../../core/raft/configuration.js';
import { configurationOf, type NodeId } from '../../../core/raft/node.js';
import { readAnswer, type Introduction } from '../../../external/live/parse-events.js';
import type { Observation } from '../../../core/server/event-stream.js';
import { LEADER, type Command } from '../../../core/simulation/command.js';
import type { Settings } from '../../../core/simulation/settings.js';
import { leaderOf } from '../../../core/simulation/world.js';
import type { Asked } from '../state.js';
import type { Raftarium } from '../store.js';
import type { Watched } from '../live-source.js';
import type { RealNode } from './addresses.js';
import { introduce, post } from './calls.js';
import { Connection } from './connection.js';
import { faultsOf, type Fault } from './faults.js';
import { Recording } from './recording.js';

/** The reason why an action on real nodes is not possible, or failed. */
export type Notice =
  | { readonly kind: 'in-the-past' | 'only-simulated' | 'no-leader' | 'capability-off' | 'no-tab' }
  | {
      readonly kind: 'no-restart' | 'no-faults' | 'no-answer' | 'refused' | 'unfinished';
      readonly node: NodeId;
      /** The node's error message, in English. */
      readonly reason?: string;
    };

interface View {
  readonly nodes: readonly RealNode[];
  /** A message for the user, until it is closed. */
  readonly notice: Notice | null;
}

/** Interval between updates of the run in ms, even while it is paused. */
const GROW_EVERY = 100;

/** Shortest interval between two searches for new members, in ms. */
const LOOK_EVERY = 500;

/** Limit for the nodes on the page, including those that have joined since it attached. */
const MOST_NODES = 12;

/** Actions are possible within this many ms of the present. */
const PRESENT = 1000;

/** Real nodes on the page. Their reports become a run, and the user's actions are sent to them. */
export class Attachment implements Watched {
  readonly chronicle: LiveRun;
  readonly recording = new Recording();
  readonly settings: Settings;
  readonly view;
  readonly #raftarium: Raftarium;
  readonly #connections: Connection[];
  readonly #timer: ReturnType<typeof setInterval>;
  #grownTo;
  #closed = false;
  /** A `performance.now()` time. */
  #lookedAt = -Infinity;

  constructor(raftarium: Raftarium, nodes: readonly RealNode[], settings: Settings) {
    this.#raftarium = raftarium;
    this.settings = settings;
    this.view = createStore<View>()(() => ({ nodes, notice: null }));
    const ids = nodes.map(({ id }) => id);
    const preset = nodes.some(isEtcd) ? 'figure-2' : 'memory-only';
    this.chronicle = new LiveRun(ids, settings, undefined, preset);
    this.#grownTo = this.chronicle.tip;
    this.#connections = nodes.map((node) => this.#connect(node));
    this.#timer = setInterval(() => this.#grow(), GROW_EVERY);
  }

  #connect({ id, origin, met }: RealNode): Connection {
    const run = this.chronicle;
    const listener = {
      onMet: (introduction: Introduction) => {
        run.reach(id, introduction, performance.now());
        const { nodes } = this.view.getState();
        const changed = nodes.map((node) =>
          node.id === id ? { ...node, met: introduction } : node,
        );
        this.view.setState({ nodes: changed });
      },
      onStep: (step: Observation) => {
        this.recording.add(step);
        const partners = partnersIn(step, this.view.getState().nodes.some(isEtcd));
        if (partners.some((one) => !this.#find(one))) void this.#lookAround(origin);
        run.hear({ kind: 'step', step }, performance.now());
      },
      onGone: () => {
        const now = performance.now();
        run.hear({ kind: 'gone', node: id, at: now }, now);
      },
    };
    return new Connection(id, origin, listener, met);
  }

  /** Adds the members that a node knows and the page does not. */
  async #lookAround(at: string): Promise<void> {
    if (performance.now() < this.#lookedAt + LOOK_EVERY) return;
    this.#lookedAt = performance.now();
    for (const [id, origin] of Object.entries((await introduce(at))?.peers ?? {})) {
      this.#add({ id, origin, met: null });
    }
  }

  /** Keeps trying an address that no member knows: a node there may be waiting to be added. */
  async expect(origin: string): Promise<void> {
    const met = await introduce(origin);
    if (met) this.#add({ id: met.id, origin, met });
    else if (!this.#closed) setTimeout(() => void this.expect(origin), LOOK_EVERY);
  }

  #add(node: RealNode): void {
    const { nodes } = this.view.getState();
    if (this.#closed || this.#find(node.id) || nodes.length >= MOST_NODES) return;
    this.view.setState({ nodes: [...nodes, node] });
    this.chronicle.add(node.id);
    this.#connections.push(this.#connect(node));
  }

  /** Resolves when there is something to show, or after this many ms. */
  async firstSight(most: number): Promise<void> {
    const until = performance.now() + most;
    while (this.edge() === 0 && performance.now() < until) {
      // oxlint-disable-next-line no-await-in-loop
      await new Promise((resolve) => {
        setTimeout(resolve, GROW_EVERY / 2);
      });
    }
  }

  edge(): number {
    this.chronicle.grow(performance.now());
    return this.chronicle.edge;
  }

  close(): void {
    this.#closed = true;
    clearInterval(this.#timer);
    for (const connection of this.#connections) connection.close();
  }

  act(command: Command): void {
    const { follows } = this.#raftarium.store.getState();
    if (!follows && this.edge() - this.#raftarium.playhead().time > PRESENT) {
      this.tell({ kind: 'in-the-past' });
      return;
    }
    this.tell(null);
    if (command.do === 'request') void this.#ask(command);
    else if (command.do === 'transfer') void this.#order(LEADER, '/transfer', { to: command.to });
    else if (command.do === 'compact')
      void this.#order(command.node, '/compact', { index: command.index });
    else if (command.do === 'reconfigure') this.#reconfigure(command);
    else if (command.do === 'restart' && !this.view.getState().nodes.some(isEtcd))
      this.tell({ kind: 'no-restart', node: command.node });
    else {
      const faults = faultsOf(command, this.view.getState().nodes);
      if (faults === null) this.refuse();
      else for (const { node, fault, peer } of faults) void this.#use(node, fault, peer);
    }
    this.chronicle.note({ at: this.chronicle.edge, command });
  }

  /** False for a command that these nodes never take: etcd decides for itself when to take a snapshot. */
  offers(command: Command): boolean {
    return command.do !== 'compact' || !this.view.getState().nodes.some(isEtcd);
  }

  refuse(): void {
    this.tell({ kind: 'only-simulated' });
  }

  /** Null closes the notice. */
  tell(notice: Notice | null): void {
    this.view.setState({ notice });
  }

  #grow(): void {
    this.chronicle.grow(performance.now());
    const { tip } = this.chronicle;
    if (tip === this.#grownTo || this.#raftarium.store.getState().watched !== this) return;
    this.#grownTo = tip;
    this.#raftarium.grown();
  }

  /** The node with this name, or the leader. Shows a notice if there is none. */
  #receiver(to: NodeId): RealNode | undefined {
    const { world } = this.#raftarium.playhead().moment;
    const there = this.#find(to === LEADER ? leaderOf(world)?.id : to);
    if (there === undefined) this.tell({ kind: 'no-leader' });
    return there;
  }

  async #order(to: NodeId, path: string, body: object): Promise<void> {
    const there = this.#receiver(to);
    if (there === undefined) return;
    const answer = await post(`${there.origin}${path}`, body);
    if (!this.#closed && answer?.status !== 200) this.tell(noticeOf(answer, there.id));
  }

  /** The leader knows its members' addresses, so only those of the other nodes are sent. */
  #reconfigure({
    to = LEADER,
    voters,
    learners,
    catchUp,
  }: Extract<Command, { do: 'reconfigure' }>): void {
    const leader = leaderOf(this.chronicle.tip.world);
    const members = leader === null ? [] : membersOf(configurationOf(leader.node));
    const others = this.view.getState().nodes.filter(({ id }) => !members.includes(id));
    const addresses = Object.fromEntries(others.map(({ id, origin }) => [id, origin]));
    void this.#order(to, '/members', { voters, learners, catchUp, addresses });
  }

  async #ask(command: Extract<Command, { do: 'request' }>): Promise<void> {
    const { do: _do, to, ...request } = command;
    const there = this.#receiver(to);
    if (there === undefined) return;
    const asked: Asked = { call: NO_CALL, command: request.command, node: there.id, answer: null };
    this.#raftarium.askedOf(asked);
    const answer = await post(`${there.origin}/request`, request);
    if (answer?.status === 400 && !this.#closed) {
      this.#raftarium.store.setState({ asked: null });
      this.tell(noticeOf(answer, there.id));
      return;
    }
    const heard =
      answer === null
        ? ({ failure: 'connection-reset' } as const)
        : clientAnswer(readAnswer(answer.body));
    // The live view lags by this delay, so the reply must not appear earlier.
    await new Promise((resolve) => {
      setTimeout(resolve, DELAY);
    });
    const { asked: now } = this.#raftarium.store.getState();
    if (!this.#closed && now === asked) this.#raftarium.askedOf({ ...asked, answer: heard });
  }

  async #use(node: NodeId, fault: Fault, peer: NodeId | null): Promise<void> {
    const there = this.#find(node);
    if (there?.met?.allowsFaults !== true) {
      this.tell({ kind: there?.met == null ? 'no-answer' : 'no-faults', node });
      return;
    }
    const answer = await post(`${there.origin}/fault/${fault}`, peer === null ? {} : { peer });
    if (!this.#closed && answer?.status !== 200) this.tell({ kind: 'no-answer', node });
  }

  #find(id: NodeId | undefined): RealNode | undefined {
    return this.view.getState().nodes.find((node) => node.id === id);
  }
}

/** The page's own request has no exchange number in the run. */
const NO_CALL = -1;

/** An etcd member's address outlives its process, so the page can also restart it. */
const isEtcd = ({ met }: RealNode) => met?.etcd !== undefined;

function noticeOf(answer: Awaited<ReturnType<typeof post>>, node: NodeId): Notice {
  if (answer === null) return { kind: 'no-answer', node };
  if (answer.status === 404) return { kind: 'only-simulated' };
  const { error = '' } = { ...readAnswer(answer.body) } as { readonly error?: string };
  if (error.includes('--capabilities')) return { kind: 'capability-off' };
  const isOpen = ['timed-out', 'given-up', 'outcome-unknown'].includes(error);
  return isOpen
    ? { kind: 'unfinished', node }
    : { kind: 'refused', node, reason: error.slice(0, 200) };
}

/** The nodes that a step calls or is called by. etcd also reports its present members with each step. */
function partnersIn({ input, sends, state }: Observation, ofEtcd: boolean): readonly NodeId[] {
  const members = ofEtcd && state.firstConfiguration ? membersOf(state.firstConfiguration) : [];
  return [
    ...members,
    ...sends.map(({ to }) => to),
    ...(input.kind === 'request' ? [input.from] : []),
  ];
}
