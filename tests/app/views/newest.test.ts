import { expect, it, vi } from 'vitest';
import { newest } from '../../../src/app/ui/latest-only.js';

const after = (ms: number, outcome: string) =>
  new Promise<string>((resolve) => {
    setTimeout(() => resolve(outcome), ms);
  });

it('Only the result of the task that started last is passed on, even when an older one ends later', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const taken: string[] = [];
  const task = newest<string>((outcome) => taken.push(outcome));
  const both = Promise.all([task(after(20, 'without')), task(after(10, 'with a note'))]);
  await vi.advanceTimersByTimeAsync(30);
  expect(await both).toEqual(['without', 'with a note']);
  expect(taken).toEqual(['with a note']);
  vi.useRealTimers();
});
