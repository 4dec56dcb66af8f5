import { beforeAll, describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { placeHighlight } from '../../../../src/app/diagrams/log/annotation-geometry.js';
import { layOutPanelColumns } from '../../../../src/app/diagrams/log/panel-columns.js';
import { layOutRows } from '../../../../src/app/diagrams/log/row-layout.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { en } from '../../../../src/i18n/en/words.js';
import { loadLanguage } from '../../../../src/i18n/languages.js';
import { findNextIndexInSnapshot } from '../../../../src/teaching/explain/snapshot-repair.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { renderReplication, textOfClass } from '../../../support/rendered-replication.js';
import { crash, restart, timeOut, write, type Move } from '../../../support/short-runs.js';
import { factPattern } from '../../../support/words.js';

beforeAll(() => loadLanguage('en'));

const worldOf = (page: Raftarium) => page.playhead().moment.world;

const hasFact = (page: Raftarium, kind: string): boolean =>
  worldOf(page).event.facts.some((fact) => fact.kind === kind);

/** S3 misses three writes, and restarts after the moves. The page is at the step in which S3 first rejects a request. */
function pageAtRejection(moves: readonly Move[]): Raftarium {
  const settings = { latency: [10, 10], electionTimeout: [5000, 9000] } as const;
  const page = createRaftarium(
    { seed: 1, capabilities: ['snapshots'], settings },
    { ...returningVisitorPreferences, stepSize: 'message' },
  );
  const writes = [1, 2, 3].flatMap((value) => [write(value), 100]);
  for (const move of [timeOut('S1'), 50, crash('S3'), ...writes, 200, ...moves, restart('S3')])
    if (typeof move === 'number') page.seekBy(move);
    else page.dispatch(move);
  for (let i = 0; i < 20 && !hasFact(page, 'append-refused'); i++) page.stepOver(1);
  expect(hasFact(page, 'append-refused')).toBe(true);
  return page;
}

const whyOf = (page: Raftarium) => currentHeadline(page.store.getState(), en).why;

/** Returns the nextIndex that the strip explains for the rejected request. */
function explainedNextIndex(page: Raftarium): number | null {
  const world = worldOf(page);
  const exchange = world.exchanges.findLast(
    ({ to, path }) => to === 'S3' && path === '/append_entries',
  );
  return findNextIndexInSnapshot(exchange!, world);
}

const ELECT_S2: readonly Move[] = [timeOut('S2'), 60];

describe.each([
  ['lies in the snapshot', [{ do: 'compact', node: 'S1' }], 1],
  ['is just after the snapshot', [{ do: 'compact', node: 'S2' }, ...ELECT_S2], null],
] as const)('A rejection while nextIndex %s', (_, moves, nextIndex) => {
  it('is said to need the snapshot, which the leader then sends', () => {
    const page = pageAtRejection(moves);
    expect(whyOf(page)).toMatch(factPattern('needs-snapshot'));
    expect(whyOf(page)).not.toMatch(factPattern('lacks-previous'));
    for (let i = 0; i < 3 && !hasFact(page, 'snapshot-sent'); i++) page.stepOver(1);
    expect(currentHeadline(page.store.getState(), en).title).toMatch(factPattern('sends-snapshot'));
    expect(whyOf(page)).not.toMatch(/tries|retries/);
  });

  it('has a note on nextIndex only if prevLogIndex is not just before it', () => {
    const page = pageAtRejection(moves);
    expect(explainedNextIndex(page)).toBe(nextIndex);
    expect(textOfClass(renderReplication(page), 'strip-note')).toBe(
      nextIndex === null ? '' : ': the next one, 1, is in the snapshot',
    );
  });

  it('outlines the leader’s whole snapshot, and one slot of the follower', () => {
    const { moment, highlight } = pageAtRejection(moves).store.getState();
    const { servers } = moment.world;
    const span = { left: 0, width: 400 };
    const columns = layOutPanelColumns({ servers }, { width: span.width, em: 14, maxLines: 2 });
    const { events } = placeHighlight(highlight!, {
      logs: servers.map(({ id, node: { log } }) => ({
        node: id,
        start: log.start,
        length: log.length,
      })),
      rows: layOutRows(300, 14, servers.length),
      columns,
      spans: { term: span, vote: span, cells: span, row: span },
      em: 14,
    });
    const frames = events.flatMap((event) => event.frames).toSorted((a, b) => a.y - b.y);
    expect(frames.map(({ x }) => x)).toEqual([0, columns.x(2)]);
    expect(frames[0]!.width).toBeCloseTo(columns.x(3));
  });
});

it('A leader whose snapshot ends before the rejected entry is said to try an earlier one', () => {
  const page = pageAtRejection([{ do: 'compact', node: 'S2', index: 2 }, ...ELECT_S2]);
  expect(whyOf(page)).toMatch(factPattern('lacks-previous'));
  expect(explainedNextIndex(page)).toBeNull();
});
