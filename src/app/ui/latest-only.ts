/** Passes on the result of the task that started last. A slower, older task cannot replace it. */
export function newest<T>(take: (outcome: T) => void): (task: Promise<T>) => Promise<T> {
  let last: Promise<T> | null = null;
  return async (task) => {
    last = task;
    const outcome = await task;
    if (last === task) take(outcome);
    return outcome;
  };
}
