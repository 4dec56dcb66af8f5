import { describe, expect, it } from 'vitest';
import { MIN_DISPLAY_DELAY_MS } from '../../../src/external/live/display-delay-estimator.js';
import { LiveRun } from '../../../src/external/live/live-run.js';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { findLeader, findServer, type World } from '../../../src/core/simulation/world.js';
import { toSnapshotEvent } from '../../support/late-attach.js';
import { factTrait } from '../../../src/core/history/fact-traits.js';
import { SimulatedProcesses, type EventArrival } from '../../support/simulated-processes.js';
import { liveMoments, liveFactsOfKind, playLiveRun } from '../../support/live-runs.js';

function withLeader(): SimulatedProcesses {
  return new SimulatedProcesses({ seed: 1 })
    .advanceUntil((world) => findLeader(world) !== null)
    .advanceBy(200);
}

const nodeOf = ({ heard }: EventArrival) => (heard.kind === 'step' ? heard.step.node : heard.node);

function feedOf(run: LiveRun): readonly string[] {
  return [...run.tip.feed].map((one) => `${Math.round(one.at)} ${one.fact.kind}`);
}

/** A process as shown at a time in ms. */
function serverAt(run: LiveRun, time: number, id: string) {
  return findServer(run.atTime(0, time).world, id);
}

describe('A process that has never been reached', () => {
  it('is shown as unreachable, without role, term or timer', () => {
    const run = playLiveRun(withLeader().arrivals.filter((arrival) => nodeOf(arrival) !== 'S2'));
    for (const { world } of liveMoments(run)) {
      const server = findServer(world, 'S2');
      expect(server?.status).toBe('unreachable');
      expect(server?.node).toMatchObject({ currentTerm: 0, electionTimer: null, leadership: null });
    }
  });

  it('appears with its current state when it is reached', () => {
    const processes = withLeader();
    const late = processes.arrivals.filter(
      (arrival) => nodeOf(arrival) !== 'S2' || arrival.now > 250,
    );
    const run = playLiveRun(late);
    const [first] = liveFactsOfKind(run, 'node-seen').filter(
      (fact) => 'node' in fact && fact.node === 'S2',
    );
    expect(first).toMatchObject({ how: 'first', term: 1, leads: false });
    expect(findServer(run.tip.world, 'S2')?.status).toBe('up');
  });
});

