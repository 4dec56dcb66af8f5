import type { Plugin } from 'vite';

/** Lets browsers keep the files in `assets/` when the built page is previewed. Their names change with their content. */
export const lastingAssets: Plugin = {
  name: 'lasting-assets',
  configurePreviewServer({ middlewares }) {
    middlewares.use('/assets/', (_, response, next) => {
      response.setHeader('Cache-Control', 'max-age=31536000, immutable');
      next();
    });
  },
};
