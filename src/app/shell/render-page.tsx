import { StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { RequestInputProvider } from '../features/controls/send/request-input.js';
import { reportBrokenPage } from '../store/runs/opening-guard.js';
import type { HideablePagePart } from '../store/state/url-options.js';
import type { Raftarium } from '../store/store.js';
import { AppProvider } from '../ui/app-context.js';
import { startFrameLoop } from '../ui/frame-loop.js';
import { ErrorBoundary, LoadFailedNotice } from '../ui/lazy-component.js';
import type { ScreenReaderAnnouncer } from '../ui/screen-reader-announcer.js';
import { PointedNameProvider } from '../ui/use-pointed-name.js';
import { Page } from './page.js';

export function renderPage(
  raftarium: Raftarium,
  announcer: ScreenReaderAnnouncer,
  hiddenParts: readonly HideablePagePart[],
): void {
  const root = document.getElementById('root');
  if (root === null) return;
  if (hiddenParts.length > 0) root.dataset['without'] = hiddenParts.join(' ');
  const page = (
    <StrictMode>
      <AppProvider
        value={{
          raftarium,
          frames: startFrameLoop(raftarium),
          announcer,
          root: document.documentElement,
        }}
      >
        <RequestInputProvider>
          <ErrorBoundary fallback={<LoadFailedNotice />} onError={reportBrokenPage}>
            <PointedNameProvider>
              <Page />
            </PointedNameProvider>
          </ErrorBoundary>
        </RequestInputProvider>
      </AppProvider>
    </StrictMode>
  );
  // Replaces the prerendered page synchronously.
  flushSync(() => createRoot(root).render(page));
}

/**
 * Replays a click that `first-view.inline.ts` recorded before the app had loaded, if a button with the same label
 * still exists.
 */
export function replayEarlyClick(): void {
  const { pressed } = document.getElementById('root')?.dataset ?? {};
  if (pressed === undefined) return;
  const buttons = [...document.querySelectorAll<HTMLElement>('#root button')];
  buttons.find((button) => (button.ariaLabel ?? button.textContent) === pressed)?.click();
}
