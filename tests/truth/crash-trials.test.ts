// @module-tag slow
import { greatest, median } from 'd3';
import { beforeAll, describe, expect, it } from 'vitest';
import {
  axisEndFor,
  crashTrialsByDuration,
  describeTrials,
  dotOfCrash,
} from '../../src/app/features/controls/setup/describe-trials.js';
import { scenarioOfTrial } from '../../src/app/features/controls/setup/watch-trial.js';
import { layOutTrialDots } from '../../src/app/features/controls/trials/place-dots.js';
import { ETCD_CAPABILITIES } from '../../src/core/raft/capabilities.js';
import {
  advanceWorldOneEvent,
  advanceWorldToTime,
} from '../../src/core/simulation/advance-world.js';
import type { Exchange } from '../../src/core/simulation/exchange.js';
import { createWorld, nextEventAt, type Origin } from '../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../src/core/util/progress-generators.js';
import { enClusterSetup } from '../../src/i18n/en/cluster-setup.js';
import { SCENARIO_LIMITS } from '../../src/teaching/scenarios/expectation-validators.js';
import {
  hasCrash,
  runCrashTrials,
  type CrashTrial,
  type Trial,
  withLinksOf,
} from '../../src/teaching/trials/crash-trials.js';
import { slowLink } from '../support/short-runs.js';

const words = enClusterSetup.newLeader;
const COUNT = 20;

const CLUSTERS: Readonly<Record<string, Omit<Origin, 'seed'>>> = {
  'the defaults': {},
  'nearly equal timeouts': { settings: { electionTimeout: [150, 155] } },
  'equal timeouts': {
    settings: { electionTimeout: [60_000, 60_000], latency: [9, 9], heartbeatInterval: 10_000 },
  },
  'a lossy network': { nodes: 5, settings: { loss: 0.5 } },
  'a network that loses nearly everything': { settings: { loss: 0.9 } },
  'slow heartbeats': { nodes: 4, settings: { heartbeatInterval: 1000, loss: 0.3 } },
  'timeouts shorter than a message': { settings: { electionTimeout: [10, 20], latency: [50, 60] } },
  'pre-vote and check quorum': { nodes: 5, capabilities: ['pre-vote', 'check-quorum'] },
  'servers that wait to be added': {
    nodes: 6,
    capabilities: ['learners'],
    members: ['S2', 'S3', 'S5'],
  },
  'etcd’s timing': { capabilities: ETCD_CAPABILITIES, settings: { electionTimeout: [1000, 2000] } },
  'a slow link': { agenda: [{ at: 0, command: slowLink('S2', 'S3', 90) }] },
  'no disks': { preset: 'memory-only' },
};

const trialsOf = (cluster: Omit<Origin, 'seed'>) =>
  runGeneratorToEnd(runCrashTrials({ seed: 7, ...cluster }, COUNT));

/** Plays the scenario behind a dot, and reads the outcome from the servers' states alone. */
function replay(trial: CrashTrial) {
  const { run, runDescription, from = 0 } = scenarioOfTrial(trial);
  const endAt = runDescription?.end?.at ?? 0;
  const votesByTerm = new Map<number, Map<string, string>>();
  // A vote is only split between servers that are candidates at the same time.
  const contestedTerms = new Set<number>();
  let crash = { crashed: '', crashAt: NaN, term: Infinity };
  let won: { successor: string; at: number; term: number } | undefined;
  let world = createWorld(run.origin);
  while (nextEventAt(world) <= endAt) {
    const before = world;
    world = advanceWorldOneEvent(world);
    const terms = world.servers.flatMap(({ node }) => node.candidacy?.term ?? []);
    for (const [i, term] of terms.entries()) if (terms.indexOf(term) < i) contestedTerms.add(term);
    for (const [i, { id, status, node }] of world.servers.entries()) {
      const { currentTerm: term, votedFor, leadership } = node;
      const old = before.servers[i]?.node;
      if (status === 'down' && old?.leadership != null)
        crash = { crashed: id, crashAt: world.time, term: old.currentTerm };
      if (leadership !== null && term > crash.term) won ??= { successor: id, at: world.time, term };
      if (votedFor !== null)
        votesByTerm.set(
          term,
          (votesByTerm.get(term) ?? new Map<string, string>()).set(id, votedFor),
        );
    }
  }
  const voters = run.origin.members?.length ?? world.servers.length;
  const isSplit = (votes: ReadonlyMap<string, string>) => {
    const choices = [...votes.values()];
    const most = Math.max(...choices.map((one) => choices.filter((other) => other === one).length));
    const undecided = voters - 1 - votes.size;
    return most + undecided <= voters / 2;
  };
  expect(from).toBeLessThan(crash.crashAt);
  expect(endAt).toBeLessThanOrEqual(SCENARIO_LIMITS.time);
  return {
    crashed: crash.crashed,
    crashAt: crash.crashAt,
    successor: won?.successor ?? null,
    duration: (won?.at ?? endAt) - crash.crashAt,
    hasSplitVote: [...votesByTerm].some(
      ([term, votes]) =>
        term > crash.term &&
        term < (won?.term ?? Infinity) &&
        contestedTerms.has(term) &&
        isSplit(votes),
    ),
  };
}

