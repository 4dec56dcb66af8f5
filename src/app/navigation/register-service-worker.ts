/** Caches the page for offline use, if it has a manifest. */
export async function registerServiceWorker(): Promise<void> {
  if (document.querySelector('link[rel="manifest"]') === null) return;
  try {
    await navigator.serviceWorker.register(new URL('service-worker.js', document.baseURI));
  } catch {
    // The page still works online. In a sandbox, even reading `navigator.serviceWorker` throws.
  }
}
