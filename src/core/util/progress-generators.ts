/** Runs a step-by-step computation to its end without a pause. */
export function runGeneratorToEnd<Result>(work: Generator<unknown, Result>): Result {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}

/** Maps the progress of a subtask, from 0 to 1, to the range that it takes up in the overall progress. */
export function* scaleProgress<Result>(
  work: Generator<number, Result>,
  from: number,
  to: number,
): Generator<number, Result> {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
    yield from + (to - from) * step.value;
  }
}
