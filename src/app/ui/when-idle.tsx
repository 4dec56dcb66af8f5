import { Suspense, type ReactNode } from 'react';
import { useIdle } from './idle.js';

/** Renders `fallback` until the page is idle. */
export function WhenIdle({
  meanwhile = null,
  children,
}: {
  readonly meanwhile?: ReactNode;
  readonly children: ReactNode;
}) {
  return useIdle() ? <Suspense fallback={meanwhile}>{children}</Suspense> : meanwhile;
}
