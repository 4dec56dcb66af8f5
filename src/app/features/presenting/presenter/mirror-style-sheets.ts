/**
 * Copies this page's style sheets to another document, including those that load later. Returns a function that stops
 * this.
 */
export function mirrorStyleSheets({ head }: Document): () => void {
  const copy = (nodes: Iterable<Node>) => {
    for (const node of nodes) {
      if (!(node instanceof HTMLStyleElement || node instanceof HTMLLinkElement)) continue;
      if (node instanceof HTMLLinkElement && node.rel !== 'stylesheet') continue;
      const clone = node.cloneNode(true) as HTMLStyleElement | HTMLLinkElement;
      if (clone instanceof HTMLLinkElement) clone.href = (node as HTMLLinkElement).href;
      head.append(clone);
    }
  };
  head.replaceChildren();
  copy(document.querySelectorAll('style, link'));
  const observer = new MutationObserver((changes) => {
    for (const { addedNodes } of changes) copy(addedNodes);
  });
  observer.observe(document.head, { childList: true });
  return () => observer.disconnect();
}
