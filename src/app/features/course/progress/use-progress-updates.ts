import { useEffect, useReducer } from 'react';
import { subscribeToProgress } from './record-storage.js';

/** Renders a component again whenever the learner's progress is saved, in this tab or another. */
export function useProgressUpdates(): void {
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  useEffect(() => subscribeToProgress(rerender), []);
}
