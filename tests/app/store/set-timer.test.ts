import { buildEventCausalChain } from '../../../src/teaching/explain/causes/causal-chain.js';
import { describe, expect, it } from 'vitest';
import { createConsoleApi } from '../../../src/app/store/console-api.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { Run } from '../../../src/core/history/run.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { decodeRunLink, encodeRunLink } from '../../../src/formats/run-link.js';
import { descriptionWithOutline } from '../../../src/teaching/story/scenario-outline.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { setTimer } from '../../support/short-runs.js';
import { TestRun } from '../../support/test-run.js';

const LONG_TIMERS = [setTimer('S1', 60_000), setTimer('S2', 5000), setTimer('S3', 60_000)];

const openPage = (): Raftarium => createRaftarium({ seed: 1 }, returningVisitorPreferences);
const leaderOf = (page: Raftarium): string | undefined =>
  findLeader(page.playhead().moment.world)?.id;

describe('A set timer', () => {
  it('is taken back by one Undo', () => {
    const page = openPage();
    const { servers } = page.playhead().moment.world;
    page.dispatch(setTimer('S1', 5));
    page.undo();
    expect(page.playhead().moment.world.servers).toEqual(servers);
  });

  it('starts a branch in the past, and leaves the first branch alone', () => {
    const page = openPage();
    page.seekBy(400);
    page.seekEvent(0);
    page.dispatch(setTimer('S1', 5));
    page.seekBy(400);
    expect(page.run().branches.map(({ tip }) => findLeader(tip.world)?.id)).toEqual(['S3', 'S1']);
  });

  it('can come from the console, which rejects an invalid time', () => {
    const { dispatch } = createConsoleApi(openPage());
    expect(dispatch(setTimer('S1', 5)).facts).toMatchObject([{ kind: 'timer-set', ms: 5 }]);
    expect(() => dispatch(setTimer('S1', 0))).toThrow(/ms/);
  });

  it('is named by Why? as a cause of the win', () => {
    const page = openPage();
    page.dispatch(setTimer('S1', 5));
    page.seekBy(100);
    const win = [...page.playhead().moment.feed].find(({ fact }) => fact.kind === 'became-leader');
    const chain = buildEventCausalChain(page.run(), 0, win!.event, 'became-leader');
    expect(chain?.winReasons).toMatchObject([{ timeouts: null }]);
    expect(JSON.stringify(chain)).toContain('"timer-set"');
  });

  it('does not delay Make leader', () => {
    const page = openPage();
    for (const command of LONG_TIMERS) page.dispatch(command);
    page.makeLeader('S1');
    page.seekBy(100);
    expect(leaderOf(page)).toBe('S1');
  });

  it('is kept in a link', async () => {
    const run = new TestRun({ seed: 1 });
    run.do(setTimer('S2', 600_000));
    expect(await decodeRunLink((await encodeRunLink(run.document))!)).toMatchObject({
      value: { run: { branches: run.document.run.branches } },
    });
  });

  it('expires before the default end of a scenario', () => {
    const origin = { seed: 1, agenda: LONG_TIMERS.map((command) => ({ at: 0, command })) };
    const saved = {
      ...new TestRun(origin).document,
      runDescription: { name: null, title: null, watch: null, expect: null },
    };
    const end = descriptionWithOutline(saved, new Run(origin))?.outline?.stops.at(-1)?.at;
    expect(end).toBeGreaterThan(5000);
    expect(end).toBeLessThan(6000);
  });
});
