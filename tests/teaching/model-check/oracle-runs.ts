/*
 * Random runs for judging the search on edits of capabilities. They use none of the search's moves, timings or safety
 * checks, so that the two do not share their blind spots.
 */
import { configurationOf, type NodeId } from '../../../src/core/raft/node.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { findAllLeaders, type Origin } from '../../../src/core/simulation/world.js';
import { Dice } from '../../../src/teaching/model-check/dice.js';
import type { RunJudge } from '../../../src/core/simulation/script-recorder.js';
import { DrivenRun } from '../../../src/teaching/model-check/driver/driven-run.js';
import { createClientJudge, type ClientFinding } from '../../support/client-judge.js';
import { createFigure3Judge, type Figure3Finding } from '../../support/figure-3-judge.js';

export type OracleFinding = Figure3Finding | ClientFinding;

export function createOracleJudge(): RunJudge<OracleFinding> {
  const [figure3, clients] = [createFigure3Judge(), createClientJudge()];
  return (before, after) => figure3(before, after) ?? clients(before, after);
}

type Cluster = Required<Pick<Origin, 'seed' | 'nodes' | 'edits' | 'capabilities'>>;

const MAX_ACTIONS = 70;
const MAX_EVENTS = 700;

/** Plays the run of a seed, in which a changing group of servers gets its messages, and all other messages wait. */
export function playOracleRun(cluster: Cluster): DrivenRun<OracleFinding> {
  const dice = new Dice(cluster.seed);
  const has = (...names: Cluster['capabilities']): boolean =>
    names.some((name) => cluster.capabilities.includes(name));
  const ids = Array.from({ length: cluster.nodes }, (_, i) => `S${i + 1}`);
  const changesVoters = has('joint-consensus', 'single-server');
  const changesMembers = changesVoters || has('learners');
  const timeout = dice.pick([150, 300]);
  const spares = changesMembers ? dice.pick([0, 0, 1, 2]) : 0;
  const run = new DrivenRun(
    {
      ...cluster,
      ...(spares > 0 && { members: ids.slice(0, -spares) }),
      settings: {
        electionTimeout: [timeout, timeout + dice.pick([3, 20, 150])],
        latency: [1, dice.pick([1, 5, 40])],
      },
    },
    createOracleJudge,
  );
  // A timer that fires early breaks even a correct lease.
  const isTimed = has('lease-reads') || dice.chance(0.15);
  const patience = dice.pick([0.75, 0.9, 0.97]);
  let group: readonly NodeId[] = ids;
  let value = 0;
  const lateIds = new Set<number>();
  const numbered: SimulationCommand[] = [];

  const anyServer = (): NodeId => dice.pick(group) ?? 'S1';
  const leaders = (): NodeId[] => findAllLeaders(run.world).map(({ id }) => id);
  const anyLeader = (): NodeId => dice.pick(leaders()) ?? anyServer();
  const nodeOf = (id: NodeId) => run.world.servers[ids.indexOf(id)]!.node;

  function deliver(firstId: number, goesOn: number): void {
    for (let i = 0; i < 40 && dice.chance(goesOn); i++) {
      const due = run.messages.filter(
        ({ id, from, to }) =>
          id >= firstId && !lateIds.has(id) && group.includes(from) && group.includes(to),
      );
      if (due.length === 0) return;
      const { id: exchange, path, phase } = dice.pick(due)!;
      // Snapshots are rare, so they are often late or duplicated.
      const isSnapshot = path === '/install_snapshot' && phase === 'request';
      if (isSnapshot && dice.chance(0.3)) return;
      if (isSnapshot) {
        run.do({ do: 'duplicate', exchange });
        lateIds.add(run.world.nextExchangeId - 1);
      }
      run.do({ do: 'deliver', exchange });
    }
  }

  function act(command: SimulationCommand, goesOn = patience): void {
    const firstId = run.world.nextExchangeId;
    run.do(command);
    deliver(firstId, goesOn);
  }

  function regroup(): void {
    const left = [dice.chance(0.5) ? anyLeader() : dice.pick(ids)];
    group = ids.filter((id) => dice.chance(left.includes(id) ? 0.2 : 0.85));
    if (isTimed) run.do({ do: 'partition', groups: [group] });
  }

  function elect(): void {
    if (!isTimed) {
      if (has('pre-vote', 'check-quorum'))
        for (const node of group) run.do({ do: 'time-out', node });
      return act({ do: 'time-out', node: anyServer() });
    }
    const old = leaders();
    for (let i = 0; i < 20 && leaders().every((id) => old.includes(id)); i++) {
      const deadlines = ids.map((id) => nodeOf(id).electionTimer?.deadline ?? Infinity);
      const firstId = run.world.nextExchangeId;
      run.wait(Math.min(...deadlines) - run.world.time > 150 ? 50 : 1);
      for (let ms = 0; ms < timeout && run.world.nextExchangeId === firstId; ms++) run.wait(1);
      deliver(firstId, 1);
      if (old.some((id) => group.includes(id))) return;
    }
  }

  function write(): void {
    const to = anyLeader();
    if (!has('sessions')) return act({ do: 'request', to, command: `SET x = ${++value}` });
    if (numbered.length === 0 || dice.chance(0.6))
      numbered.push({
        do: 'request',
        to: 'leader',
        command: 'ADD x 1',
        client: 'C1',
        sequence: ++value,
      });
    act(dice.chance(0.7) ? numbered.at(-1)! : dice.pick(numbered)!);
  }

  function read(): void {
    if (dice.chance(0.5)) act({ do: 'request', to: 'leader', command: `SET x = ${++value}` }, 1);
    for (const to of leaders()) act({ do: 'request', to, command: 'GET x' });
  }

  function reboot(): void {
    const node = anyServer();
    run.do({ do: 'kill', node });
    run.do({ do: 'restart', node });
  }

  function deliverOld(): void {
    const weights = run.messages.map(({ path }) => (path === '/install_snapshot' ? 10 : 1));
    const exchange = dice.pickWeighted(run.messages, weights)?.id;
    if (exchange === undefined) return;
    if (dice.chance(0.2)) run.do({ do: 'duplicate', exchange });
    act({ do: 'deliver', exchange });
    if (dice.chance(0.7)) act({ do: 'deliver', exchange });
  }

  function compact(): void {
    const node = dice.chance(0.6) ? anyLeader() : anyServer();
    run.do({ do: 'compact', node, index: Math.max(1, nodeOf(node).lastApplied - dice.below(3)) });
  }

  function reconfigure(): void {
    const to = anyLeader();
    const old = configurationOf(nodeOf(to)).voters.at(-1) ?? [];
    const length = changesVoters ? dice.pick([1, 1, 2, 4]) : 0;
    const changed = Array.from({ length }, () => dice.pick(ids));
    const voters = ids.filter((id) => old.includes(id) !== changed.includes(id));
    const learners = ids.filter(
      (id) => has('learners') && !voters.includes(id) && dice.chance(0.7),
    );
    act({ do: 'reconfigure', to, voters, learners });
  }

  const actions = [
    regroup,
    elect,
    write,
    deliverOld,
    () => act({ do: 'beat', node: anyLeader() }),
    ...(dice.chance(0.4) ? [reboot] : []),
    ...(dice.chance(0.3) ? [() => run.wait(dice.pick([1, 10, 100]))] : []),
    ...(has('read-index') ? [read] : []),
    ...(has('snapshots') ? [compact] : []),
    ...(has('transfer') ? [() => act({ do: 'transfer', to: anyServer() })] : []),
    ...(changesMembers ? [reconfigure] : []),
  ];
  const weights = actions.map(() => dice.pick([1, 2, 4]));
  for (let i = 0; i < MAX_ACTIONS && run.world.events < MAX_EVENTS && run.finding === null; i++) {
    // Servers with short logs get their chance as soon as they are half of the cluster.
    const committed = Math.max(...ids.map((id) => nodeOf(id).commitIndex));
    const behind = ids.filter((id) => nodeOf(id).log.length < committed);
    if (2 * behind.length >= ids.length + spares && dice.chance(0.5)) group = behind;
    const isLed = leaders().some((id) => group.includes(id));
    (!isLed && dice.chance(0.4) ? elect : dice.pickWeighted(actions, weights))?.();
  }
  return run;
}
