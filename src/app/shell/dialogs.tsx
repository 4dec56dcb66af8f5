import { Suspense } from 'react';
import { useApp, useSlice } from '../ui/app-context.js';
import { fetched } from '../ui/lazy-component.js';
import { isFramed } from '../ui/is-embedded.js';
import { AttachDialog } from '../features/attached/lazy.js';
import { Lab } from '../features/bug-lab/lazy.js';
import { Challenges } from '../features/scenarios/lazy.js';
import { Help } from '../features/help/lazy.js';

const Desk = fetched(async () => (await import('./presenter-window.js')).Desk, null);

/** The open dialog. There is only one at a time. */
export function Above() {
  const { raftarium } = useApp();
  const above = useSlice((state) => state.above);
  const offered = useSlice((state) => state.offered);
  const desk = useSlice((state) => state.desk);
  const close = () => raftarium.openAbove(null);
  return (
    <Suspense>
      {desk !== null && <Desk desk={desk} />}
      {above === 'help' && <Help onClose={close} />}
      {above === 'lab' && <Lab onClose={close} />}
      {above === 'challenges' && <Challenges onClose={close} />}
      {offered !== null && !isFramed() && <AttachDialog offered={offered} />}
    </Suspense>
  );
}
