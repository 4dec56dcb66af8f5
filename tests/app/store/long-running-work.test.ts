import { afterEach, describe, expect, it, vi } from 'vitest';
import { parseRunFile } from '../../../src/formats/run-file.js';
import { decodeRunLink } from '../../../src/formats/run-link.js';
import { openRunDocumentWithProgress } from '../../../src/app/store/runs/run-document.js';
import { runInTimeSlices } from '../../../src/app/store/util/time-slicing.js';
import { createConsoleApi } from '../../../src/app/store/console-api.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { ScenarioDocument } from '../../../src/teaching/scenarios/scenario-document.js';
import type { ValidationResult } from '../../../src/core/history/validation.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

/** A short link to 1,000,000 events of nine nodes with thousands of messages in flight, which take minutes to play. */
const HUGE_RUN_LINK = 'HcexCcAwAAPBXVw_QSK48BpphTYw6bJ_wNddjMni_fYmFvEUt1RiXHTNlmQ8gynhM-sgbfsD';

function unwrap(read: ValidationResult<ScenarioDocument>): ScenarioDocument {
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

const createStore = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);

/** Resolves once a run is being opened in the background. */
function waitForProgress(raftarium: Raftarium): Promise<void> {
  return new Promise((resolve) => {
    raftarium.store.subscribe(({ loadProgress }) => loadProgress !== null && resolve());
  });
}

afterEach(() => vi.restoreAllMocks());

describe('Opening a long run', { tags: 'slow' }, () => {
  it.each([
    ['the user cancels', (raftarium: Raftarium) => raftarium.setLoadProgress(null)],
    ['a new run is started', (raftarium: Raftarium) => raftarium.startNewRun({ seed: 7 })],
  ])('stays responsive, and keeps the current run when %s', async (_, stop) => {
    const raftarium = createStore();
    const opening = openRunDocumentWithProgress(
      raftarium,
      unwrap(await decodeRunLink(HUGE_RUN_LINK)),
    );
    await waitForProgress(raftarium);
    raftarium.seekBy(300);
    stop(raftarium);
    const playhead = raftarium.playhead();
    expect(await opening).toBeNull();
    expect(raftarium.playhead()).toBe(playhead);
    expect(raftarium.store.getState().loadProgress).toBeNull();
  });

  it('fails when it needs more events than the limit', async () => {
    const raftarium = createStore();
    const before = raftarium.run();
    const late = { after: 0, at: 600_000, do: 'kill', node: 'S1' };
    for (const rest of [
      { from: 600_000 },
      { branches: [{ events: 1, actions: [late] }] },
      { view: { time: 600_000 } },
    ]) {
      const text = JSON.stringify({ raftarium: 1, seed: 1, ...rest });
      const document = unwrap(parseRunFile(text, text.length));
      const problems = await openRunDocumentWithProgress(raftarium, document, 2000);
      expect(problems).toEqual([{ kind: 'too-far', most: 2000 }]);
      expect(raftarium.run()).toBe(before);
    }
  });
});

describe('Time slicing', () => {
  it('reports progress at the end of each slice', async () => {
    let now = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => now);
    const reported: number[] = [];
    function* work(): Generator<number, string> {
      for (let step = 1; step <= 2000; step++) {
        now += 1 / 16;
        yield step;
      }
      return 'done';
    }
    expect(await runInTimeSlices(work(), (step) => reported.push(step) > 0)).toBe('done');
    expect(reported).toEqual([300, 492, 684, 876, 1068, 1260, 1452, 1644, 1836]);
  });
});

describe('window.raftarium', () => {
  it('rejects a command while the run is still advancing', async () => {
    const raftarium = createStore();
    const api = createConsoleApi(raftarium);
    const kill = { do: 'kill', node: 'S1' } as const;
    for (const advance of [api.advance, api.seek]) {
      const advancing = advance(1e8);
      expect(() => api.dispatch(kill)).toThrow('await');
      api.pause();
      raftarium.seekTime(100);
      await advancing;
      // Short work is done at once.
      void advance(200);
      expect(api.dispatch(kill).facts).toHaveLength(1);
    }
  });

  it('stops a long advance when the user moves the playhead', async () => {
    const raftarium = createStore();
    const advancing = createConsoleApi(raftarium).advance(1e8);
    expect(raftarium.playhead().time).toBeLessThan(1e8);
    const { time } = raftarium.playhead();
    raftarium.seekTime(time / 2);
    await advancing;
    expect(raftarium.playhead().time).toBe(time / 2);
  });
});
