import type { Run } from '../../core/history/run.js';
import { isJointConfiguration, newestVoterSet } from '../../core/raft/configuration.js';
import type { NodeId } from '../../core/raft/node.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
  type TimedCommand,
} from '../../core/simulation/command.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, linkName, type World } from '../../core/simulation/world.js';

/**
 * Extracts a recording's client requests, crashes, restarts and cut links as simulation commands, from event `event` to
 * time `end` in ms.
 */
export function extractFaultsAndRequests(
  run: Run,
  event: number,
  end: number,
): readonly TimedCommand[] {
  const commands: TimedCommand[] = [];
  const detector = new CutDetector();
  const first = run.at(0, event);
  for (let before = first; ;) {
    const after = run.next(0, before);
    const { time: at } = after.world;
    if (after === before || at > end) break;
    for (const command of commandsBetween(before.world, after.world))
      commands.push({ at, command });
    detector.observe(after.world);
    before = after;
  }
  // Skip cuts inferred from messages that were already in flight, because the simulated run inherits those messages.
  const cuts = detector.commands.filter(({ at }) => at > first.world.time);
  return [...commands, ...cuts].toSorted((a, b) => a.at - b.at);
}

function commandsBetween(before: World, { event: { facts } }: World): readonly SimulationCommand[] {
  return facts.flatMap((fact): readonly SimulationCommand[] => {
    switch (fact.kind) {
      case 'entry-stored':
        if (fact.rule === 'members') return [];
        return [{ do: 'request', to: CURRENT_LEADER_ALIAS, command: fact.command, foreign: true }];
      case 'snapshot-taken':
      case 'configured':
        return adminCommandsForFact(fact, before);
      case 'killed':
        return [{ do: 'kill', node: fact.node }];
      case 'restarted': {
        const { node } = fact;
        // Crash the server first if it is still up, because some implementations don't record the end of a process.
        const isStillUp = before.servers.some(({ id, status }) => id === node && status === 'up');
        return [...(isStillUp ? [{ do: 'kill', node } as const] : []), { do: 'restart', node }];
      }
      default:
        return [];
    }
  });
}

/** Returns the commands that repeat a recorded snapshot or membership change in the simulation. */
export function adminCommandsForFact(
  fact: Extract<Fact, { kind: 'snapshot-taken' | 'configured' }>,
  world: World,
): readonly SimulationCommand[] {
  if (fact.kind === 'snapshot-taken') return [{ do: 'compact', node: fact.node }];
  const { node, before, configuration } = fact;
  if (!findServer(world, node)?.node.leadership || isJointConfiguration(before)) return [];
  const { learners } = configuration;
  return [{ do: 'reconfigure', voters: newestVoterSet(configuration), learners, catchUp: false }];
}

/** Infers cuts: a link counts as cut from its first lost message until a later message arrives. */
class CutDetector {
  readonly commands: TimedCommand[] = [];
  readonly #cutSince = new Map<string, number>();

  /** Records the result of a message. */
  observe({ event }: World): void {
    if (event.kind !== 'message') return;
    const { from, to, sentAt, reply } = event.exchange;
    const isLost = event.facts.some(({ kind }) => kind === 'message-lost');
    if (reply === null) this.#recordDelivery(from, to, sentAt, isLost);
    else this.#recordDelivery(to, from, reply.sentAt, isLost);
  }

  #recordDelivery(from: NodeId, to: NodeId, at: number, isLost: boolean): void {
    const link = linkName(from, to);
    const since = this.#cutSince.get(link);
    const isCut = since !== undefined;
    if (isLost === isCut || at < (since ?? 0)) return;
    if (isLost) this.#cutSince.set(link, at);
    else this.#cutSince.delete(link);
    this.commands.push({ at, command: { do: isLost ? 'cut' : 'heal', from, to } });
  }
}
