import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

/** Builds the whole page as one HTML file, which opens with a double click. */
export const singleFilePlugin: Plugin = {
  name: 'single-file',
  config: () => ({
    publicDir: false,
    build: {
      emptyOutDir: false,
      assetsInlineLimit: Number.POSITIVE_INFINITY,
      cssCodeSplit: false,
      rolldownOptions: { output: { codeSplitting: false } },
    },
  }),
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const page = bundle['index.html'];
      if (page?.type !== 'asset') return;
      const icon = encodeURIComponent(readFileSync('public/icon.svg', 'utf8'));
      page.fileName = 'raftarium.html';
      page.source = String(page.source)
        .replace('./icon.svg', `data:image/svg+xml,${icon}`)
        .replace(/<script type="module"[^>]*src="\.\/([^"]*)"><\/script>/, (link, name: string) => {
          const script = bundle[name];
          if (script?.type !== 'chunk') return link;
          delete bundle[name];
          // Escape `</script`, which would end the inline script early.
          const code = script.code.replaceAll('</script', '<\\/script');
          return `<script type="module">${code}</script>`;
        });
    },
  },
};
