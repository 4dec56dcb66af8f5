import type { RaftNode } from '../../core/raft/node.js';
import {
  EMPTY_SAFETY_CHECKER_STATE,
  checkSafety,
  type SafetyCheckerState,
} from '../../core/safety/check-safety.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import { applyCommand } from '../../core/simulation/apply-command.js';
import type { SimulationCommand, TimedCommand } from '../../core/simulation/command.js';
import { CLIENT_SENDER_ID, isInFlight, type Exchange } from '../../core/simulation/exchange.js';
import { createWorld, nextEventAt, type Origin, type World } from '../../core/simulation/world.js';
import { clientRequestsOf, type ModelMove } from './model-move.js';
import type { ModelViolation, ModelMessage, ModelState } from './model-state.js';

/** Time for all messages that follow from a move. */
const MAX_MOVE_DURATION_MS = 150;

const LATE_MESSAGE_DELAY_MS = 900;

interface ScriptState {
  readonly world: World;
  readonly safety: SafetyCheckerState;
  /** The commands so far. */
  readonly agenda: readonly TimedCommand[];
  readonly violation: ModelViolation | null;
  /** The id of the delayed exchange. */
  readonly late: number | null;
}

/** A simulated run up to a moment, with the commands that lead there. Immutable. */
export class SimulationScriptBuilder {
  readonly world: World;
  readonly agenda: readonly TimedCommand[];
  readonly violation: ModelViolation | null;
  readonly #state: ScriptState;

  private constructor(state: ScriptState) {
    this.#state = state;
    this.world = state.world;
    this.agenda = state.agenda;
    this.violation = state.violation;
  }

  static create(origin: Origin): SimulationScriptBuilder {
    const world = createWorld(origin);
    return new SimulationScriptBuilder({
      world,
      safety: EMPTY_SAFETY_CHECKER_STATE,
      agenda: [],
      violation: null,
      late: null,
    });
  }

  #withWorld(world: World, changed: Partial<ScriptState> = {}): SimulationScriptBuilder {
    const safety = checkSafety(this.#state.safety, this.world, world);
    const hasPanicked = world.event.facts.some(({ kind }) => kind === 'panicked');
    const violation =
      this.violation ?? safety.violations[0]?.property ?? (hasPanicked ? 'panic' : null);
    return new SimulationScriptBuilder({ ...this.#state, world, safety, violation, ...changed });
  }

  /** Plays everything before a time. */
  advanceUntil(time: number): SimulationScriptBuilder {
    let script = new SimulationScriptBuilder(this.#state);
    while (nextEventAt(script.world) < time)
      script = script.#withWorld(advanceWorldOneEvent(script.world));
    return script;
  }

  /** Carries out commands, as the script of a run does. */
  withCommands(at: number, commands: readonly SimulationCommand[]): SimulationScriptBuilder {
    return commands.reduce<SimulationScriptBuilder>((script, command) => {
      const timed = { at, command };
      const agenda = [...script.agenda, timed];
      return script.#withWorld(applyCommand(script.world, timed, 'script'), { agenda });
    }, this);
  }

  /** Returns the time of a leader's next heartbeat in ms, or null if the node is not a leader. */
  nextHeartbeatAt(node: number): number | null {
    return this.world.servers[node]?.node.leadership?.heartbeatTimer.deadline ?? null;
  }

  startMove(
    { action, node: position }: ModelMove,
    { writes, cluster }: ModelState,
    at: number,
  ): SimulationScriptBuilder {
    const node = this.world.servers[position]?.id ?? '';
    const { late } = this.#state;
    switch (action.what) {
      case 'request':
      case 'two-requests':
      case 'retry':
      case 'read':
        return this.withCommands(
          at,
          clientRequestsOf(action, writes, cluster.rules).map((request) => ({
            do: 'request',
            to: node,
            ...request,
          })),
        );
      case 'transfer':
        return this.withCommands(at, [{ do: 'transfer', to: action.to }]);
      case 'compact':
        return this.withCommands(at, [{ do: 'compact', node, index: action.index }]);
      case 'reconfigure':
        return this.withCommands(at, [{ do: 'reconfigure', to: node, ...action.members }]);
      case 'restart':
        return this.withCommands(at, [
          { do: 'kill', node },
          { do: 'restart', node },
        ]);
      case 'late':
        return this.withCommands(at, [{ do: 'deliver', exchange: late ?? 0 }]);
      case 'beat':
      case 'early-beat':
        return this.withCommands(at, [{ do: 'beat', node }]);
      case 'time-out':
      case 'silence':
        return this.withCommands(at, [{ do: 'time-out', node }]);
    }
  }

  /**
   * Plays until no message is in flight, except for one that the move delays. `first` is the id of the move's first
   * exchange.
   */
  settle(
    { delay }: ModelMove,
    messages: readonly ModelMessage[],
    first: number,
  ): SimulationScriptBuilder {
    let toDelay = delay === null ? undefined : messages[delay.message];
    const before = messages.slice(0, delay?.message ?? 0);
    const matchingIds = new Set<number>();
    let script = this.advanceUntil(0);
    const end = script.world.time + MAX_MOVE_DURATION_MS;
    while (script.violation === null && script.world.time <= end) {
      if (toDelay !== undefined) {
        for (const { id } of script.#matchingExchanges(toDelay))
          if (id >= first) matchingIds.add(id);
        const found = script.#findInFlight(toDelay, before, [...matchingIds]);
        if (found !== undefined) {
          script = script.#delayExchange(found, delay?.isCopy === true);
          toDelay = undefined;
        }
      }
      if (script.#isQuiet()) break;
      script = script.#withWorld(advanceWorldOneEvent(script.world));
    }
    return script;
  }

  #isQuiet(): boolean {
    const { late } = this.#state;
    return !this.world.exchanges.some(
      (exchange) =>
        exchange.from !== CLIENT_SENDER_ID &&
        isInFlight(exchange) &&
        exchange.lost === null &&
        exchange.id !== late,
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

  #delayExchange({ id }: Exchange, isCopy: boolean): SimulationScriptBuilder {
    // Delay the message 1 ms later. Commands run first in their millisecond, so on replay the message would not have
    // been sent yet.
    const at = this.world.time + 1;
    const now = this.advanceUntil(at);
    if (!isCopy)
      return now
        .withCommands(at, [{ do: 'delay', exchange: id, by: LATE_MESSAGE_DELAY_MS }])
        .#withLateExchange(id);
    const copy = now.world.nextExchangeId;
    const commands = [
      { do: 'duplicate', exchange: id },
      { do: 'delay', exchange: copy, by: LATE_MESSAGE_DELAY_MS },
    ] as const;
    return now.withCommands(at, commands).#withLateExchange(copy);
  }

  #withLateExchange(late: number): SimulationScriptBuilder {
    return new SimulationScriptBuilder({ ...this.#state, late });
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
