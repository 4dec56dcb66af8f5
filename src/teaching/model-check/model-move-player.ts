import type { RaftNode } from '../../core/raft/node.js';
import {
  EMPTY_SAFETY_CHECKER_STATE,
  checkSafety,
  type SafetyCheckerState,
} from '../../core/safety/check-safety.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import { CLIENT_SENDER_ID, isInFlight, type Exchange } from '../../core/simulation/exchange.js';
import { ScriptRecorder } from '../../core/simulation/script-recorder.js';
import type { Origin, World } from '../../core/simulation/world.js';
import { clientRequestsOf, type ModelMove } from './model-move.js';
import type { ModelViolation, ModelMessage, ModelState } from './model-state.js';

/** Time for all messages that follow from a move. */
const MAX_MOVE_DURATION_MS = 150;

const LATE_MESSAGE_DELAY_MS = 900;

/** Plays the model's moves in the simulation, and records them as a script. */
export class ModelMovePlayer {
  readonly script: ScriptRecorder;
  /** The first violation. It does not stop the script, which still gets the remaining commands of its move. */
  violation: ModelViolation | null;
  #safety: SafetyCheckerState;
  /** The id of the delayed exchange. */
  #late: number | null;

  /** To try a move, continue from an `earlier` player, which stays unchanged. */
  constructor(start: Origin, earlier?: ModelMovePlayer) {
    this.script = new ScriptRecorder(start, () => this.#check.bind(this), earlier?.script);
    this.violation = earlier?.violation ?? null;
    this.#safety = earlier ? earlier.#safety : EMPTY_SAFETY_CHECKER_STATE;
    this.#late = earlier ? earlier.#late : null;
  }

  get world(): World {
    return this.script.world;
  }

  #check(before: World, after: World): null {
    this.#safety = checkSafety(this.#safety, before, after);
    const hasPanicked = after.event.facts.some(({ kind }) => kind === 'panicked');
    this.violation ??= this.#safety.violations[0]?.property ?? (hasPanicked ? 'panic' : null);
    return null;
  }

  /** Plays everything before a time, and then carries out commands at that time. */
  doAt(time: number, commands: readonly SimulationCommand[]): void {
    this.script.wait(time - this.script.now);
    for (const command of commands) this.script.do(command);
  }

  /** Returns the time of a leader's next heartbeat in ms, or null if the node is not a leader. */
  nextHeartbeatAt(node: number): number | null {
    return this.world.servers[node]?.node.leadership?.heartbeatTimer.deadline ?? null;
  }

  /** Returns the commands with which a move begins. */
  commandsOf(
    { action, node: position }: ModelMove,
    { writes, cluster }: ModelState,
  ): readonly SimulationCommand[] {
    const node = this.world.servers[position]?.id ?? '';
    switch (action.what) {
      case 'request':
      case 'two-requests':
      case 'retry':
      case 'read':
        return clientRequestsOf(action, writes, cluster.rules).map((request) => ({
          do: 'request',
          to: node,
          ...request,
        }));
      case 'transfer':
        return [{ do: 'transfer', to: action.to }];
      case 'compact':
        return [{ do: 'compact', node, index: action.index }];
      case 'reconfigure':
        return [{ do: 'reconfigure', to: node, ...action.members }];
      case 'restart':
        return [
          { do: 'kill', node },
          { do: 'restart', node },
        ];
      case 'late':
        return [{ do: 'deliver', exchange: this.#late ?? 0 }];
      case 'beat':
      case 'early-beat':
        return [{ do: 'beat', node }];
      case 'time-out':
      case 'silence':
        return [{ do: 'time-out', node }];
    }
  }

  /**
   * Plays until no message is in flight, except for one that the move delays. `first` is the id of the move's first
   * exchange.
   */
  settle({ delay }: ModelMove, messages: readonly ModelMessage[], first: number): void {
    let toDelay = delay === null ? undefined : messages[delay.message];
    const before = messages.slice(0, delay?.message ?? 0);
    const matchingIds = new Set<number>();
    const end = this.world.time + MAX_MOVE_DURATION_MS;
    while (this.violation === null && this.world.time <= end) {
      if (toDelay !== undefined) {
        for (const { id } of this.#matchingExchanges(toDelay)) if (id >= first) matchingIds.add(id);
        const found = this.#findInFlight(toDelay, before, [...matchingIds]);
        if (found !== undefined) {
          this.#delayExchange(found, delay?.isCopy === true);
          toDelay = undefined;
        }
      }
      if (this.#isQuiet()) break;
      this.script.playNextEvent();
    }
  }

  #isQuiet(): boolean {
    return !this.world.exchanges.some(
      (exchange) =>
        exchange.from !== CLIENT_SENDER_ID &&
        isInFlight(exchange) &&
        exchange.lost === null &&
        exchange.id !== this.#late,
    );
  }

  /** The open exchanges with the same sender, receiver and path as a message of the model. */
  #matchingExchanges(message: ModelMessage): readonly Exchange[] {
    const { servers, exchanges } = this.world;
    return exchanges.filter(
      ({ from, to, path }) =>
        from === servers[message.from]?.id &&
        to === servers[message.to]?.id &&
        path === message.request.path,
    );
  }

  /**
   * Returns the simulated exchange that corresponds to a model message, if that message is in flight. `matchingIds`
   * lists the move's exchanges with the same sender, receiver and path.
   */
  #findInFlight(
    message: ModelMessage,
    before: readonly ModelMessage[],
    matchingIds: readonly number[],
  ): Exchange | undefined {
    const isReply = message.reply !== null;
    const nth = before.filter(
      ({ from, to, request, reply }) =>
        (reply !== null) === isReply &&
        from === message.from &&
        to === message.to &&
        request.path === message.request.path,
    ).length;
    const id = matchingIds.toSorted((a, b) => a - b)[nth];
    const phase = isReply ? 'reply' : 'request';
    return this.#matchingExchanges(message).find(
      (exchange) => exchange.id === id && exchange.phase === phase,
    );
  }

  #delayExchange({ id }: Exchange, isCopy: boolean): void {
    // Delay the message 1 ms later. Commands run first in their millisecond, so on replay the message would not have
    // been sent yet.
    this.doAt(this.world.time + 1, []);
    this.#late = isCopy ? this.world.nextExchangeId : id;
    if (isCopy) this.script.do({ do: 'duplicate', exchange: id });
    this.script.do({ do: 'delay', exchange: this.#late, by: LATE_MESSAGE_DELAY_MS });
  }

  /** True if the simulated nodes have the same state as the model's, ignoring timers. */
  matchesModel({ servers }: ModelState): boolean {
    return servers.every(
      ({ node }, i) => fingerprintOf(node) === fingerprintOf(this.world.servers[i]?.node),
    );
  }
}

function fingerprintOf(node: RaftNode | undefined): string {
  if (node === undefined) return '';
  const { currentTerm, votedFor, log, commitIndex, candidacy, leadership } = node;
  return JSON.stringify([
    currentTerm,
    votedFor,
    Array.from(log, ({ term }) => term),
    log.start,
    commitIndex,
    candidacy?.granted.toSorted(),
    leadership?.matchIndex,
    leadership?.nextIndex,
  ]);
}
