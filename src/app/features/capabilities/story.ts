import { trafficOf, type Traffic } from '../../../teaching/explain/traffic.js';
import type { Moment } from '../../../core/history/moment.js';
import type { Run } from '../../../core/history/run.js';
import { parseCommand } from '../../../core/kv/command.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { groupsOf } from '../../../core/simulation/groups.js';
import type { World } from '../../../core/simulation/world.js';

/** A client's call. Times in ms. */
export interface Call {
  readonly command: string;
  readonly from: number;
  readonly to: number;
  /** Null if the client is still waiting at the end. */
  readonly answer: Extract<Fact, { kind: 'client-answered' }>['answer'] | null;
  /** True for a read that misses a write which was acknowledged before it began. */
  readonly isStale?: boolean;
}

/** A period with the same cut links. Times in ms. */
interface Cut {
  readonly from: number;
  readonly to: number;
  /** The smaller group if the cluster is split in two; otherwise empty. */
  readonly apart: readonly NodeId[];
}

/** Everything that the comparison draws of one run. */
export interface Story {
  readonly last: Moment;
  readonly traffic: Traffic;
  readonly calls: readonly Call[];
  readonly cuts: readonly Cut[];
  readonly entries: number;
  /** Times at which stepping stops, in ms. */
  readonly stops: readonly number[];
}

/** Plays a run, and collects what happens between two times in ms. */
export function storyOf(run: Run, from: number, to: number): Story {
  const calls = new Map<number, Call>();
  const networks: World[] = [];
  let last = run.at(0, 0);
  let entries = 0;
  while (run.nextAt(0, last) <= to) {
    last = run.next(0, last);
    const { world } = last;
    if (world.cuts !== networks.at(-1)?.cuts) networks.push(world);
    entries = Math.max(entries, ...world.servers.map(({ node }) => node.log.length));
    for (const fact of world.event.facts) {
      if (fact.kind === 'client-asked') {
        calls.set(fact.call, { command: fact.command, from: world.time, to, answer: null });
      } else if (fact.kind === 'command-refused' && fact.reason === 'no-leader') {
        // Such a request reaches no node, so it has no number.
        const { event, events, time } = world;
        if (event.kind !== 'command' || event.command.do !== 'request') continue;
        calls.set(-events, {
          command: event.command.command,
          from: time,
          to: time,
          answer: { error: 'no-leader' },
        });
      } else if (fact.kind === 'client-answered') {
        const call = calls.get(fact.call);
        if (call) calls.set(fact.call, { ...call, to: world.time, answer: fact.answer });
      }
    }
  }
  const cuts = networks
    .flatMap((world, i) =>
      world.cuts.length === 0
        ? []
        : {
            from: Math.max(from, world.time),
            to: networks[i + 1]?.time ?? to,
            apart: apartIn(world),
          },
    )
    .filter((cut) => cut.from < cut.to);
  // One ms earlier, so that events at the very start are included.
  const traffic = trafficOf(run, run.branch(0), from - 1, to);
  const all = [...calls.values()];
  const shown = all
    .filter((call) => call.to >= from)
    .map((call) => ({ ...call, isStale: all.some((other) => misses(call, other)) }));
  const ends = [...shown, ...cuts].flatMap((period) => [period.from, period.to]);
  const stops = [...ends, ...traffic.events.map(({ at }) => at)];
  return { last, traffic, calls: shown, cuts, entries, stops };
}

function misses(read: Call, write: Call): boolean {
  const [got, set] = [parseCommand(read.command), parseCommand(write.command)];
  if (!got.ok || !set.ok || got.command.do !== 'GET' || set.command.do === 'GET') return false;
  return (
    got.command.key === set.command.key && write.to <= read.from && indexOf(write) > indexOf(read)
  );
}

const indexOf = ({ answer }: Call) => (answer !== null && 'index' in answer ? answer.index : NaN);

function apartIn(world: World): readonly NodeId[] {
  const [smallest = [], ...others] = groupsOf(world).toSorted((a, b) => a.length - b.length);
  return others.length === 1 ? smallest : [];
}
