import { randomBytes } from 'node:crypto';
import { now } from '../http/clock.js';
import type { Past } from '../http/event-buffer.js';
import { stateOf, type Faults } from '../http/event-encoding.js';
import { NO_MEMBERS } from '../../core/raft/configuration.js';
import type { RaftFact } from '../../core/raft/facts.js';
import { Log } from '../../core/raft/log.js';
import { emptied, emptyNode, roleOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { stateAt } from '../../core/server/checkpoints.js';
import type { Observation, Observed, Sent } from '../../core/server/event-stream.js';
import type { Server } from '../../core/server/server.js';
import type { State } from '../../external/traces/trace.js';
import { Diary, lastIndexIn, type Open } from './step-buffer.js';
import type { Disk } from './disk.js';
import { explained, type Deed } from './explained.js';
import { Timers, type Timing } from './timers.js';

/** Number of heartbeat intervals after which a leader considers a silent follower unreachable. */
const SILENT = 3;

const TIMER = { kind: 'deadline' } as const;

/** Tracks one member's state, and reports its changes as the steps of a Raft node. */
export class Account {
  readonly id: NodeId;
  readonly disk: Disk;
  readonly timers: Timers;
  /** Identifies this run of the program; the events continue when the member is started again. */
  readonly boot = randomBytes(3).toString('hex');
  #node: RaftNode;
  #faults: Faults = { paused: false, cut: [], down: true };
  readonly #diary = new Diary(this.boot, () => this.server);
  #isStarting = false;
  readonly #heard = new Map<NodeId, number>();

  constructor(id: NodeId, disk: Disk, timing: Timing) {
    this.id = id;
    this.disk = disk;
    this.timers = new Timers(timing);
    this.#node = emptyNode(id, [], NO_MEMBERS);
  }

  get past(): Past {
    return this.#diary.past;
  }

  get node(): RaftNode {
    return this.#node;
  }

  get faults(): Faults {
    return this.#faults;
  }

  /** A paused process does nothing: what it has just sent is shown when it resumes. */
  get isActive(): boolean {
    return this.#faults.down === false && !this.#faults.paused;
  }

  /** The member as a node of this page. */
  get server(): Server {
    const { down, paused } = this.#faults;
    const node = down ? { ...this.#node, electionTimer: null } : this.timers.on(this.#node);
    const status = down ? 'down' : paused ? 'paused' : 'up';
    const state = stateAt(node.log, node.lastApplied);
    return { id: this.id, status, node, ...state, waiting: [], panic: null };
  }

  /** The whole state, for a reader who missed earlier events. */
  snapshot(): Observation {
    this.#diary.tellAll();
    return {
      seq: this.past.last,
      boot: this.boot,
      node: this.id,
      at: now(),
      input: { kind: 'snapshot' },
      sends: [],
      answers: [],
      facts: [],
      state: stateOf(this.server, 1, this.#faults),
    };
  }

  /** The followers that have replied within this many ms. */
  heardWithin(time: number): readonly NodeId[] {
    return followersOf(this.#node).filter((id) => (this.#heard.get(id) ?? 0) > now() - time);
  }

  take(deed: Deed, input: Observed = TIMER): Open {
    this.#diary.finish();
    const at = now();
    const before = this.#node;
    const { node, facts } = explained(before, deed, at, at - this.timers.resetAt);
    const told = facts.filter((fact) => this.timers.allows(fact, before, at));
    this.#node = node;
    // etcd also resets it in every new term and role.
    const isNew = roleOf(node) !== roleOf(before) || node.currentTerm > before.currentTerm;
    if (isNew || node.leaderHeardAt === at || facts.some(resetsTimer)) this.timers.reset(at);
    if (isNew || facts[0]?.kind === 'heartbeat-sent') this.timers.beat(at);
    if (input.kind === 'reply') this.#heard.set(input.from, at);
    return this.#begin(input, at, input.kind === 'snapshot' ? emptied(before) : before, told);
  }

  /** Adds a sent request to the step that caused it. Heartbeats to several followers are one step. */
  send(sent: Sent, isHeartbeat: boolean): void {
    const commit = sent.path === '/append_entries' ? sent.body.leaderCommit : 0;
    const isCause = (fact: RaftFact) => {
      if (isHeartbeat) return fact.kind === 'heartbeat-sent';
      if (sent.path === '/request_vote') return fact.kind === 'election-started';
      if (sent.path === '/pre_vote') return fact.kind === 'pre-vote-started';
      if (fact.kind === 'next-index-lowered') return fact.follower === sent.to;
      return fact.kind === 'entry-stored' && fact.index === lastIndexIn(sent);
    };
    const step =
      this.#diary.find(
        ({ facts, sends, commitIndex, after }) =>
          facts.some(isCause) &&
          (after?.node ?? this.#node).log.length >= lastIndexIn(sent) &&
          commitIndex >= commit &&
          !sends.some(({ to }) => to === sent.to),
      ) ?? (isHeartbeat ? this.#beat() : (this.#diary.find(() => true) ?? this.note(TIMER)));
    step.sends.push(sent);
  }

  #beat(): Open {
    const { id: node, currentTerm: term } = this.#node;
    const fact = { kind: 'heartbeat-sent', rule: 'leaders-1', node, term } as const;
    return this.take({ event: 'other', facts: [fact] });
  }

  /** Records an input that does not change the Raft state, such as a fault or a client's command. */
  note(input: Observed, faults: Partial<Faults> = {}): Open {
    this.#diary.finish();
    this.#faults = { ...this.#faults, ...faults };
    if (faults.paused !== undefined) this.timers.pause(faults.paused);
    return this.#begin(input, now(), this.#node, []);
  }

  /** Its process has started. It is shown once its state can be read from its disk. */
  start(): void {
    this.#isStarting = true;
  }

  /** Reads its disk. A member that founds a cluster writes its first entries before it does anything else. */
  look(isFounder: boolean): void {
    const { disk } = this;
    if (!disk.update() || !this.#isStarting) return;
    if (isFounder ? disk.term === 0 : disk.member === '') return;
    this.#isStarting = false;
    this.#rest({ kind: 'fault', fault: 'start', peer: null }, { down: false });
    this.timers.reset(now(), true);
  }

  /** After its process has exited, only its disk is left. */
  end(wasKilled: boolean): void {
    this.#isStarting = false;
    this.disk.update();
    const stop = { kind: 'fault', fault: 'stop', peer: null } as const;
    this.#rest(wasKilled && !this.#faults.down ? stop : { kind: 'snapshot' }, {
      down: true,
      paused: false,
    });
    this.timers.pause(false);
  }

  /** Reports values that no message explains, without giving a reason. By default, those on its disk. */
  restate(state?: Partial<State>): void {
    if (state === undefined) this.#rest({ kind: 'snapshot' }, {});
    else this.take({ event: 'other', state, facts: [] }, { kind: 'snapshot' });
  }

  #rest(input: Observed, faults: Partial<Faults>): void {
    this.#diary.finish();
    const { id, disk } = this;
    const { term: currentTerm, vote: votedFor, start } = disk;
    const log = Log.of(disk.entries(start + 1), start === 0 ? null : disk.snapshotAt(start));
    // The disk is often behind, but what has been committed before a crash stays so.
    const commitIndex = Math.min(Math.max(disk.commit, start, this.#node.commitIndex), log.length);
    const members = disk.log.truncate(commitIndex).configured?.configuration ?? NO_MEMBERS;
    const empty = emptyNode(id, [], members);
    this.#node = { ...empty, currentTerm, votedFor, log, commitIndex, lastApplied: commitIndex };
    this.#faults = { ...this.#faults, ...faults };
    // Comparing with an empty node makes the event contain the whole log.
    this.#begin(input, now(), empty, []);
  }

  #begin(input: Observed, at: number, before: RaftNode, facts: readonly RaftFact[]): Open {
    const { commitIndex, leadership } = this.#node;
    const heard = this.heardWithin(SILENT * this.timers.timing.heartbeatInterval);
    const followers = Object.entries(leadership?.matchIndex ?? {})
      .filter(([id, match]) => match >= before.log.length || (match > 0 && heard.includes(id)))
      .map(([id]) => id);
    const faults = this.#faults;
    return this.#diary.begin({ at, input, facts, before, faults, followers, commitIndex });
  }
}

const resetsTimer = ({ kind }: RaftFact) => kind === 'pre-vote-started' || kind === 'vote-granted';
