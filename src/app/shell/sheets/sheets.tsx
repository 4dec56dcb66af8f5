import { Suspense } from 'react';
import { useSlice } from '../../ui/app-context.js';
import { fetched } from '../../ui/lazy-component.js';

/** Fetched when the user first opens one. */
const Unfolded = fetched(async () => (await import('./sheet-frame.js')).Unfolded);

/** The open sheet. It replaces the panel or the log, and never covers the cluster. */
export function Sheets() {
  const sheet = useSlice((state) => state.sheet);
  return <Suspense>{sheet !== null && <Unfolded key={sheet} sheet={sheet} />}</Suspense>;
}
