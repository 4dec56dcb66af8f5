/* Runs the main scripts. This script comes last, because they need the whole document. */
import { readEarlyVisit } from './early-visit.js';
import { dispatchFailedStart } from './failed-start.js';
import { listMainScripts, requestMainScripts } from './file-requests.js';
import { contentInUrl } from './url-content.js';

const [entry] = listMainScripts();
const [kind, name] = contentInUrl();

if (entry !== undefined) {
  if (!readEarlyVisit().isFirst || document.hidden) runMainScripts(entry);
  else void waitForFirstFrame().then(() => runMainScripts(entry));
}

/** Waits until a frame has been painted, or until the tab is hidden, because a hidden tab gets no frames. */
function waitForFirstFrame(): Promise<unknown> {
  return new Promise((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve));
    document.addEventListener('visibilitychange', resolve, { once: true });
  });
}

function runMainScripts(src: string): void {
  requestMainScripts();
  const script = Object.assign(document.createElement('script'), { type: 'module', src });
  // Once the script has run, `src/main.tsx` reports failures.
  addEventListener('error', handleScriptError, true);
  script.addEventListener('load', () => removeEventListener('error', handleScriptError, true));
  document.head.append(script);
}

/** Handles a script that failed to load, which is the event's target, or that threw an error in `filename`. */
function handleScriptError({ target, filename }: Partial<ErrorEvent>): void {
  const url = (target as Partial<HTMLScriptElement>).src ?? filename;
  // Ignore scripts that a host or a browser extension has added.
  if (!url?.startsWith(new URL('assets/', document.baseURI).href)) return;
  // Browsers refuse to load separate scripts if the page is opened from disk, or in a frame without an origin, as on
  // some learning platforms. In that case, redirect to the single-file page.
  const hasOrigin = origin !== 'null' && location.protocol !== 'file:';
  const page = new URL('raftarium.html', document.baseURI);
  page.search = location.search;
  page.hash = kind === undefined ? location.hash : `${kind}=${name}`;
  // A server without that file may answer with this page, which would then load forever.
  if (hasOrigin || page.pathname === location.pathname) dispatchFailedStart();
  else location.replace(page);
}
