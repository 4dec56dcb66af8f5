/** Maximum time in ms for which the page can be blocked. The rest of the frame is needed for drawing. */
const SLICE_MS = 12;

/** Work with at most this many steps is done at once, even on a slow machine. */
const MIN_STEPS_PER_SLICE = 300;

/** Returns a function to call after each step. It returns true once the slice is used up, but not before `minSteps`. */
export function startTimeSlice(minSteps = MIN_STEPS_PER_SLICE): () => boolean {
  const end = performance.now() + SLICE_MS;
  let steps = 0;
  return () => ++steps >= minSteps && performance.now() >= end;
}

/** Lets the page draw and handle input. It uses a MessageChannel, because `setTimeout` would waste 4 ms each time. */
export async function yieldToBrowser(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  await new Promise((resolve) => {
    port1.addEventListener('message', resolve, { once: true });
    port1.start();
    port2.postMessage(null);
  });
  port1.close();
}

/**
 * Runs a generator in slices, so the page stays responsive. After each slice, `shouldContinue` gets the last value and
 * can cancel the work; the result is then null.
 */
export async function runInTimeSlices<Progress, Result>(
  work: Generator<Progress, Result>,
  shouldContinue: (progress: Progress) => boolean,
  minFirstSteps = MIN_STEPS_PER_SLICE,
): Promise<Result | null> {
  for (let isOutOfTime = startTimeSlice(minFirstSteps); ;) {
    const step = work.next();
    if (step.done === true) return step.value;
    if (!isOutOfTime()) continue;
    if (!shouldContinue(step.value)) {
      work.return(null as never);
      return null;
    }
    await yieldToBrowser();
    isOutOfTime = startTimeSlice(1);
  }
}
