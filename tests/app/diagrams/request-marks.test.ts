import { range } from 'd3';
import { createElement } from 'react';
import { describe, expect, it } from 'vitest';
import { RequestIndex } from '../../../src/app/diagrams/timeline/request-index.js';
import { placeRequests } from '../../../src/app/diagrams/timeline/request-placement.js';
import {
  createTimeScale,
  layOutTimeline,
} from '../../../src/app/diagrams/timeline/timeline-layout.js';
import type { Moment } from '../../../src/core/history/moment.js';
import type { RequestStatus } from '../../../src/core/history/record/client-calls.js';
import { CLOCK_AXIS } from '../../../src/core/history/run-axis.js';
import { TimelineRequests } from '../../../src/app/diagrams/timeline/request-marks.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { renderInPage } from '../../support/render-in-page.js';
import { crash, isolate, playWithLeader, timeOut, write } from '../../support/short-runs.js';

const timesOf = (moment: Moment, index = new RequestIndex()) =>
  Object.fromEntries(
    Object.entries(index.at(moment)).map(([status, list]) => [status, list.map(({ at }) => at)]),
  );

describe('The timeline’s requests', () => {
  const moves = [write(1), 30, write(2), 5, crash('S1'), write(3), 10, timeOut('S2'), 20, write(4)];

  it('are listed by their status, at the time of their sending', () => {
    expect(timesOf(playWithLeader(moves))).toEqual({
      answered: [50],
      unanswered: [80],
      refused: [85],
      open: [115],
    });
  });

  it('are sorted by their sending if a later one ends first', () => {
    const moment = playWithLeader([write(1, 'S2'), 5, write(2, 'S1'), 50]);
    const index = new RequestIndex();
    index.at(playWithLeader([write(1, 'S2'), 5, write(2, 'S1'), 25]));
    expect(timesOf(moment, index)['answered']).toEqual([50, 55]);
  });

  it('follow a change of branch', () => {
    const index = new RequestIndex();
    index.at(playWithLeader(moves));
    expect(timesOf(playWithLeader([isolate('S1'), write(1), 1000]), index)).toEqual({
      answered: [],
      unanswered: [50],
      refused: [],
      open: [],
    });
  });

  it('include those to an earlier cluster', () => {
    const moment = playWithLeader([
      write(1),
      30,
      write(2),
      { do: 'cluster', nodes: 3, preset: 'figure-2' },
    ]);
    expect(timesOf(moment)).toMatchObject({ answered: [50], unanswered: [80], open: [] });
  });
});

/** Places requests on a timeline of 1,000 px. */
function place(times: Partial<Record<RequestStatus, readonly number[]>>, lengthMs = 1000) {
  const at = (status: RequestStatus) => (times[status] ?? []).map((ms) => ({ at: ms, event: 0 }));
  const requests = {
    answered: at('answered'),
    refused: at('refused'),
    unanswered: at('unanswered'),
    open: at('open'),
  };
  return placeRequests(requests, createTimeScale([0, lengthMs], [0, 1000]), CLOCK_AXIS, 10);
}

describe('The marks for requests', () => {
  it('are single for answers that are apart, and a band for close ones', () => {
    expect(place({ answered: [125, 250, 253, 256] }).bands).toEqual([
      [125, 125],
      [250, 256],
    ]);
  });

  it('leave a gap for one refusal among thousands of answers', () => {
    const { bands, signs } = place(
      { answered: range(0, 600_000, 20), refused: [300_000] },
      600_000,
    );
    expect(signs.refused).toEqual([500]);
    expect(bands).toHaveLength(2);
    expect([bands[0]![1] < 495, bands[1]![0] > 505]).toEqual([true, true]);
  });

  it('never overlap, and prefer a missing answer to a refusal', () => {
    expect(place({ unanswered: [125], refused: [128, 250, 253] }).signs).toEqual({
      unanswered: [125],
      refused: [250],
      open: [],
    });
  });
});

it('The timeline tells screen readers how many requests have each status', () => {
  const page = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
  page.dispatch(timeOut('S1'));
  page.seekBy(80);
  page.dispatchAll([write(1), write(2)]);
  page.seekBy(120);
  page.dispatchAll([write(3), crash('S1'), write(4)]);
  const layout = layOutTimeline({ width: 800, height: 70 }, 16);
  const scale = createTimeScale([0, 1000], layout.edges);
  const marks = createElement(TimelineRequests, { scale, layout, descriptionId: 'requests' });
  expect(renderInPage(page, marks)).toContain(
    '<desc id="requests">Requests: 2 answered, 1 refused, 1 without an answer</desc>',
  );
});
