import { Suspense } from 'react';
import { useApp, useAppState } from '../ui/app-context.js';
import { lazyComponent } from '../ui/lazy-component.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { AttachDialog } from '../features/attached/lazy.js';
import { BugLabDialog } from '../features/bug-lab/lazy.js';
import { ChallengesDialog } from '../features/scenarios/lazy.js';
import { HelpDialog } from '../features/help/lazy.js';

const Desk = lazyComponent(
  async () => (await import('./presenter-window.js')).PresenterWindow,
  null,
);

/** The open dialog. There is only one at a time. */
export function ActiveDialog() {
  const { raftarium } = useApp();
  const dialog = useAppState((state) => state.dialog);
  const attachOffer = useAppState((state) => state.attachOffer);
  const presenterWindow = useAppState((state) => state.presenterWindow);
  const close = () => raftarium.setDialog(null);
  return (
    <Suspense>
      {presenterWindow !== null && <Desk popup={presenterWindow} />}
      {dialog === 'help' && <HelpDialog onClose={close} />}
      {dialog === 'lab' && <BugLabDialog onClose={close} />}
      {dialog === 'challenges' && <ChallengesDialog onClose={close} />}
      {attachOffer !== null && !isEmbedded() && <AttachDialog initialAddresses={attachOffer} />}
    </Suspense>
  );
}
