import { Suspense, type ReactNode } from 'react';
import { useIdle } from './idle.js';

/** Renders its content once the page is idle, and a replacement until then. */
export function WhenIdle({
  meanwhile = null,
  children,
}: {
  readonly meanwhile?: ReactNode;
  readonly children: ReactNode;
}) {
  return useIdle() ? <Suspense fallback={meanwhile}>{children}</Suspense> : meanwhile;
}
