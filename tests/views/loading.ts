import { expect } from '@playwright/test';
import type { RaftariumPage } from '../browser/support/raftarium-page.js';

/** React holds back a lazily loaded component for up to 300 ms, and nothing on the page shows that it is waiting. */
const QUIET_MS = 350;

/** Returns a function that waits until the page has loaded and drawn its features, which load when first shown. */
export function watchLoading(app: RaftariumPage): () => Promise<void> {
  const requests = new Set<unknown>();
  let lastFinishedAt = 0;
  function finishRequest(request: unknown): void {
    requests.delete(request);
    lastFinishedAt = performance.now();
  }
  app.page.on('request', (request) => requests.add(request));
  app.page.on('requestfinished', finishRequest);
  app.page.on('requestfailed', finishRequest);

  async function isLoaded(): Promise<boolean> {
    await app.waitForFrame();
    return requests.size === 0 && performance.now() - lastFinishedAt > QUIET_MS;
  }
  const message = 'The page did not finish loading.';
  return () => expect.poll(isLoaded, { message, intervals: [20], timeout: 20_000 }).toBe(true);
}
