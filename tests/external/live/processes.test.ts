import { describe, expect, it } from 'vitest';
import { DELAY } from '../../../src/external/live/delay.js';
import { LiveRun } from '../../../src/external/live/live-run.js';
import { defaultSettings } from '../../../src/core/simulation/settings.js';
import { leaderOf, serverOf, type World } from '../../../src/core/simulation/world.js';
import { snapshot } from '../../support/late-page.js';
import { marksOf } from '../../support/moments.js';
import { Processes, type Arrival } from '../../support/processes.js';
import { momentsOf, seen, watched } from '../../support/watching.js';

function led(): Processes {
  return new Processes({ seed: 1 }).until((world) => leaderOf(world) !== null).pass(200);
}

const nodeOf = ({ heard }: Arrival) => (heard.kind === 'step' ? heard.step.node : heard.node);

function told(run: LiveRun): readonly string[] {
  return [...run.tip.feed].map((one) => `${Math.round(one.at)} ${one.fact.kind}`);
}

/** A process as shown at a time in ms. */
function at(run: LiveRun, time: number, id: string) {
  return serverOf(run.atTime(0, time).world, id);
}

describe('A process that has never been reached', () => {
  it('is shown as unreachable, without role, term or timer', () => {
    const run = watched(led().arrivals.filter((arrival) => nodeOf(arrival) !== 'S2'));
    for (const { world } of momentsOf(run)) {
      const server = serverOf(world, 'S2');
      expect(server?.status).toBe('unreachable');
      expect(server?.node).toMatchObject({ currentTerm: 0, electionTimer: null, leadership: null });
    }
  });

  it('appears with its current state when it is reached', () => {
    const processes = led();
    const late = processes.arrivals.filter(
      (arrival) => nodeOf(arrival) !== 'S2' || arrival.now > 250,
    );
    const run = watched(late);
    const [first] = seen(run, 'node-seen').filter((fact) => 'node' in fact && fact.node === 'S2');
    expect(first).toMatchObject({ how: 'first', term: 1, leads: false });
    expect(serverOf(run.tip.world, 'S2')?.status).toBe('up');
  });
});

describe('A process that becomes unreachable', () => {
  const processes = led()
    .do({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .pass(150)
    .do({ do: 'kill', node: 'S3' })
    .pass(500);

  it('keeps its last known state, without role and timers', () => {
    const run = watched(processes.arrivals);
    const server = serverOf(run.tip.world, 'S3');
    expect(server).toMatchObject({ status: 'unreachable', machine: { x: '1' } });
    expect(server?.node).toMatchObject({ currentTerm: 1, leadership: null, electionTimer: null });
    expect(server?.node.log.length).toBe(1);
    expect(seen(run, 'node-out-of-reach')).toHaveLength(1);
  });

  it('no longer counts as the leader, and its leadership ends on the timeline', () => {
    const run = watched(processes.arrivals);
    const gone = seen(run, 'node-out-of-reach')[0]?.at ?? 0;
    expect(leaderOf(run.atTime(0, gone).world)).toBeNull();
    expect([...run.tip.timeline.reigns].find(({ from }) => from === gone)).toMatchObject({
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
            heard: { ...arrival.heard, at: arrival.now + later } as Arrival['heard'],
          }))
        : [arrival],
    );
    expect(seen(watched(again), 'node-out-of-reach')).toHaveLength(1);
  });
});

