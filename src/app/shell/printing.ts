/**
 * Prints the page in the size that it has on the screen. Scripts have drawn the cluster and the timeline for that size,
 * and cannot draw them again for the paper.
 */
export function enablePrintAtScreenSize(): void {
  const style = new CSSStyleSheet();
  document.adoptedStyleSheets.push(style);
  window.addEventListener('beforeprint', () => {
    style.replaceSync(`@page { size: ${innerWidth}px ${innerHeight}px; margin: 0 }`);
  });
}
