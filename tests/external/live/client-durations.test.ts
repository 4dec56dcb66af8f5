import { describe, expect, it } from 'vitest';
import { RequestIndex } from '../../../src/app/diagrams/timeline/request-index.js';
import type { Moment } from '../../../src/core/history/moment.js';
import { visibleClientRequests } from '../../../src/core/history/tracked-client-requests.js';
import { listClientRows } from '../../../src/teaching/story/client-rows.js';
import { arrivalsWhenAttachedLate } from '../../support/late-attach.js';
import { liveMoments, playLiveRun } from '../../support/live-runs.js';
import { crash, isolate, timeOut, write } from '../../support/short-runs.js';
import { SimulatedProcesses } from '../../support/simulated-processes.js';

/** S1 gets a write at 40 ms, and answers it at 60 ms unless it crashes at once. */
function simulateWrite(crashes: boolean): SimulatedProcesses {
  const settings = { latency: [10, 10] } as const;
  const processes = new SimulatedProcesses({ seed: 1, preset: 'figure-2', settings });
  processes.apply(timeOut('S1'));
  processes.advanceBy(100);
  if (crashes) processes.apply(isolate('S1'));
  processes.apply(write(1));
  if (crashes) processes.apply(crash('S1'));
  processes.advanceBy(crashes ? 11_000 : 300);
  return processes;
}

const endsIn = (moments: readonly Moment[]) =>
  moments.flatMap((moment) =>
    visibleClientRequests(moment, 20_000).flatMap(({ end }) => end ?? []),
  );

describe('A client of real servers', () => {
  it('shows the time between the two observed ends of its request', () => {
    const moments = liveMoments(playLiveRun(simulateWrite(false).arrivals));
    expect(endsIn(moments).at(-1)).toMatchObject({ answer: 'done', ms: 20 });
  });

  it('shows no duration if the page has missed the request', () => {
    const arrivals = arrivalsWhenAttachedLate(simulateWrite(false).arrivals, 50);
    expect(endsIn(liveMoments(playLiveRun(arrivals)))).toEqual([]);
  });

  it('is neither done nor timed if the page has seen no answer', () => {
    const moments = liveMoments(playLiveRun(simulateWrite(true).arrivals));
    expect(endsIn(moments).at(-1)).toMatchObject({ answer: { error: 'outcome-unknown' } });
    expect(endsIn(moments).filter(({ answer, ms }) => answer === 'done' || ms)).toEqual([]);
    expect(new RequestIndex().at(moments.at(-1)!).unanswered).toHaveLength(1);
    expect(listClientRows(moments.at(-1)!)).toEqual([]);
  });
});
