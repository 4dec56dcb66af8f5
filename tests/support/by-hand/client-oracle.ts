import type { NodeId } from '../../../src/core/raft/node.js';
import type { RaftServer } from '../../../src/core/server/raft-server.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import type { World } from '../../../src/core/simulation/world.js';

type Request = Extract<Fact, { kind: 'client-asked' }>;
type Answer = Extract<Fact, { kind: 'client-answered' }>['answer'];

/** A call that has no reply yet. */
interface OpenCall {
  readonly request: Request;
  /** The highest index that any client had seen when the call began. */
  readonly seenIndex: number;
}

/** An applied entry, with the values that a single correct server would have after it. */
interface HistoryItem {
  readonly command: string;
  readonly isExecuted: boolean;
  readonly values: Readonly<Record<string, string>>;
}

/** Replies which promise that a command has had no effect, and never will. */
const REFUSALS = ['no-leader', 'not-leader', 'transferring', 'overwritten', 'connection-refused'];

function check(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(message);
}

/**
 * Watches what the clients of a driven run are told, and throws at the first reply that a single correct server could
 * not have given. It shares no code with `src/core/safety` or with the state machine. It relies on the driver giving
 * each write a value of its own, and on the `InvariantChecker` to see that all servers apply the same entries.
 */
export class ClientOracle {
  /** The number of successful replies that were checked. */
  replies = 0;
  /** The number of stale reads by a lease that a forced election timer had broken. */
  excusedLeaseReads = 0;
  /** The applied entries by index. Index 0 stands for the empty log. */
  readonly #history: HistoryItem[] = [{ command: '', isExecuted: false, values: {} }];
  readonly #openCalls = new Map<number, OpenCall>();
  /** The requests that sessions must execute at most once, by command. */
  readonly #numberedRequests = new Map<string, { client: string; sequence: number }>();
  readonly #lastSequences = new Map<string, number>();
  /** How many copies of each command were sent and have not been refused. */
  readonly #liveCopies = new Map<string, number>();
  /** For each leader, the time at which the user last fired another server's election timer during its term. */
  readonly #forcedAt = new Map<NodeId, number>();
  readonly #excusedCalls = new Set<number>();
  #seenIndex = 0;

  checkEvent(before: World, after: World): void {
    const { facts } = after.event;
    for (const fact of facts) {
      if (fact.kind === 'client-asked') this.#noteRequest(fact, after);
      if (fact.kind === 'message-duplicated') this.#noteCopy(fact.exchange, before);
      if (fact.kind === 'timed-out-by-hand') this.#noteForcedTimer(fact.node, before, after);
      if (fact.kind === 'read-by-lease') this.#noteLeaseRead(fact.node, before, after);
    }
    after.servers.forEach((server, i) => {
      if (server !== before.servers[i]) this.#checkValues(server);
      if (server.node.leadership === null) this.#forcedAt.delete(server.id);
    });
    for (const fact of facts)
      if (fact.kind === 'client-answered') this.#checkAnswer(fact.call, fact.answer);
  }

  #checkValues({ id, node: { log, lastApplied }, machine }: RaftServer): void {
    while (this.#history.length <= lastApplied) this.#apply(log.at(this.#history.length).command);
    for (const [key, value] of Object.entries(this.#history[lastApplied]?.values ?? {}))
      check(machine.get(key) === value, `wrong value: ${id} has ${key} = ${machine.get(key)}`);
  }

  #apply(command: string): void {
    check(this.#liveCopies.get(command) !== 0, `refused but applied: ${command}`);
    const numbered = this.#numberedRequests.get(command);
    const isExecuted =
      numbered === undefined || numbered.sequence > (this.#lastSequences.get(numbered.client) ?? 0);
    if (numbered && isExecuted) this.#lastSequences.set(numbered.client, numbered.sequence);
    const values = { ...this.#history.at(-1)?.values };
    const [verb, key = '', value = ''] = command.split(/[ =]+/);
    if (isExecuted && verb === 'SET') values[key] = value;
    if (isExecuted && verb === 'ADD') values[key] = `${Number(values[key] ?? 0) + Number(value)}`;
    this.#history.push({ command, isExecuted, values });
  }

  #countCopies(command: string, change: number): void {
    this.#liveCopies.set(command, (this.#liveCopies.get(command) ?? 0) + change);
  }

  #noteRequest(request: Request, { capabilities }: World): void {
    const { call, command, client, sequence } = request;
    this.#openCalls.set(call, { request, seenIndex: this.#seenIndex });
    this.#countCopies(command, 1);
    if (capabilities.includes('sessions') && client !== undefined && sequence !== undefined)
      this.#numberedRequests.set(command, { client, sequence });
  }

  #noteCopy(original: number, before: World): void {
    const exchange = before.exchanges.find(({ id }) => id === original);
    if (exchange?.path === '/request') this.#countCopies(exchange.request.command, 1);
    // A copy of a client's own call gets its own reply.
    const call = this.#openCalls.get(original);
    if (call !== undefined) this.#openCalls.set(before.nextExchangeId, call);
  }

  #noteForcedTimer(forced: NodeId, before: World, { time }: World): void {
    const timer = before.servers.find(({ id }) => id === forced)?.node.electionTimer;
    if (timer == null || timer.deadline <= time) return;
    for (const { id, node } of before.servers)
      if (node.leadership !== null) this.#forcedAt.set(id, time);
  }

