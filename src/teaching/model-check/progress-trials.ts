/*
 * The runs in which the search checks progress. A trial causes faults, and yields each goal that correct Raft then
 * reaches. It goes on once the goal is reached.
 */
import type { CapabilityName } from '../../core/raft/capabilities.js';
import { membersOf, type NodeId } from '../../core/raft/configuration.js';
import { configurationOf } from '../../core/raft/node.js';
import { CURRENT_LEADER_ALIAS } from '../../core/simulation/command.js';
import { findLeader } from '../../core/simulation/world.js';
import { driveRandomly } from './driver/drive-randomly.js';
import type { DrivenRun } from './driver/driven-run.js';
import {
  applyGoal,
  membersGoal,
  READ_GOAL,
  transferGoal,
  writeGoal,
  type ProgressGoal,
} from './progress-goals.js';

type Goals = Generator<ProgressGoal, void, void>;

export interface ProgressTrial {
  readonly play: (run: DrivenRun) => Goals;
  /** The number of seeds with which it is played. The default is 1. */
  readonly runs?: number;
  /** The smallest cluster in which correct Raft reaches the goals. The default is 3, so that one server can fail. */
  readonly minNodes?: number;
  /** The cluster must have one capability from each list. */
  readonly needs?: readonly (readonly CapabilityName[])[];
  /** True if the last server is not a member at first. */
  readonly hasSpare?: true;
}

const idsOf = ({ world }: DrivenRun): readonly NodeId[] => world.servers.map(({ id }) => id);
const leaderOf = ({ world }: DrivenRun): NodeId => findLeader(world)?.id ?? 'S1';
const followersOf = (run: DrivenRun): readonly NodeId[] =>
  idsOf(run).filter((id) => id !== leaderOf(run));
const has = ({ world }: DrivenRun, name: CapabilityName): boolean =>
  world.capabilities.includes(name);

/** Starts with S1's election, so that the same actions mean the same under the original rules. */
function* start(run: DrivenRun): Goals {
  run.do({ do: 'time-out', node: 'S1' });
  run.wait(100);
  yield writeGoal(run.world, 1);
}

/** Expects a read and a write to succeed, and every running member to apply that write. */
function* serve(run: DrivenRun, sequence: number): Goals {
  if (has(run, 'read-index')) yield READ_GOAL;
  yield writeGoal(run.world, sequence);
  const { servers } = run.world;
  const leader = servers.find(({ id }) => id === leaderOf(run))!.node;
  const members = membersOf(configurationOf(leader));
  for (const { id, status } of servers)
    if (status === 'up' && members.includes(id)) yield applyGoal(id, sequence);
}

/** Lets a server send, but not receive. */
function deafen(run: DrivenRun, to: NodeId): void {
  for (const from of idsOf(run)) if (from !== to) run.do({ do: 'cut', from, to });
}

function reboot(run: DrivenRun, servers: readonly NodeId[]): void {
  for (const id of servers) run.reboot(id);
}

const CHANGES_VOTERS = ['joint-consensus', 'single-server'] as const;

