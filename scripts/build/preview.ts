import type { Plugin } from 'vite';

/** An empty page, where the browser tests' tabs wait. */
export const BLANK_PAGE_PATH = '/blank';

/** Lets the browser tests reuse a tab, with the files that it has cached. */
export const previewPlugin: Plugin = {
  name: 'preview',
  configurePreviewServer({ middlewares }) {
    // These files are safe to cache, because their names contain a hash.
    middlewares.use('/assets', (_, response, next) => {
      response.setHeader('cache-control', 'max-age=3600');
      next();
    });
    // Without an icon, the browser would ask for /favicon.ico, and log an error during the next test.
    middlewares.use(BLANK_PAGE_PATH, (_, response) => {
      response.setHeader('content-type', 'text/html').end('<link rel="icon" href="data:," />');
    });
  },
};