/** S1 is killed, and restarted with nothing. */
function restarted(): Processes {
  return new Processes({ seed: 1, preset: 'memory-only' })
    .until((world) => leaderOf(world) !== null)
    .pass(50)
    .do({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .pass(200)
    .do({ do: 'kill', node: 'S1' })
    .pass(300)
    .do({ do: 'restart', node: 'S1' })
    .pass(400);
}

describe('A restarted process', () => {
  it('appears with its empty state, and catches up', () => {
    const run = watched(restarted().arrivals);
    const [again] = seen(run, 'node-seen').filter((fact) => 'how' in fact && fact.how !== 'first');
    expect(again).toMatchObject({ node: 'S1', how: 'restarted', term: 0, entries: 0 });
    expect(at(run, again?.at ?? 0, 'S1')?.node.log.length).toBe(0);
    expect(serverOf(run.tip.world, 'S1')).toMatchObject({ status: 'up', machine: { x: '1' } });
    expect(marksOf(run.tip.timeline, 'restart')).toHaveLength(1);
    expect(run.tip.safety.violations).toEqual([]);
  });

  it('has its new clock aligned again', () => {
    const processes = restarted();
    const shifted = processes.arrivals.map((arrival): Arrival => {
      const { heard } = arrival;
      if (heard.kind !== 'step' || heard.step.boot !== 'S1-2') return arrival;
      const step = { ...heard.step, at: heard.step.at + 99_999 };
      return { ...arrival, heard: { kind: 'step', step } };
    });
    const [plain, other] = [watched(processes.arrivals), watched(shifted)];
    expect(told(other)).toEqual(told(plain));
  });
});

describe('A cluster whose processes all restart without their state', () => {
  const ALL = ['S1', 'S2', 'S3'] as const;
  const processes = new Processes({ seed: 1, preset: 'memory-only' })
    .until((world) => leaderOf(world) !== null)
    .do({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .pass(300);
  for (const node of ALL) processes.do({ do: 'kill', node });
  processes.pass(700);
  for (const node of ALL) processes.do({ do: 'restart', node });
  // Another leader of term 1 writes something else at index 1.
  processes
    .do({ do: 'time-out', node: 'S2' })
    .until((world) => leaderOf(world) !== null)
    .do({ do: 'request', to: 'leader', command: 'SET x = 2' })
    .pass(600);

  it('counts as a new cluster, so its terms and entries violate nothing', () => {
    const run = watched(processes.arrivals);
    expect(seen(run, 'cluster-begun')).toHaveLength(1);
    expect(leaderOf(run.tip.world)).toMatchObject({ id: 'S2', node: { currentTerm: 1 } });
    expect(run.tip.safety.violations).toEqual([]);
    expect([...run.tip.votes].map(({ term, leader }) => [term, leader])).toEqual([[1, 'S2']]);
    expect(serverOf(run.tip.world, 'S3')?.machine).toEqual({ x: '2' });
  });
});

/** All steps of S1 between two are missed, followed by a snapshot. */
function withGap(from: number, to: number): readonly Arrival[] {
  const { arrivals } = new Processes({ seed: 1 })
    .until((world) => leaderOf(world) !== null)
    .do({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .pass(400);
  return arrivals.flatMap((arrival): readonly Arrival[] => {
    const { heard, world } = arrival;
    if (heard.kind !== 'step' || heard.step.node !== 'S1') return [arrival];
    const { step } = heard;
    if (step.seq < from || step.seq > to) return [arrival];
    return step.seq === to
      ? [{ ...arrival, heard: { kind: 'step', step: snapshot(step, world) } }]
      : [];
  });
}

describe('An irregular event stream', () => {
  it('recovers from missed steps when the whole state is sent', () => {
    const run = watched(withGap(3, 6));
    const whole = watched(withGap(0, -1));
    expect(serverOf(run.tip.world, 'S1')?.node.log).toHaveLength(1);
    expect([...(serverOf(run.tip.world, 'S1')?.node.log ?? [])]).toEqual([
      ...(serverOf(whole.tip.world, 'S1')?.node.log ?? []),
    ]);
    expect(run.tip.safety.violations).toEqual([]);
    expect(run.tip.world.events).toBeLessThan(whole.tip.world.events);
  });

  it('leaves a node unchanged when its steps continue an unknown log', () => {
    const { arrivals } = led().do({ do: 'request', to: 'leader', command: 'SET x = 1' }).pass(400);
    const torn = arrivals.map((arrival): Arrival => {
      const { heard } = arrival;
      if (heard.kind !== 'step' || heard.step.node !== 'S1' || heard.step.seq < 6) return arrival;
      const log = { length: 9, from: 8, entries: [{ term: 1, command: 'SET y = 1' }] };
      const step = { ...heard.step, state: { ...heard.step.state, log } };
      return { ...arrival, heard: { kind: 'step', step } };
    });
    const run = watched(torn);
    expect(serverOf(run.tip.world, 'S1')?.node.log.length).toBe(0);
    expect(serverOf(run.tip.world, 'S3')?.node.commitIndex).toBe(1);
  });

  it('leaves a log unchanged after a missed step, until the whole state is sent', () => {
    // Entry 1 is replaced in a lost step; the next step only contains entry 2.
    const logs = new Map([
      [5, { length: 1, from: 1, entries: [{ term: 1, command: 'SET x = 1' }] }],
      [7, { length: 2, from: 2, entries: [{ term: 2, command: 'SET x = 3' }] }],
    ]);
    const torn = led()
      .pass(400)
      .arrivals.flatMap((arrival): readonly Arrival[] => {
        const { heard } = arrival;
        if (heard.kind !== 'step' || heard.step.node !== 'S1' || heard.step.seq < 5)
          return [arrival];
        const log = logs.get(heard.step.seq);
        if (log === undefined) return [];
        const step = { ...heard.step, state: { ...heard.step.state, log } };
        return [{ ...arrival, heard: { kind: 'step', step } }];
      });
    expect(serverOf(watched(torn).tip.world, 'S1')?.node.log.length).toBe(1);
  });

  it('applies a repeated step only once', () => {
    const { arrivals } = led();
    const twice = arrivals.flatMap((arrival) => [arrival, arrival]);
    expect(watched(twice).tip.world.events).toBe(watched(arrivals).tip.world.events);
  });
});

describe('The earlier events of a process', () => {
  it('become the initial state when they precede the start of the run', () => {
    const processes = led().do({ do: 'request', to: 'leader', command: 'SET x = 1' }).pass(300);
    // S2 only knows its last steps, and everything arrives at once.
    const last = processes.arrivals.filter((arrival) => nodeOf(arrival) === 'S2').length - 5;
    let steps = 0;
    const attached = processes.arrivals.flatMap((arrival) => {
      const isS2 = nodeOf(arrival) === 'S2';
      if (isS2) steps++;
      return isS2 && steps < last ? [] : [{ ...arrival, now: 2000 }];
    });
    const run = watched(attached);
    const first = momentsOf(run).find(({ world }) =>
      world.servers.every(({ status }) => status === 'up'),
    );
    expect(first?.world.time).toBe(0);
    expect(leaderOf(first?.world as World)?.id).toBe('S3');
    expect(seen(run, 'election-started')).toEqual([]);
    expect([...run.tip.timeline.reigns].at(-1)).toMatchObject({ term: 1, leader: 'S3' });
    expect(run.tip.world.events).toBeGreaterThan(10);
  });

  it('are not shown as new when they arrive after a reconnection', () => {
    const processes = led().do({ do: 'request', to: 'leader', command: 'SET x = 1' }).pass(900);
    const run = new LiveRun(['S1', 'S2', 'S3'], defaultSettings);
    const lostAt = 400;
    const backAt = 900;
    let now = 0;
    const hear = ({ heard, now: when }: Arrival) => {
      for (; now + 10 <= when; now += 10) run.grow(now);
      run.hear(heard, when);
    };
    const held: Arrival[] = [];
    for (const arrival of processes.arrivals) {
      if (nodeOf(arrival) !== 'S1' || arrival.now < lostAt) hear(arrival);
      else if (arrival.now < backAt) held.push(arrival);
      else {
        if (held.length > 0) {
          const { heard } = held[0] as Arrival;
          if (heard.kind === 'step')
            run.reach('S1', { boot: heard.step.boot, now: arrival.now }, arrival.now);
          for (const late of held.splice(0)) hear({ ...late, now: arrival.now });
        }
        hear(arrival);
      }
      if (arrival.now >= lostAt && held.length === 1 && nodeOf(arrival) === 'S1') {
        run.hear({ kind: 'gone', node: 'S1', at: lostAt }, lostAt);
      }
    }
    for (const end = now + 4 * DELAY; now < end; now += 10) run.grow(now);
    const away = seen(run, 'node-out-of-reach')[0]?.at ?? NaN;
    const back =
      seen(run, 'node-seen').find((fact) => 'how' in fact && fact.how === 'again')?.at ?? NaN;
    expect(back - away).toBeGreaterThan(250);
    const between = momentsOf(run).filter(({ world }) => world.time > away && world.time < back);
    expect(between.every(({ world }) => serverOf(world, 'S1')?.status === 'unreachable')).toBe(
      true,
    );
    expect(serverOf(run.tip.world, 'S1')?.node.log.length).toBe(1);
  });
});

/** The delay in ms of each request sent after the first 15 s. */
function lags(busyUntil: number): readonly number[] {
  const processes = led();
  for (let i = 0; i < 25; i++)
    processes.do({ do: 'request', to: 'leader', command: `SET x = ${i}` }).pass(997);
  const run = new LiveRun(['S1', 'S2', 'S3'], defaultSettings);
  const asked = new Map<string, number>();
  const found: number[] = [];
  let next = 0;
  let seen = 0;
  for (let now = busyUntil; now < 25_000; now += 10) {
    for (; (processes.arrivals[next]?.now ?? Infinity) <= now; next++) {
      const { heard } = processes.arrivals[next] as Arrival;
      if (heard.kind === 'step' && heard.step.input.kind === 'command')
        asked.set(heard.step.input.command, heard.step.at);
      run.hear(heard, now);
    }
    run.grow(now);
    for (; seen < run.tip.world.events; seen++) {
      for (const fact of run.at(0, seen + 1).world.event.facts)
        if (fact.kind === 'client-asked') found.push(now - (asked.get(fact.command) ?? NaN));
    }
  }
  return found.slice(-10);
}

describe('The live edge', () => {
  it('stays a fixed delay behind the present, and never behind the latest moment', () => {
    const run = new LiveRun(['S1', 'S2', 'S3'], defaultSettings);
    const { arrivals } = led();
    let now = 0;
    let edge = 0;
    for (const { heard, now: when } of arrivals) {
      for (; now + 10 <= when; now += 10) {
        run.grow(now);
        expect(run.edge).toBeGreaterThanOrEqual(edge);
        expect(run.edge).toBeGreaterThanOrEqual(run.tip.world.time);
        edge = run.edge;
      }
      run.hear(heard, when);
    }
    for (const end = now + 600; now < end; now += 10) run.grow(now);
    expect(now - 10 - run.edge).toBeGreaterThanOrEqual(DELAY - 12);
    expect(now - 10 - run.edge).toBeLessThan(DELAY + 20);
  });

  it.each([0, 100, 240, 700, 3000])(
    'stays a quarter of a second behind when the page was busy for its first %i ms',
    (busyUntil) => {
      const found = lags(busyUntil);
      expect(found).toHaveLength(10);
      expect(Math.min(...found)).toBeGreaterThanOrEqual(DELAY);
      expect(Math.max(...found)).toBeLessThan(DELAY + 30);
    },
  );

  it('keeps the states correct when one process’s events take 700 ms', () => {
    const slow = new Processes({ seed: 1 }, { takes: (node) => (node === 'S2' ? 700 : 2) }).pass(
      3000,
    );
    const run = new LiveRun(['S1', 'S2', 'S3'], defaultSettings);
    let now = 0;
    for (const { heard, now: when } of slow.arrivals.toSorted((a, b) => a.now - b.now)) {
      for (; now + 10 <= when; now += 10) run.grow(now);
      // The clocks are known from the start, so that S2's delay is visible.
      if (now < 20 && heard.kind === 'step')
        run.reach(heard.step.node, { boot: heard.step.boot, now: when }, when);
      run.hear(heard, when);
    }
    run.reach('S2', { boot: 'S2-1', now: 0 }, 0);
    for (const end = now + 2000; now < end; now += 10) run.grow(now);
    expect(run.tip.safety.violations).toEqual([]);
    expect(serverOf(run.tip.world, 'S2')?.node.currentTerm).toBe(
      serverOf(slow.world, 'S2')?.node.currentTerm,
    );
  });
});
