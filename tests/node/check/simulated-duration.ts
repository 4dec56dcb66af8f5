import { setImmediate } from 'node:timers';
import { checkNode } from '../../../src/node/check/check-node.js';
import type { StartNode } from '../../../src/node/check/node-under-test.js';

/** The time in ms to start a process. The checker starts one at a time. */
const START_MS = 60;

/**
 * Checks nodes that each have a simulated clock, six at a time, and returns how long that would take in ms. Each node is
 * stopped only after all those that would have ended before it.
 */
export async function checkAndMeasure(start: StartNode) {
  let [now, lastStart, running] = [0, 0, 0];
  const stopping: { at: number; resume: () => void }[] = [];
  function stopEarliest() {
    if (running === 0 || stopping.length < running) return;
    stopping.sort((a, b) => a.at - b.at);
    const { at, resume } = stopping.shift()!;
    now = at;
    running--;
    resume();
    setImmediate(stopEarliest);
  }
  const startMeasured: StartNode = async (servers, onCall) => {
    const startedAt = (lastStart = Math.max(lastStart, now) + START_MS);
    running++;
    const node = await start(servers, onCall);
    node.stop = () =>
      new Promise((resume) => {
        stopping.push({ at: startedAt + node.now(), resume });
        setImmediate(stopEarliest);
      });
    return node;
  };
  const results = await checkNode(startMeasured, {
    canSubmit: true,
    isDurable: true,
    concurrency: 6,
  });
  return { results, duration: now };
}
