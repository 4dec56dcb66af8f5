/** Passes on the result of the task that started last. A slower, older task cannot replace it. */
export function ignoreStaleResults<T>(
  onResult: (result: T) => void,
): (task: Promise<T>) => Promise<T> {
  let latest: Promise<T> | null = null;
  return async (task) => {
    latest = task;
    const result = await task;
    if (latest === task) onResult(result);
    return result;
  };
}
