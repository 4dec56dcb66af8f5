import { Suspense } from 'react';
import { useAppState } from '../ui/app-context.js';
import { lazyComponent } from '../ui/lazy-component.js';

const PresenterWindow = lazyComponent(
  async () => (await import('./presenter-window.js')).PresenterWindow,
  null,
);

/** Fills the lecturer's window while it is open. */
export function PresenterWindowLoader() {
  const popup = useAppState((state) => state.presenterWindow);
  return <Suspense>{popup !== null && <PresenterWindow popup={popup} />}</Suspense>;
}