/** The simplest come first, because the first stall is the one that the user sees. */
export const PROGRESS_TRIALS: Readonly<Record<string, ProgressTrial>> = {
  'no fault': {
    minNodes: 1,
    *play(run) {
      yield* start(run);
      yield* serve(run, 2);
    },
  },
  'the leader crashes': {
    *play(run) {
      yield* start(run);
      run.do({ do: 'kill', node: leaderOf(run) });
      yield* serve(run, 2);
    },
  },
  'all servers restart': {
    minNodes: 1,
    *play(run) {
      yield* start(run);
      reboot(run, idsOf(run));
      yield* serve(run, 2);
    },
  },
  'a follower misses the last write': {
    *play(run) {
      yield* start(run);
      const node = followersOf(run)[0]!;
      run.do({ do: 'kill', node });
      yield writeGoal(run.world, 2);
      run.do({ do: 'restart', node });
      yield applyGoal(node, 2);
    },
  },
  'a deposed leader has conflicting entries': {
    *play(run) {
      yield* start(run);
      const to = leaderOf(run);
      run.do({ do: 'partition', groups: [[to]] });
      for (const value of [1, 2, 3]) run.do({ do: 'request', to, command: `SET x = ${value}` });
      for (const sequence of [2, 3]) yield writeGoal(run.world, sequence);
      // The next leader has to find out where the logs differ.
      run.reboot(leaderOf(run));
      run.do({ do: 'heal-all' });
      yield* serve(run, 4);
    },
  },
  'a follower misses many writes': {
    *play(run) {
      yield* start(run);
      const node = followersOf(run)[0]!;
      run.do({ do: 'kill', node });
      run.do({ do: 'stream', to: CURRENT_LEADER_ALIAS, every: 10 });
      run.wait(1500);
      run.do({ do: 'stream', to: CURRENT_LEADER_ALIAS, every: null });
      run.do({ do: 'restart', node });
      yield* serve(run, 2);
      reboot(run, idsOf(run));
      yield* serve(run, 3);
    },
  },
  'a deposed leader sends, but does not receive': {
    *play(run) {
      yield* start(run);
      const deposed = leaderOf(run);
      run.do({ do: 'partition', groups: [[deposed]] });
      yield writeGoal(run.world, 2);
      run.do({ do: 'heal-all' });
      deafen(run, deposed);
      run.reboot(leaderOf(run));
      yield writeGoal(run.world, 3);
    },
  },
  'the leader sends, but does not receive': {
    needs: [['check-quorum']],
    *play(run) {
      yield* start(run);
      deafen(run, leaderOf(run));
      // Otherwise the old leader's vote requests can reset every election timer for good, even in correct Raft.
      run.do({ do: 'cut', from: leaderOf(run), to: followersOf(run)[0]! });
      yield writeGoal(run.world, 2);
    },
  },
  'a candidate sends, but does not receive': {
    needs: [['pre-vote']],
    *play(run) {
      deafen(run, 'S1');
      yield* start(run);
    },
  },
  'the leader hands over': {
    needs: [['transfer']],
    minNodes: 2,
    *play(run) {
      yield* start(run);
      yield transferGoal(followersOf(run)[0]!);
      yield* serve(run, 2);
    },
  },
  'the leader hands over to a crashed server': {
    needs: [['transfer']],
    *play(run) {
      yield* start(run);
      const node = followersOf(run)[0]!;
      run.do({ do: 'kill', node });
      run.do({ do: 'transfer', to: node });
      yield* serve(run, 2);
      run.do({ do: 'restart', node });
      yield transferGoal(node);
    },
  },
  'a learner joins': {
    needs: [['learners']],
    minNodes: 2,
    hasSpare: true,
    *play(run) {
      yield* start(run);
      yield membersGoal({ voters: idsOf(run).slice(0, -1), learners: idsOf(run).slice(-1) });
      yield* serve(run, 2);
    },
  },
  'a voter joins, and a crashed one is removed': {
    needs: [CHANGES_VOTERS],
    hasSpare: true,
    *play(run) {
      yield* start(run);
      yield membersGoal({ voters: idsOf(run), learners: [] });
      yield* serve(run, 2);
      const voters = followersOf(run);
      run.do({ do: 'kill', node: leaderOf(run) });
      yield membersGoal({ voters, learners: [] });
      yield* serve(run, 3);
    },
  },
  'a learner misses its promotion, and its vote is needed': {
    needs: [['learners'], CHANGES_VOTERS],
    hasSpare: true,
    *play(run) {
      yield* start(run);
      const ids = idsOf(run);
      const learner = ids.at(-1)!;
      yield membersGoal({ voters: ids.slice(0, -1), learners: [learner] });
      run.do({ do: 'partition', groups: [[learner]] });
      yield membersGoal({ voters: ids, learners: [] }, false);
      const minority = [leaderOf(run), ...followersOf(run)].slice(0, (ids.length - 1) >> 1);
      for (const node of minority) run.do({ do: 'kill', node });
      run.do({ do: 'heal-all' });
      yield* serve(run, 2);
    },
  },
  'random faults end': {
    minNodes: 1,
    runs: 20,
    *play(run) {
      driveRandomly(run, run.world.seed, {
        forcesElections: !has(run, 'lease-reads'),
        changesMembers: false,
      });
      if (run.world.cuts.length > 0) run.do({ do: 'heal-all' });
      for (const { id: node, status } of run.world.servers)
        if (status !== 'up') run.do({ do: status === 'paused' ? 'thaw' : 'restart', node });
      yield* serve(run, 1);
    },
  },
};
