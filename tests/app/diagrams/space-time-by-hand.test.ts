import { beforeAll, describe, expect, it } from 'vitest';
import { placeSpaceTimeElements } from '../../../src/app/diagrams/space-time/element-placement.js';
import { layOutSpaceTime } from '../../../src/app/diagrams/space-time/space-time-layout.js';
import { windowAroundPlayhead } from '../../../src/app/diagrams/space-time/visible-window.js';
import { distanceToBox } from '../../../src/app/diagrams/stage/geometry.js';
import { playheadPosition } from '../../../src/app/diagrams/timeline/time-window.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { enSpaceTime } from '../../../src/i18n/en/space-time.js';
import { en } from '../../../src/i18n/en/words.js';
import { collectSpaceTimeData } from '../../../src/teaching/explain/space-time-data.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { spaceTimeViewOf } from '../../../src/app/diagrams/space-time/space-time-view.js';

const layout = layOutSpaceTime(['S1', 'S2', 'S3'], { width: 500, height: 400 }, 14);
const messagesOf = (page: Raftarium) =>
  page.playhead().moment.world.exchanges.filter(({ from }) => from !== 'client');
const dataOf = (page: Raftarium, from = 0) =>
  collectSpaceTimeData(page.run(), page.branch(), from, 10_000);

function settle(page: Raftarium): void {
  for (let round = 0; round < 6; round++)
    for (const { id, lost } of messagesOf(page))
      if (lost === null) page.dispatch({ do: 'deliver', exchange: id });
}

describe('Space-time after a write by hand, of which one copy was dropped,', () => {
  const page = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
  let sentAt = 0;
  beforeAll(() => {
    page.dispatch({ do: 'time-out', node: 'S1' });
    settle(page);
    page.dispatch({ do: 'request', to: 'S1', command: 'SET y = 2' });
    sentAt = playheadPosition(page);
    const [toS2, toS3] = messagesOf(page);
    page.dispatch({ do: 'deliver', exchange: toS2!.id });
    page.dispatch({ do: 'drop', exchange: toS3!.id });
    settle(page);
  });

  it('writes "lost" at the cross', () => {
    const x = (position: number) => 100 + 3.5 * (position - sentAt);
    const { flights } = placeSpaceTimeElements(dataOf(page, sentAt), layout, x, {
      ...en,
      spaceTime: enSpaceTime,
    });
    const { label, line } = flights.find(({ flight }) => flight.lost)!;
    expect(label?.text).toBe('lost');
    expect(distanceToBox(label!, line.to)).toBeLessThan(layout.em);
  });

  it('keeps the request in view through later heartbeats', () => {
    for (let beats = 0; beats < 3; beats++) {
      page.dispatch({ do: 'beat', node: 'S1' });
      settle(page);
    }
    const position = playheadPosition(page);
    expect(windowAroundPlayhead(position, layout)[0]).toBeGreaterThan(sentAt);
    expect(spaceTimeViewOf(page.store.getState(), layout, position).shown[0]).toBeLessThan(sentAt);
  });
});

it('Space-time marks the entries that a server deletes', () => {
  const page = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
  function lead(node: string, ...commands: readonly string[]): void {
    page.dispatch({ do: 'time-out', node });
    page.seekBy(80);
    if (node === 'S1') page.dispatch({ do: 'partition', groups: [['S1']] });
    for (const command of commands) page.dispatch({ do: 'request', to: node, command });
  }
  lead('S1', 'SET x = 1', 'SET x = 2');
  lead('S2', 'SET x = 3');
  page.dispatch({ do: 'heal-all' });
  page.seekBy(500);
  expect(dataOf(page).events.filter(({ kind }) => kind === 'delete')).toMatchObject([
    { node: 'S1', from: 1, to: 2 },
  ]);
});
