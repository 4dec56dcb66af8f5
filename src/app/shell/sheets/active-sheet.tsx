import { Suspense } from 'react';
import { useAppState } from '../../ui/app-context.js';
import { lazyComponent } from '../../ui/lazy-component.js';

/** Fetched when the user first opens one. */
const SheetFrame = lazyComponent(async () => (await import('./sheet-frame.js')).SheetFrame);

/** The open sheet. It replaces the panel or the log, and never covers the cluster. */
export function ActiveSheet() {
  const sheet = useAppState((state) => state.sheet);
  return <Suspense>{sheet !== null && <SheetFrame key={sheet} sheet={sheet} />}</Suspense>;
}
