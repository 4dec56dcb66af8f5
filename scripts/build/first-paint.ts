import { join } from 'node:path';
import { runnerImport, type Plugin, type Rolldown } from 'vite';
import { LANGUAGE_NAMES } from '../../src/i18n/languages.js';
import { buildClassicScript } from './classic-script.js';
import { inlineScriptsPlugin } from './inline-scripts.js';

/** Replaces CSS imports with empty modules, because prerendering needs only the markup. */
const withoutStyles: Plugin = {
  name: 'without-styles',
  enforce: 'pre',
  resolveId: (id) => (id.endsWith('.css') ? '\0no-styles' : null),
  load: (id) => (id === '\0no-styles' ? '' : null),
};

/**
 * Puts the bar, headline, controls and opening cluster into the built HTML, so that they appear before any other file
 * has loaded. The normal components draw them; `first-view.inline.ts` chooses among the templates.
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
      // The templates are those of a first visit. Reading the `localStorage` of Node.js would also print a warning.
      for (const name of ['localStorage', 'sessionStorage'])
        Reflect.deleteProperty(globalThis, name);
      const entry = join(import.meta.dirname, 'shell.tsx');
      const { module } = await runnerImport<typeof import('./shell.js')>(entry, {
        configFile: false,
        plugins: [withoutStyles],
      });
      Reflect.deleteProperty(globalThis, 'window');
      const cluster = join(import.meta.dirname, 'opening-cluster.tsx');
      const script = await buildClassicScript(cluster, 'openingCluster', 'es2023');
      return html
        .replace('<!-- templates -->', () => module.firstPaintTemplates)
        .replace('<!-- opening cluster -->', () => `<script>${script}</script>`);
    },
  },
};

const LESSON_FILE = /\/scenarios\/(?:lessons|tests|questions)\/([\w-]+)\.json$/;

/** The modules that the page will import, by the reason for it. `first-view.inline.ts` chooses among the reasons. */
const MODULES_BY_NEED: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    Object.keys(LANGUAGE_NAMES).map((language) => [language, `/src/i18n/${language}/words.ts`]),
  ),
  link: '/src/app/navigation/index.ts',
  lesson: '/src/app/features/course/lesson/index.ts',
  scenario: '/src/app/features/course/scenarios/index.ts',
};

/**
 * Lists the files for each language and each kind of address in the HTML, so that they load in parallel with the main
 * scripts. Otherwise each of them would be requested only after the one that imports it has run.
 */
const preloadPlugin: Plugin = {
  name: 'preload',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle = {} }) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const initial = chunks
        .filter(({ isEntry }) => isEntry)
        .flatMap((one) => filesOf(one, chunks));
      const lists: Record<string, readonly string[]> = {};
      for (const chunk of chunks) {
        const files = filesOf(chunk, chunks).filter((file) => !initial.includes(file));
        for (const need of chunk.moduleIds.flatMap(needsServedBy))
          lists[need] = [...new Set([...(lists[need] ?? []), ...files])];
      }
      return html.replace('data-files="{}"', () => `data-files='${JSON.stringify(lists)}'`);
    },
  },
};

function needsServedBy(moduleId: string): readonly string[] {
  const lesson = LESSON_FILE.exec(moduleId)?.[1];
  if (lesson !== undefined) return [`lesson/${lesson}`];
  return Object.entries(MODULES_BY_NEED).flatMap(([need, path]) =>
    moduleId.endsWith(path) ? need : [],
  );
}

/** A chunk, its direct and indirect imports, and their style sheets. */
function filesOf(
  chunk: Rolldown.OutputChunk,
  chunks: readonly Rolldown.OutputChunk[],
): readonly string[] {
  const found = new Set([chunk]);
  for (const { imports } of found)
    for (const other of chunks) if (imports.includes(other.fileName)) found.add(other);
  return [...found].flatMap(({ fileName, viteMetadata }) => [
    fileName,
    ...(viteMetadata?.importedCss ?? []),
  ]);
}

const MAIN_SCRIPT_TAG =
  /<(?:script type="module"|link rel="modulepreload")[^>]* (?:src|href)="([^"]*)">(?:<\/script>)?/g;

/**
 * Replaces Vite's tags for the main scripts with a list, so that the inline scripts decide when to request them.
 * The browser's preload scanner would request the file of any tag at once.
 */
const mainScriptsPlugin: Plugin = {
  name: 'main-scripts',
  apply: (_, { command, mode }) => command === 'build' && mode !== 'file',
  transformIndexHtml: {
    order: 'post',
    handler(html) {
      const scripts = Array.from(html.matchAll(MAIN_SCRIPT_TAG), ([, path]) => path);
      return html
        .replaceAll(MAIN_SCRIPT_TAG, '')
        .replace('content="[]"', () => `content='${JSON.stringify(scripts)}'`);
    },
  },
};

export const firstPaintPlugins = [
  inlineScriptsPlugin,
  prerenderPlugin,
  preloadPlugin,
  mainScriptsPlugin,
];
