import { afterEach, describe, expect, it, vi } from 'vitest';
import { fromFile } from '../../../src/formats/run-file.js';
import { fromLink } from '../../../src/formats/link.js';
import { openPatiently } from '../../../src/app/store/run-document.js';
import { inSlices } from '../../../src/app/store/time-slicing.js';
import { consoleApi } from '../../../src/app/store/console.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { ScenarioDocument } from '../../../src/teaching/scenarios/document.js';
import type { Read } from '../../../src/core/history/schema.js';
import { preferences } from '../../support/preferences.js';

/** A short link to 1,000,000 events of nine nodes with thousands of messages in flight, which take minutes to play. */
const ENDLESS = 'HcexCcAwAAPBXVw_QSK48BpphTYw6bJ_wNddjMni_fYmFvEUt1RiXHTNlmQ8gynhM-sgbfsD';

function readIn(read: Read<ScenarioDocument>): ScenarioDocument {
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

const fresh = () => createRaftarium({ seed: 1 }, preferences);

/** Resolves once a run is being opened in the background. */
function opens(raftarium: Raftarium): Promise<void> {
  return new Promise((resolve) => {
    raftarium.store.subscribe(({ opening }) => opening !== null && resolve());
  });
}

afterEach(() => vi.restoreAllMocks());

describe('Opening a long run', () => {
  it.each([
    ['the user cancels', (raftarium: Raftarium) => raftarium.tellOpening(null)],
    ['a new run is started', (raftarium: Raftarium) => raftarium.begin({ seed: 7 })],
  ])('stays responsive, and keeps the current run when %s', async (_, stop) => {
    const raftarium = fresh();
    const opening = openPatiently(raftarium, readIn(await fromLink(ENDLESS)));
    await opens(raftarium);
    raftarium.moveBy(300);
    stop(raftarium);
    const there = raftarium.playhead();
    expect(await opening).toBeNull();
    expect(raftarium.playhead()).toBe(there);
    expect(raftarium.store.getState().opening).toBeNull();
  });

  it('fails when it needs more events than the limit', async () => {
    const raftarium = fresh();
    const before = raftarium.run();
    const late = { after: 0, at: 600_000, do: 'kill', node: 'S1' };
    for (const rest of [
      { from: 600_000 },
      { branches: [{ events: 1, actions: [late] }] },
      { view: { time: 600_000 } },
    ]) {
      const text = JSON.stringify({ raftarium: 1, seed: 1, ...rest });
      const document = readIn(fromFile(text, text.length));
      // oxlint-disable-next-line no-await-in-loop
      const problems = await openPatiently(raftarium, document, 2000);
      expect(problems).toEqual([{ kind: 'too-far', most: 2000 }]);
      expect(raftarium.run()).toBe(before);
    }
  });
});

describe('Time slicing', () => {
  it('reports progress at the end of each slice', async () => {
    let now = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => now);
    const told: number[] = [];
    function* work(): Generator<number, string> {
      for (let step = 1; step <= 2000; step++) {
        now += 1 / 16;
        yield step;
      }
      return 'done';
    }
    expect(await inSlices(work(), (step) => told.push(step) > 0)).toBe('done');
    expect(told).toEqual([300, 492, 684, 876, 1068, 1260, 1452, 1644, 1836]);
  });
});

describe('window.raftarium', () => {
  it('rejects a command while the run is still advancing', async () => {
    const raftarium = fresh();
    const api = consoleApi(raftarium);
    const kill = { do: 'kill', node: 'S1' } as const;
    for (const go of [api.advance, api.seek]) {
      const going = go(1e8);
      expect(() => api.dispatch(kill)).toThrow('await');
      api.pause();
      raftarium.seekTime(100);
      // oxlint-disable-next-line no-await-in-loop
      await going;
      // Short work is done at once.
      void go(200);
      expect(api.dispatch(kill).facts).toHaveLength(1);
    }
  });

  it('stops a long advance when the user moves the playhead', async () => {
    const raftarium = fresh();
    const advancing = consoleApi(raftarium).advance(1e8);
    expect(raftarium.playhead().time).toBeLessThan(1e8);
    const { time } = raftarium.playhead();
    raftarium.seekTime(time / 2);
    await advancing;
    expect(raftarium.playhead().time).toBe(time / 2);
  });
});
