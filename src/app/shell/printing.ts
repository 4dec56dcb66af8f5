/**
 * Prints the page in the size that it has on the screen. Scripts have drawn the cluster and the timeline for that size,
 * and cannot draw them again for the paper.
 */
export function enablePrintAtScreenSize(): void {
  const style = new CSSStyleSheet();
  window.addEventListener('beforeprint', () => {
    // While any sheet is adopted, Chromium lays out the whole page again for each lazily loaded style sheet. This one
    // comes first, so that a hand-out's page size overrides it. It stays, because `afterprint` may come too early.
    if (!document.adoptedStyleSheets.includes(style)) document.adoptedStyleSheets.unshift(style);
    style.replaceSync(`@page { size: ${innerWidth}px ${innerHeight}px; margin: 0 }`);
  });
}
