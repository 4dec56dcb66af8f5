import { now } from '../http/clock.js';
import { hasTerm } from '../../external/judge/logs.js';
import { membersOf } from '../../core/raft/configuration.js';
import type { RaftFact } from '../../core/raft/facts.js';
import {
  configurationOf,
  isAsking,
  lastLogTerm,
  type Log,
  type NodeId,
} from '../../core/raft/node.js';
import { hasQuorum, votersOf } from '../../core/raft/quorum.js';
import { snapshotSent } from '../../external/trace-replay/unexplained-changes.js';
import type { Account } from './member-steps.js';
import { requestOf } from './bodies.js';
import { Calls, type Call } from './calls.js';
import { lastIndexOf, type Message } from './messages.js';
import { applies, stepsDown, stores } from './own-steps.js';
import { handles, hears, receives, steppedBack } from './receiving.js';

/** Time in ms in which a message may still explain what a member has saved. */
const PATIENCE = 500;

/** Time in ms within which a member usually replies. */
const REPLIES_WITHIN = 50;

const OF_LEADERS: readonly Message['type'][] = ['App', 'Heartbeat', 'Snap', 'TimeoutNow'];

/**
 * Infers the members' steps from the messages between them and from their disks. A member saves its term, its vote and
 * its entries before it sends anything that depends on them. Only a leader sends new entries while it saves them; such
 * a message is held back until the disk has them, so that causes come before effects.
 */
export class Witness {
  readonly accounts = new Map<NodeId, Account>();
  readonly #founders: readonly NodeId[];
  readonly #calls = new Calls();
  #named = 0;
  /** For each member whose disk has changes that no message explains: since when, and its log at that time. */
  readonly #untold = new Map<NodeId, { readonly since: number; readonly log: Log }>();
  /** Messages that should start an election. They are reported once the disk shows that they did. */
  readonly #urging = new Map<NodeId, readonly Call[]>();
  /** The latest term whose leadership each member has lost without a later term. */
  readonly #lost = new Map<NodeId, number>();

  constructor(founders: readonly NodeId[]) {
    this.#founders = founders;
  }

  /** A message leaves its sender. Returns false if the sender's disk does not have its entries yet. */
  leaves(message: Message, arrives: number): boolean {
    const sender = this.accounts.get(message.from);
    if (sender === undefined) return true;
    this.look(sender);
    if (!sender.isActive) return false;
    const { disk } = sender;
    if (OF_LEADERS.includes(message.type)) {
      // A late message of a former leader, whose entries may have been replaced since.
      if (message.term < disk.term) return true;
      const last = Math.max(lastIndexOf(message), message.commit);
      if (message.term > disk.term || last > disk.log.length) return false;
      if (!this.#leads(sender, message)) return true;
    }
    if (message.type === 'PreVote') this.#asks(sender, message);
    // A leader never grants a pre-vote, so it has stepped down, even if its log line has not been read yet.
    if (message.type === 'PreVoteResp' && !message.reject && message.term > sender.node.currentTerm)
      this.stepsDown(sender);
    this.#request(sender, message, arrives);
    const covered = this.#calls.covered(message);
    for (const call of covered)
      handles(sender, call, message, call === covered.at(-1) ? arrives : null);
    return true;
  }

  /** A message reaches its receiver. It has handled a request when its reply leaves. */
  onDeliver(message: Message): void {
    const call = this.#calls.close(message) ?? this.#calls.deliver(message);
    const account = this.accounts.get(message.to);
    if (call === undefined || account?.isActive !== true) return;
    const { id, node } = account;
    const supports = message.type === 'PreVoteResp' && !message.reject && isAsking(node);
    const granted = [...(node.candidacy?.granted ?? []), message.from];
    if (message.type === 'TimeoutNow' || (supports && hasQuorum(votersOf(node), granted))) {
      this.#urging.set(id, [...(this.#urging.get(id) ?? []), call]);
    } else hears(account, call, steppedBack(account, message));
  }

  loses(message: Message): void {
    this.#calls.close(message);
    this.#calls.lose(message);
  }

  /** Reads a member's disk, and reports the steps that involve no message. */
  look(account: Account): void {
    account.look(this.#founders.includes(account.id));
    if (!account.isActive) return;
    this.#handlesSilently(account);
    this.#stands(account);
    // With other voters, its messages show what it has stored.
    if (hasQuorum(votersOf(account.node), [account.id])) stores(account, account.disk.log.length);
    applies(account);
    this.#settle(account);
  }

  /** A leader has become a follower in its own term. */
  stepsDown(account: Account): void {
    if (account.node.leadership === null) return;
    this.#lost.set(account.id, account.node.currentTerm);
    stores(account, account.disk.log.length);
    stepsDown(account);
  }

  ends(account: Account, wasKilled: boolean): void {
    this.#calls.end(account.id);
    account.end(wasKilled);
    this.#lost.set(account.id, account.node.currentTerm);
  }

  /**
   * Reports the last requests from a leader that has exited or was removed. etcd handles them, but its replies go into
   * a closed stream and are never seen. Often, one of them commits the leader's own removal.
   */
  #handlesSilently(account: Account): void {
    const { id, disk } = account;
    for (const call of this.#calls.unanswered(id, now() - REPLIES_WITHIN)) {
      const { from, message, request, arrivedAt } = call;
      if (request.path !== '/append_entries' || !this.#isGone(from)) continue;
      const { term, prevLogIndex, prevLogTerm, entries } = request.body;
      const last = prevLogIndex + entries.length;
      const lastTerm = entries.at(-1)?.term ?? prevLogTerm;
      const isSaved = disk.term === term && hasTerm(disk.log, last, lastTerm);
      if (!isSaved && now() < arrivedAt + PATIENCE) return;
      this.#calls.lose(message);
      // etcd ignores a sender whose removal it has applied, so only new entries prove that it did not.
      const isHeard = isMember(from, account) || !hasTerm(account.node.log, last, lastTerm);
      if (isSaved && isHeard) handles(account, call, { term, reject: false }, null);
    }
  }

  #isGone(id: NodeId): boolean {
    const account = this.accounts.get(id);
    return account !== undefined && (account.faults.down === true || !isMember(id, account));
  }

  /** Reports a change on a disk that no message has explained within the timeout. */
  #settle(account: Account): void {
    const { id, disk, node } = account;
    const isTold =
      disk.term === node.currentTerm &&
      disk.vote === node.votedFor &&
      disk.log.length === node.log.length &&
      lastLogTerm(disk.log) === lastLogTerm(node.log);
    const untold = this.#untold.get(id);
    if (isTold) this.#untold.delete(id);
    else if (untold?.log !== node.log) this.#untold.set(id, { since: now(), log: node.log });
    else if (now() > untold.since + PATIENCE) {
      this.#untold.delete(id);
      if (node.leadership !== null && disk.term === node.currentTerm)
        stores(account, disk.log.length);
      else account.restate();
    }
  }

