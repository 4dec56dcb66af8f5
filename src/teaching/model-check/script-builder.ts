import type { RaftNode } from '../../core/raft/node.js';
import { nothingSeen, observe, type Safety } from '../../core/safety/safety.js';
import { advance } from '../../core/simulation/advance.js';
import { obey } from '../../core/simulation/apply.js';
import type { Command, Timed } from '../../core/simulation/command.js';
import { CLIENT, isFlying, type Exchange } from '../../core/simulation/exchange.js';
import { createWorld, nextEventAt, type Origin, type World } from '../../core/simulation/world.js';
import { requestFor, type Move } from './move.js';
import type { Harm, Mail, State } from './state.js';

/** Time for all messages that follow from a move. */
const LONGEST = 150;

const LATE = 900;

interface Parts {
  readonly world: World;
  readonly safety: Safety;
  /** The commands so far. */
  readonly agenda: readonly Timed[];
  readonly harm: Harm | null;
  /** The id of the delayed exchange. */
  readonly late: number | null;
}

/** A simulated run up to a moment, with the commands that lead there. Immutable. */
export class Scene {
  readonly world: World;
  readonly agenda: readonly Timed[];
  readonly harm: Harm | null;
  readonly #parts: Parts;

  private constructor(parts: Parts) {
    this.#parts = parts;
    this.world = parts.world;
    this.agenda = parts.agenda;
    this.harm = parts.harm;
  }

  static first(origin: Origin): Scene {
    const world = createWorld(origin);
    return new Scene({ world, safety: nothingSeen, agenda: [], harm: null, late: null });
  }

  #after(world: World, changed: Partial<Parts> = {}): Scene {
    const safety = observe(this.#parts.safety, this.world, world);
    const hasPanicked = world.event.facts.some(({ kind }) => kind === 'panicked');
    const harm = this.harm ?? safety.violations[0]?.property ?? (hasPanicked ? 'panic' : null);
    return new Scene({ ...this.#parts, world, safety, harm, ...changed });
  }

  /** Plays everything before a time. */
  until(time: number): Scene {
    let scene = new Scene(this.#parts);
    while (nextEventAt(scene.world) < time) scene = scene.#after(advance(scene.world));
    return scene;
  }

  /** Carries out commands, as the script of a run does. */
  doing(at: number, commands: readonly Command[]): Scene {
    return commands.reduce<Scene>((scene, command) => {
      const timed = { at, command };
      const agenda = [...scene.agenda, timed];
      return scene.#after(obey(scene.world, timed, 'script'), { agenda });
    }, this);
  }

  /** In ms; null unless the node leads. */
  nextBeatOf(node: number): number | null {
    return this.world.servers[node]?.node.leadership?.heartbeatTimer.deadline ?? null;
  }

  with({ deed, node: position }: Move, { writes, cluster }: State, at: number): Scene {
    const node = this.world.servers[position]?.id ?? '';
    const { late } = this.#parts;
    switch (deed.what) {
      case 'request':
      case 'retry':
      case 'read':
        return this.doing(at, [
          { do: 'request', to: node, ...requestFor(deed.what, writes, cluster.rules) },
        ]);
      case 'transfer':
        return this.doing(at, [{ do: 'transfer', to: deed.to }]);
      case 'compact':
        return this.doing(at, [{ do: 'compact', node, index: deed.index }]);
      case 'reconfigure':
        return this.doing(at, [{ do: 'reconfigure', to: node, ...deed.members }]);
      case 'restart':
        return this.doing(at, [
          { do: 'kill', node },
          { do: 'restart', node },
        ]);
      case 'late':
        return this.doing(at, [{ do: 'deliver', exchange: late ?? 0 }]);
      case 'beat':
        return this.doing(at, [{ do: 'beat', node }]);
      case 'time-out':
      case 'silence':
        return this.doing(at, [{ do: 'time-out', node }]);
    }
  }

  /**
   * Plays until no message is in flight, except for one that the move delays. `first` is the id of the move's first
   * exchange.
   */
  settled({ delay }: Move, mail: readonly Mail[], first: number): Scene {
    const awaited = delay === null ? undefined : mail[delay.message];
    const before = mail.slice(0, delay?.message ?? 0);
    const known = new Set<number>();
    let scene = this.until(0);
    const end = scene.world.time + LONGEST;
    let isKept = awaited === undefined;
    while (scene.harm === null && scene.world.time <= end) {
      for (const { id } of isKept ? [] : scene.#like(awaited)) if (id >= first) known.add(id);
      const found = isKept ? undefined : scene.#inFlight(awaited, before, [...known]);
      if (found !== undefined) {
        scene = scene.#keepingBack(found, delay?.isCopy === true);
        isKept = true;
      }
      if (scene.#isQuiet()) break;
      scene = scene.#after(advance(scene.world));
    }
    return scene;
  }

  #isQuiet(): boolean {
    const { late } = this.#parts;
    return !this.world.exchanges.some(
      (one) => one.from !== CLIENT && isFlying(one) && one.lost === null && one.id !== late,
    );
  }

  /** The open exchanges with the same sender, receiver and path as a message of the model. */
  #like(mail: Mail | undefined): readonly Exchange[] {
    const { servers, exchanges } = this.world;
    return exchanges.filter(
      ({ from, to, path }) =>
        mail !== undefined &&
        from === servers[mail.from]?.id &&
        to === servers[mail.to]?.id &&
        path === mail.request.path,
    );
  }

  /**
   * The exchange for a message of the model, while that message is in flight. `matchingIds` has all exchanges like it.
   */
  #inFlight(
    mail: Mail | undefined,
    before: readonly Mail[],
    known: readonly number[],
  ): Exchange | undefined {
    if (mail === undefined) return undefined;
    const isReply = mail.reply !== null;
    const nth = before.filter(
      ({ from, to, request, reply }) =>
        (reply !== null) === isReply &&
        from === mail.from &&
        to === mail.to &&
        request.path === mail.request.path,
    ).length;
    const id = known.toSorted((a, b) => a - b)[nth];
    const phase = isReply ? 'reply' : 'request';
    return this.#like(mail).find((one) => one.id === id && one.phase === phase);
  }

  #keepingBack({ id }: Exchange, isCopy: boolean): Scene {
    // A command comes before everything else at its time, so the message would not be there yet.
    const at = this.world.time + 1;
    const now = this.until(at);
    if (!isCopy) return now.doing(at, [{ do: 'delay', exchange: id, by: LATE }]).#keeping(id);
    const copy = now.world.nextExchangeId;
    const commands = [
      { do: 'duplicate', exchange: id },
      { do: 'delay', exchange: copy, by: LATE },
    ] as const;
    return now.doing(at, commands).#keeping(copy);
  }

  #keeping(late: number): Scene {
    return new Scene({ ...this.#parts, late });
  }

  /** Timers can differ. */
  isLike({ servers }: State): boolean {
    return servers.every(
      ({ node }, i) => detailsOf(node) === detailsOf(this.world.servers[i]?.node),
    );
  }
}

function detailsOf(node: RaftNode | undefined): string {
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