  /** A lease is shorter than an election timeout, so only a timer that was forced within that time can break it. */
  #noteLeaseRead(leader: NodeId, before: World, after: World): void {
    const [minTimeout] = after.settings.electionTimeout;
    if (after.time - (this.#forcedAt.get(leader) ?? -Infinity) >= minTimeout) return;
    // The leader has replied either to the client, or to a follower that forwarded the read.
    for (const fact of after.event.facts)
      if (fact.kind === 'client-answered') this.#excusedCalls.add(fact.call);
    for (const exchange of after.exchanges)
      if (exchange.onBehalfOf !== null && !before.exchanges.includes(exchange))
        this.#excusedCalls.add(exchange.onBehalfOf);
  }

  #checkAnswer(id: number, answer: Answer): void {
    const call = this.#openCalls.get(id);
    check(call !== undefined, `two replies: to call ${id}`);
    this.#openCalls.delete(id);
    if (!('index' in answer))
      return this.#checkFailure(call.request, 'error' in answer ? answer.error : answer.failure);
    this.replies++;
    if (call.request.command.startsWith('GET')) this.#checkRead(id, call, answer.result);
    else this.#checkWrite(call, answer.index, answer.result);
  }

  #checkFailure({ command, client = '', sequence = Infinity }: Request, reason: string): void {
    if (reason === 'old-sequence') {
      const isOld = sequence < (this.#lastSequences.get(client) ?? 0);
      check(isOld, `wrong reply: ${command} is called old`);
    }
    if (!REFUSALS.includes(reason)) return;
    this.#countCopies(command, -1);
    const isApplied = this.#history.some((item) => item.command === command);
    check(!isApplied || this.#liveCopies.get(command) !== 0, `refused but applied: ${command}`);
  }

  /** A read is linearizable if its result was current at or after everything that clients had seen before it began. */
  #checkRead(id: number, { request, seenIndex }: OpenCall, result: string | null): void {
    const [, key = ''] = request.command.split(' ');
    const findResultFrom = (first: number): number =>
      this.#history.findIndex(({ values }, i) => i >= first && (values[key] ?? null) === result);
    check(findResultFrom(0) >= 0, `wrong reply: ${key} was never ${result}`);
    if (request.read === 'local') return;
    const index = findResultFrom(seenIndex);
    if (index < 0 && this.#excusedCalls.has(id)) this.excusedLeaseReads++;
    else check(index >= 0, `stale read: ${request.command} returned ${result}`);
    this.#seenIndex = Math.max(this.#seenIndex, index);
  }

  /** A reply names the entry that executed the write. Only a retry in a session may name one from before the call. */
  #checkWrite({ request: { command }, seenIndex }: OpenCall, index: number, result: unknown): void {
    const [, key = ''] = command.split(' ');
    const item = this.#history[index];
    check(
      item?.command === command &&
        item.isExecuted &&
        item.values[key] === result &&
        (index > seenIndex || this.#numberedRequests.has(command)),
      `wrong reply: ${command} returned ${String(result)} for index ${index}`,
    );
    this.#seenIndex = Math.max(this.#seenIndex, index);
  }
}
