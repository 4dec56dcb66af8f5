import type { Moment } from '../../src/core/history/moment.js';
import { MIN_DISPLAY_DELAY_MS } from '../../src/external/live/display-delay-estimator.js';
import { LiveRun } from '../../src/external/live/live-run.js';
import type { NodeId } from '../../src/core/raft/node.js';
import { DEFAULT_SETTINGS } from '../../src/core/simulation/settings.js';
import type { EventArrival } from './simulated-processes.js';

const ALL: readonly NodeId[] = ['S1', 'S2', 'S3'];

/** Lets a page receive all events and grow its run every 16 ms, until everything has been shown. */
export function playLiveRun(arrivals: readonly EventArrival[], maxKept?: number): LiveRun {
  const run = new LiveRun(ALL, DEFAULT_SETTINGS, maxKept);
  const sorted = arrivals.toSorted((a, b) => a.now - b.now);
  let now = sorted[0]?.now ?? 0;
  for (const { heard, now: at } of sorted) {
    for (; now + 16 <= at; now += 16) run.processEvents(now);
    run.enqueue(heard, at);
  }
  for (const end = now + 10 * MIN_DISPLAY_DELAY_MS; now < end; now += 16) run.processEvents(now);
  return run;
}

export function liveMoments(run: LiveRun): readonly Moment[] {
  const moments = [run.at(0, 0)];
  for (;;) {
    const last = moments.at(-1) as Moment;
    const next = run.next(0, last);
    if (next === last) return moments;
    moments.push(next);
  }
}

/** Oldest first. */
export function liveFactsOfKind(run: LiveRun, kind: string) {
  return liveMoments(run)
    .flatMap(({ world }) => world.event.facts.map((fact) => ({ ...fact, at: world.time })))
    .filter((fact) => fact.kind === kind);
}
