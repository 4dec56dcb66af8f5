import type { Run } from '../../core/history/run.js';
import { isJoint, newVoters } from '../../core/raft/configuration.js';
import type { NodeId } from '../../core/raft/node.js';
import { LEADER, type Command, type Timed } from '../../core/simulation/command.js';
import type { Fact } from '../../core/simulation/facts.js';
import { serverOf, type World } from '../../core/simulation/world.js';

/**
 * The client requests, crashes, restarts and cut links of a recorded run between an event and a time in ms, as commands
 * for a simulated run.
 */
export function befallen(run: Run, event: number, end: number): readonly Timed[] {
  const commands: Timed[] = [];
  const links = new Links();
  const first = run.at(0, event);
  for (let before = first; ;) {
    const after = run.next(0, before);
    const { time: at } = after.world;
    if (after === before || at > end) break;
    for (const command of commandsIn(before.world, after.world)) commands.push({ at, command });
    links.see(after.world);
    before = after;
  }
  // Messages already in flight are in flight in the other run too.
  const cuts = links.commands.filter(({ at }) => at > first.world.time);
  return [...commands, ...cuts].toSorted((a, b) => a.at - b.at);
}

function commandsIn(before: World, { event: { facts } }: World): readonly Command[] {
  return facts.flatMap((fact): readonly Command[] => {
    switch (fact.kind) {
      case 'entry-stored':
        if (fact.rule === 'members') return [];
        return [{ do: 'request', to: LEADER, command: fact.command, foreign: true }];
      case 'snapshot-taken':
      case 'configured':
        return ordersFor(fact, before);
      case 'killed':
        return [{ do: 'kill', node: fact.node }];
      case 'restarted': {
        const { node } = fact;
        // Some implementations don't record the end of a process.
        const runs = before.servers.some(({ id, status }) => id === node && status === 'up');
        return [...(runs ? [{ do: 'kill', node } as const] : []), { do: 'restart', node }];
      }
      default:
        return [];
    }
  });
}

/** The command that takes the same snapshot, or starts the same change of members. */
export function ordersFor(
  fact: Extract<Fact, { kind: 'snapshot-taken' | 'configured' }>,
  world: World,
): readonly Command[] {
  if (fact.kind === 'snapshot-taken') return [{ do: 'compact', node: fact.node }];
  const { node, before, configuration } = fact;
  if (!serverOf(world, node)?.node.leadership || isJoint(before)) return [];
  const { learners } = configuration;
  return [{ do: 'reconfigure', voters: newVoters(configuration), learners, catchUp: false }];
}

/** Infers cuts: a link counts as cut from its first lost message until a later message arrives. */
class Links {
  readonly commands: Timed[] = [];
  readonly #cut = new Map<string, number>();

  /** Records the result of a message. */
  see({ event }: World): void {
    if (event.kind !== 'message') return;
    const { from, to, sentAt, reply } = event.exchange;
    const isLost = event.facts.some(({ kind }) => kind === 'message-lost');
    if (reply === null) this.#note(from, to, sentAt, isLost);
    else this.#note(to, from, reply.sentAt, isLost);
  }

  #note(from: NodeId, to: NodeId, at: number, isLost: boolean): void {
    const link = `${from}>${to}`;
    const since = this.#cut.get(link);
    if (isLost === (since !== undefined) || at < (since ?? 0)) return;
    if (isLost) this.#cut.set(link, at);
    else this.#cut.delete(link);
    this.commands.push({ at, command: { do: isLost ? 'cut' : 'heal', from, to } });
  }
}
