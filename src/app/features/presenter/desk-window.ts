import type { Raftarium } from '../../store/store.js';

const NAME = 'raftarium-desk';

/** Browsers only allow a popup right after a click, so nothing may be fetched before this call. */
export function openDesk(raftarium: Raftarium): void {
  const desk = window.open('', NAME, 'popup,width=900,height=700');
  if (desk === null) return;
  raftarium.present(true);
  raftarium.openDesk(desk);
}

/** Leaves the popup open while the page reloads, because the new page could not open it without a click. */
export function awaitPage({ document: page }: Window, note: string): void {
  page.body.replaceChildren(
    Object.assign(page.createElement('p'), { className: 'desk-note', textContent: note }),
  );
  try {
    sessionStorage.setItem(NAME, 'open');
  } catch {
    // Then the menu connects the window again.
  }
}

/** Takes over the window that this tab had before a reload. */
export function resumeDesk(raftarium: Raftarium): void {
  try {
    if (sessionStorage.getItem(NAME) === null) return;
    sessionStorage.removeItem(NAME);
    openDesk(raftarium);
  } catch {
    // The browser forbids storage.
  }
}

/**
 * Copies this page's style sheets to another document, including those that load later. Returns a function that stops
 * this.
 */
export function shareStyles({ head }: Document): () => void {
  const copy = (nodes: Iterable<Node>) => {
    for (const node of nodes) {
      if (!(node instanceof HTMLStyleElement || node instanceof HTMLLinkElement)) continue;
      if (node instanceof HTMLLinkElement && node.rel !== 'stylesheet') continue;
      const shared = node.cloneNode(true) as HTMLStyleElement | HTMLLinkElement;
      if (shared instanceof HTMLLinkElement) shared.href = (node as HTMLLinkElement).href;
      head.append(shared);
    }
  };
  head.replaceChildren();
  copy(document.querySelectorAll('style, link'));
  const later = new MutationObserver((changes) => {
    for (const { addedNodes } of changes) copy(addedNodes);
  });
  later.observe(document.head, { childList: true });
  return () => later.disconnect();
}
