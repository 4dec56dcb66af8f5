import type { Language } from '../../i18n/languages.js';

const FAILED_START_EVENT = 'raftarium:start-failed';

/** Asks for the notice that the page could not be loaded. It is an event, so that any script can send it. */
export function dispatchFailedStart(): void {
  window.dispatchEvent(new Event(FAILED_START_EVENT));
}

export function listenForFailedStart(root: HTMLElement, language: Language): void {
  addEventListener(FAILED_START_EVENT, () => void handleFailedStart(root, language), {
    once: true,
  });
}

async function handleFailedStart(root: HTMLElement, language: Language): Promise<void> {
  // A browser that is too old has its own notice.
  if (!root.isConnected) return;
  if (await shouldReloadFrame()) {
    location.reload();
    return;
  }
  const template = document.getElementById(`start-failed-${language}`) as HTMLTemplateElement;
  const notice = template.content;
  const why = notice.querySelector('p')!.textContent;
  notice.querySelector('button')!.addEventListener('click', () => location.reload());
  root.inert = true;
  root.after(notice);
  parent.postMessage({ raftarium: 'refused', why, notLoaded: location.href }, '*');
}

/**
 * Returns true in a frame that has not been reloaded yet, if the site answers. A frame has no service worker, so its
 * cached page may name the files of an earlier release.
 */
async function shouldReloadFrame(): Promise<boolean> {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (parent === window || !navigation || navigation.type === 'reload') return false;
  return fetch(location.origin + location.pathname, { method: 'HEAD', cache: 'no-store' }).then(
    ({ ok }) => ok,
    () => false,
  );
}
