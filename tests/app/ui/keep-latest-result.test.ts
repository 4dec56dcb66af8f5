import { expect, it, vi } from 'vitest';
import { ignoreStaleResults } from '../../../src/app/ui/keep-latest-result.js';

const resolveAfter = (ms: number, result: string) =>
  new Promise<string>((resolve) => {
    setTimeout(() => resolve(result), ms);
  });

it('Only the result of the task that started last is passed on, even when an older one ends later', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const results: string[] = [];
  const track = ignoreStaleResults<string>((result) => results.push(result));
  const both = Promise.all([
    track(resolveAfter(20, 'without')),
    track(resolveAfter(10, 'with a note')),
  ]);
  await vi.advanceTimersByTimeAsync(30);
  expect(await both).toEqual(['without', 'with a note']);
  expect(results).toEqual(['with a note']);
  vi.useRealTimers();
});
