/** Keeps the page for offline use, if it can be installed. */
export function keepPage(): void {
  if (document.querySelector('link[rel="manifest"]') === null) return;
  // If the browser keeps nothing, the page needs the network.
  void navigator.serviceWorker
    ?.register(new URL('service-worker.js', document.baseURI))
    .catch(() => {});
}
