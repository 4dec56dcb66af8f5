import { pairs, range } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { layOutTermSegments } from '../../../../src/app/diagrams/timeline/term-segments.js';
import { playheadPosition } from '../../../../src/app/diagrams/timeline/time-window.js';
import { createTimeScale } from '../../../../src/app/diagrams/timeline/timeline-layout.js';
import type { Raftarium } from '../../../../src/app/store/store.js';
import { axisOf } from '../../../../src/core/history/run-axis.js';
import { arbitraryMixedScript, playMixedScript } from '../../../support/mixed-runs.js';
import { sampleSize } from '../../../support/sample-size.js';

function eventsOf(page: Raftarium) {
  const branch = page.branch();
  return range(branch.tip.world.events + 1).map((events) => {
    const { time, event } = page.run().at(branch.id, events).world;
    const command = event.kind === 'command' ? event.command.do : null;
    return { events, time, command, position: axisOf(branch).positionOf(time, events) };
  });
}

/** Returns the user's commands in each millisecond in which the user delivered a message. */
function chosenByHand(page: Raftarium) {
  const commands = eventsOf(page).filter(({ command }) => command !== null);
  return commands.filter(({ time }) =>
    commands.some((other) => other.time === time && other.command === 'deliver'),
  );
}

const forMixedRuns = (check: (page: Raftarium) => void) =>
  fc.assert(
    fc.property(arbitraryMixedScript, (script) => check(playMixedScript(script))),
    { numRuns: sampleSize(10, 50) },
  );

describe('The axis of a mixed run', { tags: 'slow' }, () => {
  it('keeps the order of events, and gives each its real time back', async () => {
    await forMixedRuns((page) => {
      for (const [before, after] of pairs(eventsOf(page))) {
        expect(after.position - before.position).toBeGreaterThanOrEqual(after.time - before.time);
        expect(axisOf(page.branch()).pointAt(after.position).at).toBe(after.time);
      }
    });
  });

  it('is the same whether it grew with the run or was computed at once', async () => {
    await forMixedRuns((page) => {
      expect(axisOf(page.branch())).toEqual(axisOf({ actions: [...page.branch().actions] }));
    });
  });

  it('leads to each event that was chosen by hand, also from a click slightly before it', async () => {
    await forMixedRuns((page) => {
      for (const { position, events, time } of chosenByHand(page)) {
        for (const miss of [0, 3]) {
          page.seekPosition(position - miss);
          expect([page.playhead().moment.world.events, page.playhead().time]).toEqual([
            events,
            time,
          ]);
        }
      }
    });
  });

  it('is played forwards, with frames on the way to each event that was chosen by hand', async () => {
    await forMixedRuns((page) => {
      const chosen = chosenByHand(page).map(({ events }) => events);
      const approached = new Set<number>();
      page.seekStart();
      page.setSpeed(0.25);
      page.play();
      for (let now = 0; page.playhead().moment.world.events < (chosen.at(-1) ?? 0); now += 16) {
        const before = playheadPosition(page);
        page.tick(16, now);
        expect(playheadPosition(page)).toBeGreaterThanOrEqual(before);
        const { moment, slotProgress } = page.playhead();
        if (slotProgress !== undefined) approached.add(moment.world.events + 1);
      }
      expect(chosen.filter((event) => !approached.has(event))).toEqual([]);
    });
  });
});

const startElection = () => playMixedScript({ seed: 1, nodes: 3, moves: [] });

it('Positions are times if a paused run gets only a timeout, requests and faults', () => {
  const page = startElection();
  page.sendClientRequest('SET x = 1');
  page.dispatch({ do: 'kill', node: 'S3' });
  page.seekBy(200);
  expect(eventsOf(page).filter(({ time, position }) => time !== position)).toEqual([]);
});

it('The band of terms shows an election that was made by hand', () => {
  const page = playMixedScript({ seed: 1, nodes: 3, moves: range(4).map(() => ['deliver', 0]) });
  const branch = page.branch();
  const edges = [0, 300] as const;
  const scale = createTimeScale(edges, edges);
  expect(layOutTermSegments(branch.tip.timeline, scale, edges, axisOf(branch))).toMatchObject([
    { kind: 'leaderless' },
    { kind: 'election', term: 1 },
    { kind: 'led', term: 1, leader: 'S1' },
  ]);
});

it('A delivery takes effect at once, while its message is drawn on its way', () => {
  const page = startElection();
  page.animateStepsWhile(() => true);
  for (const [i, { id }] of page.playhead().moment.world.exchanges.entries()) {
    page.dispatch({ do: 'deliver', exchange: id });
    page.advanceStepAnimation(234);
    expect(page.playhead().moment.world.events).toBe(i + 2);
    expect(page.store.getState().moment.world.events).toBe(i + 1);
    expect(page.visiblePlayhead().slotProgress).toBeCloseTo(0.5);
  }
  page.advanceStepAnimation(Infinity);
  expect(page.store.getState().moment).toBe(page.playhead().moment);
});
