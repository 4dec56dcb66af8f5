import { Suspense } from 'react';
import { useAppState } from '../ui/app-context.js';
import { lazyComponent } from '../ui/lazy-component.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { AttachDialog } from '../features/live-cluster/lazy.js';

const Desk = lazyComponent(
  async () => (await import('./presenter-window.js')).PresenterWindow,
  null,
);

/** The open dialog. There is only one at a time. */
export function ActiveDialog() {
  const attachOffer = useAppState((state) => state.attachOffer);
  const presenterWindow = useAppState((state) => state.presenterWindow);
  return (
    <Suspense>
      {presenterWindow !== null && <Desk popup={presenterWindow} />}
      {attachOffer !== null && !isEmbedded() && <AttachDialog initialAddresses={attachOffer} />}
    </Suspense>
  );
}
