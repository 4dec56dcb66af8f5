import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { loadWithProgress } from '../../../../src/app/store/runs/load-with-progress.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { runInTimeSlices } from '../../../../src/app/store/util/time-slicing.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

/** Work in 400 steps, which is more than the first slice always does. */
function* work(onStep: (step: number) => void = () => undefined, onEnd = () => undefined) {
  try {
    for (let step = 0; step < 400; step++) {
      onStep(step);
      yield step / 400;
    }
    return 'done';
  } finally {
    onEnd();
  }
}

// Every look at the clock finds that the slice is over.
beforeEach(() => {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 100));
});

afterEach(() => vi.restoreAllMocks());

it('Work in slices is closed when it should not continue', async () => {
  const onEnd = vi.fn<() => undefined>();
  expect(await runInTimeSlices(work(undefined, onEnd), () => false)).toBeNull();
  expect(onEnd).toHaveBeenCalledOnce();
});

const openPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);

describe('Loading', () => {
  it('shows its progress in steps of at least 1 %, and removes it at the end', async () => {
    const page = openPage();
    const shown: (number | undefined)[] = [];
    page.store.subscribe(({ loadProgress }) => shown.push(loadProgress?.fraction));
    expect(await loadWithProgress(page, work())).toBe('done');
    expect(shown.at(-1)).toBeUndefined();
    expect(shown.length).toBeGreaterThan(10);
    expect(shown.length).toBeLessThan(30);
  });

  it('stops at once when it is cancelled', async () => {
    const page = openPage();
    let lastStep = 0;
    const cancelled = work((step) => {
      lastStep = step;
      if (step === 350) page.setLoadProgress(null);
    });
    expect(await loadWithProgress(page, cancelled)).toBeNull();
    expect(lastStep).toBe(350);
  });
});