  /** D§9.6: its election timer has expired, unless this request belongs to a round that has just begun. */
  #asks(account: Account, { term }: Message): void {
    if (term <= account.node.currentTerm) return;
    if (term > account.node.currentTerm + 1) account.restate();
    this.stepsDown(account);
    const { resetAt, timing } = account.timers;
    if (isAsking(account.node) && now() < resetAt + timing.electionTimeout / 2) return;
    this.#urging.delete(account.id);
    account.take({ event: 'timeout', state: { role: 'follower', isPreCandidate: true } });
  }

  #stands(account: Account): void {
    const { disk, node, id } = account;
    if (disk.term <= node.currentTerm || disk.vote !== id) return;
    for (const call of this.#urging.get(id) ?? []) {
      if (call.from === id) hears(account, call, {});
      else receives(account, call, null, {});
    }
    this.#urging.delete(id);
    const state = { currentTerm: disk.term, votedFor: id };
    if (account.node.currentTerm >= disk.term) return;
    if (hasQuorum(votersOf(node), [id])) account.take({ event: 'timeout', state });
    else account.restate({ ...state, role: 'candidate' });
  }

  /** Catches up with what a leader's message shows. Returns false if it is late, and its sender no longer leads. */
  #leads(sender: Account, message: Message): boolean {
    const { term, commit, type, index } = message;
    if (term < sender.node.currentTerm || term === this.#lost.get(sender.id)) return false;
    if (sender.node.leadership === null) sender.restate({ role: 'leader', currentTerm: term });
    stores(sender, Math.max(lastIndexOf(message), commit));
    const commitIndex = Math.min(type === 'Snap' ? index : commit, sender.node.log.length);
    if (commitIndex > sender.node.commitIndex) sender.restate({ commitIndex });
    return true;
  }

  #request(sender: Account, message: Message, arrives: number): void {
    const request = requestOf(message, sender.disk);
    if (request === null) return;
    const exchange = `${sender.id}-${sender.boot}-${++this.#named}`;
    const { type, from, to, term } = message;
    this.#calls.add({ exchange, from, to, message, request, arrivedAt: Infinity, reply: null });
    const facts: readonly RaftFact[] =
      type === 'TimeoutNow'
        ? [{ kind: 'timeout-now-sent', rule: 'transfer', node: from, to, term }]
        : snapshotSent(sender.node, { peer: to, request });
    if (facts.length > 0) sender.take({ event: 'other', facts });
    sender.send({ exchange, to, ...request, arrives }, type === 'Heartbeat');
  }
}

const isMember = (id: NodeId, { node }: Account) => membersOf(configurationOf(node)).includes(id);