describe('A process that becomes unreachable', () => {
  const processes = withLeader()
    .apply({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .advanceBy(150)
    .apply({ do: 'kill', node: 'S3' })
    .advanceBy(500);

  it('keeps its last known state, without role and timers', () => {
    const run = playLiveRun(processes.arrivals);
    const server = findServer(run.tip.world, 'S3');
    expect(server).toMatchObject({ status: 'unreachable', machine: { x: '1' } });
    expect(server?.node).toMatchObject({ currentTerm: 1, leadership: null, electionTimer: null });
    expect(server?.node.log.length).toBe(1);
    expect(liveFactsOfKind(run, 'node-out-of-reach')).toHaveLength(1);
  });

  it('no longer counts as the leader, and its leadership ends on the timeline', () => {
    const run = playLiveRun(processes.arrivals);
    const gone = liveFactsOfKind(run, 'node-out-of-reach')[0]?.at ?? 0;
    expect(findLeader(run.atTime(0, gone).world)).toBeNull();
    expect([...run.tip.timeline.termPeriods].find(({ from }) => from === gone)).toMatchObject({
      term: 1,
      leader: null,
    });
    expect([...(run.tip.timeline.lanes[2] ?? [])].at(-1)).toMatchObject({ role: 'unreachable' });
  });

  it('is reported once, even if the connection fails repeatedly', () => {
    const again = processes.arrivals.flatMap((arrival) =>
      arrival.heard.kind === 'gone'
        ? [0, 100, 200].map((later) => ({
            ...arrival,
            now: arrival.now + later,
            heard: { ...arrival.heard, at: arrival.now + later } as EventArrival['heard'],
          }))
        : [arrival],
    );
    expect(liveFactsOfKind(playLiveRun(again), 'node-out-of-reach')).toHaveLength(1);
  });
});

/** S1 is killed, and restarted with nothing. */
function restarted(): SimulatedProcesses {
  return new SimulatedProcesses({ seed: 1, preset: 'memory-only' })
    .advanceUntil((world) => findLeader(world) !== null)
    .advanceBy(50)
    .apply({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .advanceBy(200)
    .apply({ do: 'kill', node: 'S1' })
    .advanceBy(300)
    .apply({ do: 'restart', node: 'S1' })
    .advanceBy(400);
}

describe('A restarted process', () => {
  it('appears with its empty state, and catches up', () => {
    const run = playLiveRun(restarted().arrivals);
    const [again] = liveFactsOfKind(run, 'node-seen').filter(
      (fact) => 'how' in fact && fact.how !== 'first',
    );
    expect(again).toMatchObject({ node: 'S1', how: 'restarted', term: 0, entries: 0 });
    expect(serverAt(run, again?.at ?? 0, 'S1')?.node.log.length).toBe(0);
    expect(findServer(run.tip.world, 'S1')).toMatchObject({ status: 'up', machine: { x: '1' } });
    expect(
      [...run.tip.feed].filter(({ fact }) => factTrait(fact, 'story') === 'restart'),
    ).toHaveLength(1);
    expect(run.tip.safety.violations).toEqual([]);
  });

  it('has its new clock aligned again', () => {
    const processes = restarted();
    const shifted = processes.arrivals.map((arrival): EventArrival => {
      const { heard } = arrival;
      if (heard.kind !== 'step' || heard.step.boot !== 'S1-2') return arrival;
      const step = { ...heard.step, at: heard.step.at + 99_999 };
      return { ...arrival, heard: { kind: 'step', step } };
    });
    const [plain, other] = [playLiveRun(processes.arrivals), playLiveRun(shifted)];
    expect(feedOf(other)).toEqual(feedOf(plain));
  });
});

describe('A cluster whose processes all restart without their state', () => {
  const ALL = ['S1', 'S2', 'S3'] as const;
  const processes = new SimulatedProcesses({ seed: 1, preset: 'memory-only' })
    .advanceUntil((world) => findLeader(world) !== null)
    .apply({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .advanceBy(300);
  for (const node of ALL) processes.apply({ do: 'kill', node });
  processes.advanceBy(700);
  for (const node of ALL) processes.apply({ do: 'restart', node });
  // Another leader of term 1 writes something else at index 1.
  processes
    .apply({ do: 'time-out', node: 'S2' })
    .advanceUntil((world) => findLeader(world) !== null)
    .apply({ do: 'request', to: 'leader', command: 'SET x = 2' })
    .advanceBy(600);

  it('counts as a new cluster, so its terms and entries violate nothing', () => {
    const run = playLiveRun(processes.arrivals);
    expect(liveFactsOfKind(run, 'cluster-begun')).toHaveLength(1);
    expect(findLeader(run.tip.world)).toMatchObject({ id: 'S2', node: { currentTerm: 1 } });
    expect(run.tip.safety.violations).toEqual([]);
    expect([...run.tip.votes].map(({ term, leader }) => [term, leader])).toEqual([[1, 'S2']]);
    expect(findServer(run.tip.world, 'S3')?.machine).toEqual({ x: '2' });
  });
});

/** All steps of S1 between two are missed, followed by a snapshot. */
function withGap(from: number, to: number): readonly EventArrival[] {
  const { arrivals } = new SimulatedProcesses({ seed: 1 })
    .advanceUntil((world) => findLeader(world) !== null)
    .apply({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .advanceBy(400);
  return arrivals.flatMap((arrival): readonly EventArrival[] => {
    const { heard, world } = arrival;
    if (heard.kind !== 'step' || heard.step.node !== 'S1') return [arrival];
    const { step } = heard;
    if (step.seq < from || step.seq > to) return [arrival];
    return step.seq === to
      ? [{ ...arrival, heard: { kind: 'step', step: toSnapshotEvent(step, world) } }]
      : [];
  });
}

describe('An irregular event stream', () => {
  it('recovers from missed steps when the whole state is sent', () => {
    const run = playLiveRun(withGap(3, 6));
    const complete = playLiveRun(withGap(0, -1));
    expect(findServer(run.tip.world, 'S1')?.node.log).toHaveLength(1);
    expect([...(findServer(run.tip.world, 'S1')?.node.log ?? [])]).toEqual([
      ...(findServer(complete.tip.world, 'S1')?.node.log ?? []),
    ]);
    expect(run.tip.safety.violations).toEqual([]);
    expect(run.tip.world.events).toBeLessThan(complete.tip.world.events);
  });

  it('leaves a node unchanged when its steps continue an unknown log', () => {
    const { arrivals } = withLeader()
      .apply({ do: 'request', to: 'leader', command: 'SET x = 1' })
      .advanceBy(400);
    const damaged = arrivals.map((arrival): EventArrival => {
      const { heard } = arrival;
      if (heard.kind !== 'step' || heard.step.node !== 'S1' || heard.step.seq < 6) return arrival;
      const log = { length: 9, from: 8, entries: [{ term: 1, command: 'SET y = 1' }] };
      const step = { ...heard.step, state: { ...heard.step.state, log } };
      return { ...arrival, heard: { kind: 'step', step } };
    });
    const run = playLiveRun(damaged);
    expect(findServer(run.tip.world, 'S1')?.node.log.length).toBe(0);
    expect(findServer(run.tip.world, 'S3')?.node.commitIndex).toBe(1);
  });

  it('leaves a log unchanged after a missed step, until the whole state is sent', () => {
    // Entry 1 is replaced in a lost step; the next step only contains entry 2.
    const logs = new Map([
      [5, { length: 1, from: 1, entries: [{ term: 1, command: 'SET x = 1' }] }],
      [7, { length: 2, from: 2, entries: [{ term: 2, command: 'SET x = 3' }] }],
    ]);
    const damaged = withLeader()
      .advanceBy(400)
      .arrivals.flatMap((arrival): readonly EventArrival[] => {
        const { heard } = arrival;
        if (heard.kind !== 'step' || heard.step.node !== 'S1' || heard.step.seq < 5)
          return [arrival];
        const log = logs.get(heard.step.seq);
        if (log === undefined) return [];
        const step = { ...heard.step, state: { ...heard.step.state, log } };
        return [{ ...arrival, heard: { kind: 'step', step } }];
      });
    expect(findServer(playLiveRun(damaged).tip.world, 'S1')?.node.log.length).toBe(1);
  });

  it('applies a repeated step only once', () => {
    const { arrivals } = withLeader();
    const twice = arrivals.flatMap((arrival) => [arrival, arrival]);
    expect(playLiveRun(twice).tip.world.events).toBe(playLiveRun(arrivals).tip.world.events);
  });
});

describe('The earlier events of a process', () => {
  it('become the initial state when they precede the start of the run', () => {
    const processes = withLeader()
      .apply({ do: 'request', to: 'leader', command: 'SET x = 1' })
      .advanceBy(300);
    // S2 only knows its last steps, and everything arrives at once.
    const last = processes.arrivals.filter((arrival) => nodeOf(arrival) === 'S2').length - 5;
    let steps = 0;
    const attached = processes.arrivals.flatMap((arrival) => {
      const isS2 = nodeOf(arrival) === 'S2';
      if (isS2) steps++;
      return isS2 && steps < last ? [] : [{ ...arrival, now: 2000 }];
    });
    const run = playLiveRun(attached);
    const first = liveMoments(run).find(({ world }) =>
      world.servers.every(({ status }) => status === 'up'),
    );
    expect(first?.world.time).toBe(0);
    expect(findLeader(first?.world as World)?.id).toBe('S3');
    expect(liveFactsOfKind(run, 'election-started')).toEqual([]);
    expect([...run.tip.timeline.termPeriods].at(-1)).toMatchObject({ term: 1, leader: 'S3' });
    expect(run.tip.world.events).toBeGreaterThan(10);
  });

  it('are not shown as new when they arrive after a reconnection', () => {
    const processes = withLeader()
      .apply({ do: 'request', to: 'leader', command: 'SET x = 1' })
      .advanceBy(900);
    const run = new LiveRun(['S1', 'S2', 'S3'], DEFAULT_SETTINGS);
    const lostAt = 400;
    const backAt = 900;
    let now = 0;
    const hear = ({ heard, now: when }: EventArrival) => {
      for (; now + 10 <= when; now += 10) run.processEvents(now);
      run.enqueue(heard, when);
    };
    const held: EventArrival[] = [];
    for (const arrival of processes.arrivals) {
      if (nodeOf(arrival) !== 'S1' || arrival.now < lostAt) hear(arrival);
      else if (arrival.now < backAt) held.push(arrival);
      else {
        if (held.length > 0) {
          const { heard } = held[0] as EventArrival;
          if (heard.kind === 'step')
            run.recordConnection('S1', { boot: heard.step.boot, now: arrival.now }, arrival.now);
          for (const late of held.splice(0)) hear({ ...late, now: arrival.now });
        }
        hear(arrival);
      }
      if (arrival.now >= lostAt && held.length === 1 && nodeOf(arrival) === 'S1') {
        run.enqueue({ kind: 'gone', node: 'S1', at: lostAt }, lostAt);
      }
    }
    for (const end = now + 4 * MIN_DISPLAY_DELAY_MS; now < end; now += 10) run.processEvents(now);
    const away = liveFactsOfKind(run, 'node-out-of-reach')[0]?.at ?? NaN;
    const back =
      liveFactsOfKind(run, 'node-seen').find((fact) => 'how' in fact && fact.how === 'again')?.at ??
      NaN;
    expect(back - away).toBeGreaterThan(250);
    const between = liveMoments(run).filter(({ world }) => world.time > away && world.time < back);
    expect(between.every(({ world }) => findServer(world, 'S1')?.status === 'unreachable')).toBe(
      true,
    );
    expect(findServer(run.tip.world, 'S1')?.node.log.length).toBe(1);
  });
});

/** The delay in ms of each request sent after the first 15 s. */
function displayDelays(busyUntil: number): readonly number[] {
  const processes = withLeader();
  for (let i = 0; i < 25; i++)
    processes.apply({ do: 'request', to: 'leader', command: `SET x = ${i}` }).advanceBy(997);
  const run = new LiveRun(['S1', 'S2', 'S3'], DEFAULT_SETTINGS);
  const asked = new Map<string, number>();
  const found: number[] = [];
  let next = 0;
  let seen = 0;
  for (let now = busyUntil; now < 25_000; now += 10) {
    for (; (processes.arrivals[next]?.now ?? Infinity) <= now; next++) {
      const { heard } = processes.arrivals[next] as EventArrival;
      if (heard.kind === 'step' && heard.step.input.kind === 'command')
        asked.set(heard.step.input.command, heard.step.at);
      run.enqueue(heard, now);
    }
    run.processEvents(now);
    for (; seen < run.tip.world.events; seen++) {
      for (const fact of run.at(0, seen + 1).world.event.facts)
        if (fact.kind === 'client-asked') found.push(now - (asked.get(fact.command) ?? NaN));
    }
  }
  return found.slice(-10);
}

describe('The live edge', () => {
  it('stays a fixed delay behind the present, and never behind the latest moment', () => {
    const run = new LiveRun(['S1', 'S2', 'S3'], DEFAULT_SETTINGS);
    const { arrivals } = withLeader();
    let now = 0;
    let edge = 0;
    for (const { heard, now: when } of arrivals) {
      for (; now + 10 <= when; now += 10) {
        run.processEvents(now);
        expect(run.liveEdge).toBeGreaterThanOrEqual(edge);
        expect(run.liveEdge).toBeGreaterThanOrEqual(run.tip.world.time);
        edge = run.liveEdge;
      }
      run.enqueue(heard, when);
    }
    for (const end = now + 600; now < end; now += 10) run.processEvents(now);
    expect(now - 10 - run.liveEdge).toBeGreaterThanOrEqual(MIN_DISPLAY_DELAY_MS - 12);
    expect(now - 10 - run.liveEdge).toBeLessThan(MIN_DISPLAY_DELAY_MS + 20);
  });

  it.each([0, 100, 240, 700, 3000])(
    'stays a quarter of a second behind when the page was busy for its first %i ms',
    { tags: 'slow' },
    (busyUntil) => {
      const found = displayDelays(busyUntil);
      expect(found).toHaveLength(10);
      expect(Math.min(...found)).toBeGreaterThanOrEqual(MIN_DISPLAY_DELAY_MS);
      expect(Math.max(...found)).toBeLessThan(MIN_DISPLAY_DELAY_MS + 30);
    },
  );

  it('keeps the states correct when one process’s events take 700 ms', () => {
    const slow = new SimulatedProcesses(
      { seed: 1 },
      { delayOf: (node) => (node === 'S2' ? 700 : 2) },
    ).advanceBy(3000);
    const run = new LiveRun(['S1', 'S2', 'S3'], DEFAULT_SETTINGS);
    let now = 0;
    for (const { heard, now: when } of slow.arrivals.toSorted((a, b) => a.now - b.now)) {
      for (; now + 10 <= when; now += 10) run.processEvents(now);
      // The clocks are known from the start, so that S2's delay is visible.
      if (now < 20 && heard.kind === 'step')
        run.recordConnection(heard.step.node, { boot: heard.step.boot, now: when }, when);
      run.enqueue(heard, when);
    }
    run.recordConnection('S2', { boot: 'S2-1', now: 0 }, 0);
    for (const end = now + 2000; now < end; now += 10) run.processEvents(now);
    expect(run.tip.safety.violations).toEqual([]);
    expect(findServer(run.tip.world, 'S2')?.node.currentTerm).toBe(
      findServer(slow.world, 'S2')?.node.currentTerm,
    );
  });
});
