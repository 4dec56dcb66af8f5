import { Suspense, type ReactNode } from 'react';
import { useHasBeenIdle } from './idle.js';

/** Renders `fallback` until the page is idle. */
export function RenderWhenIdle({
  fallback,
  children,
}: {
  readonly fallback: ReactNode;
  readonly children: ReactNode;
}) {
  return useHasBeenIdle() ? <Suspense fallback={fallback}>{children}</Suspense> : <>{fallback}</>;
}
