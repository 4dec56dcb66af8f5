import { join } from 'node:path';
import { runnerImport, type Plugin, type Rolldown } from 'vite';

/** Replaces CSS imports with empty modules, because prerendering needs only the markup. */
const withoutStyles: Plugin = {
  name: 'without-styles',
  enforce: 'pre',
  resolveId: (id) => (id.endsWith('.css') ? '\0no-styles' : null),
  load: (id) => (id === '\0no-styles' ? '' : null),
};

/**
 * Puts the bar, headline and controls into the built HTML, so that they appear before any script has loaded. The normal
 * components draw them; `index.html` chooses among the templates.
 */
const prerenderPlugin: Plugin = {
  name: 'first-paint',
  apply: 'build',
  transformIndexHtml: {
    order: 'pre',
    async handler(html) {
      // Provide a stub `window`, because components read `window.parent` to check whether the page is in an iframe.
      const window = { parent: {} };
      window.parent = window;
      Object.assign(globalThis, { window });
      const entry = join(import.meta.dirname, 'shell.tsx');
      const { module } = await runnerImport<typeof import('./shell.js')>(entry, {
        configFile: false,
        plugins: [withoutStyles],
      });
      Reflect.deleteProperty(globalThis, 'window');
      return html.replace('<!-- templates -->', () => module.firstPaintTemplates);
    },
  },
};

/** Lists each language's text chunks in its template, so that they load in parallel with the script that needs them. */
const preloadWordsPlugin: Plugin = {
  name: 'preload-words',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle = {} }) =>
      html.replaceAll(/data-words="(\w+)"/g, (_, language: string) => {
        const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
        // The single-file build has no such chunk, because its texts are part of the entry chunk.
        const wordsChunk = chunks.find(
          ({ isEntry, moduleIds }) =>
            !isEntry && moduleIds.some((id) => id.endsWith(`/src/i18n/${language}/words.ts`)),
        );
        return `data-words="${wordsChunk === undefined ? '' : filesToPreload(wordsChunk, chunks).join(' ')}"`;
      }),
  },
};

/** A chunk and its direct and indirect imports, without those that the page loads anyway. */
function filesToPreload(
  chunk: Rolldown.OutputChunk,
  chunks: readonly Rolldown.OutputChunk[],
): readonly string[] {
  const imported = chunks.filter(
    ({ fileName, isEntry }) => !isEntry && chunk.imports.includes(fileName),
  );
  return [...new Set([chunk.fileName, ...imported.flatMap((one) => filesToPreload(one, chunks))])];
}

export const firstPaintPlugins = [prerenderPlugin, preloadWordsPlugin];
