import { expect, it } from 'vitest';
import { AttemptQueue } from '../../../src/node/check/attempt-queue.js';

it('runs no other attempt concurrently with an exclusive attempt', async () => {
  const queue = new AttemptQueue(2);
  let running = 0;
  const countRunning = async () => {
    running++;
    await Promise.resolve();
    const seen = running;
    await Promise.resolve();
    running--;
    return seen;
  };
  const attempts = [false, false, true, false].map((isAlone) =>
    queue.run(countRunning, { isAlone }),
  );
  expect(await Promise.all(attempts)).toEqual([2, 2, 1, 1]);
});

it('starts an exclusive attempt before other queued attempts', async () => {
  const queue = new AttemptQueue(2);
  const order: number[] = [];
  await Promise.all(
    [false, false, false, true, true].map((isAlone, i) =>
      queue.run(() => Promise.resolve(order.push(i)), { isAlone }),
    ),
  );
  expect(order).toEqual([0, 1, 3, 4, 2]);
});