describe.each(Object.entries(CLUSTERS))("Setup's plot with %s", (_, cluster) => {
  let trials: readonly Trial[] = [];
  beforeAll(() => {
    trials = trialsOf(cluster);
  });

  it('gives each dot the time and the split vote of the run that it plays', () => {
    const crashes = trials.filter(hasCrash);
    expect(crashes).toMatchObject(crashes.map(replay));
  });

  it('summarizes the runs correctly', () => {
    const runs = trials.filter(hasCrash).map(replay);
    const wonWithin = (ms: number) =>
      runs.filter(({ successor, duration }) => successor !== null && duration <= ms).length;
    const givenUp = runs.filter(({ successor }) => successor === null);
    const said = describeTrials(trials, {
      ...words,
      median(count, ms) {
        expect(count).toBe(runs.length);
        expect(wonWithin(ms)).toBeGreaterThanOrEqual(count / 2);
        expect(wonWithin(ms - 1)).toBeLessThan(count / 2);
        return 'median';
      },
      splits(count, of) {
        expect([count, of]).toEqual([runs.filter((run) => run.hasSplitVote).length, runs.length]);
        return 'splits';
      },
      noSuccessor(count, ms) {
        expect(count).toBe(givenUp.length);
        expect(givenUp.filter(({ duration }) => duration < ms)).toEqual([]);
        return 'noSuccessor';
      },
      noLeader(count) {
        expect(count).toBe(COUNT - runs.length);
        return 'noLeader';
      },
    });
    expect(said.includes('noSuccessor')).toBe(givenUp.length > 0);
    expect(said.includes('noLeader')).toBe(runs.length < COUNT);
  });

  it('draws each dot at its time, or beyond the axis if it takes longer', () => {
    const crashes = crashTrialsByDuration(trials);
    const end = axisEndFor(crashes, { seed: 7, ...cluster });
    const { strips, scale, radius } = layOutTrialDots(
      [{ dots: crashes.map(dotOfCrash) }],
      { end, overflow: words.longer },
      { width: 600, height: 200 },
      16,
    );
    const dots = new Map(strips[0]!.dots.map((dot) => [dot.seed, dot]));
    expect(dots.size).toBe(crashes.length);
    const misplaced = crashes.filter(({ origin, successor, duration, hasSplitVote }) => {
      const { x, isHollow } = dots.get(origin.seed)!;
      if (isHollow !== hasSplitVote) return true;
      return x > scale(end) + 2 * radius
        ? duration < end
        : successor === null || Math.abs(x - scale(duration)) > 2 * radius;
    });
    expect(misplaced).toEqual([]);
  });
});

const termOf = ({ request }: Exchange) => ('term' in request ? request.term : 0);

/** Plays the scenario behind a dot until a time, and lists the messages between servers. */
function messagesOf(trial: CrashTrial, until: number) {
  const latest = new Map<number, Exchange>();
  let world = createWorld(scenarioOfTrial(trial).run.origin);
  while (nextEventAt(world) <= until) {
    world = advanceWorldOneEvent(world);
    for (const exchange of world.exchanges) latest.set(exchange.id, exchange);
  }
  return [...latest.values()];
}

describe("Setup's plot for a run with three sites", () => {
  const SITES = [['S1', 'S2'], ['S3', 'S4'], ['S5']];
  const isLocal = (from: string, to: string) =>
    SITES.some((site) => site.includes(from) && site.includes(to));
  const cluster: Origin = { seed: 7, nodes: 5 };

  function trialsWithSites(): readonly CrashTrial[] {
    const ids = SITES.flat();
    const agenda = ids.flatMap((from) =>
      ids
        .filter((to) => !isLocal(from, to))
        .map((to) => ({ at: 0, command: slowLink(from, to, 60) })),
    );
    const world = advanceWorldToTime(createWorld({ ...cluster, agenda }), 500);
    return runGeneratorToEnd(runCrashTrials(withLinksOf(world, cluster), COUNT)).filter(hasCrash);
  }

  it('measures from the crash until the next leader’s first message, over the links of that run', () => {
    const trials = trialsWithSites();
    expect(trials).toHaveLength(COUNT);
    for (const trial of trials) {
      const crashAt = trial.origin.agenda?.find(({ command }) => command.do === 'kill')?.at ?? NaN;
      const messages = messagesOf(trial, crashAt + trial.duration + 300);
      const appends = messages.filter(({ path }) => path === '/append_entries');
      const last = greatest(
        appends.filter(({ sentAt }) => sentAt < crashAt),
        termOf,
      )!;
      const first = appends.find((one) => termOf(one) > termOf(last))!;
      expect(trial).toMatchObject({
        crashed: last.from,
        successor: first.from,
        duration: first.sentAt - crashAt,
      });
      expect(
        messages.filter(({ from, sentAt }) => from === last.from && sentAt >= crashAt),
      ).toEqual([]);
      const wrongDelays = messages.filter(({ from, to, sentAt, arrivesAt }) =>
        isLocal(from, to) ? arrivesAt - sentAt > 25 : arrivesAt - sentAt !== 60,
      );
      expect(wrongDelays).toEqual([]);
    }
  });

  it('takes longer than without the slow links', () => {
    const [slow, usual] = [trialsWithSites(), trialsOf(cluster).filter(hasCrash)].map((trials) =>
      median(trials, ({ duration }) => duration),
    );
    expect(slow).toBeGreaterThan(usual! + 60);
  });
});

describe("Setup's plot", () => {
  it.each([1, 2])('correctly reports that %i servers elect no new leader', (nodes) => {
    const successors = trialsOf({ nodes })
      .filter(hasCrash)
      .map(({ successor }) => successor);
    expect(successors).toEqual(Array.from({ length: COUNT }, () => null));
  });
});
