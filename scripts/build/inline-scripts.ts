import type { Plugin } from 'vite';
import { buildClassicScript } from './classic-script.js';

const INLINE_SCRIPT_TAG = /<script src="\/([^"]*\.inline\.ts)"( data-es5)?><\/script>/g;

/**
 * Replaces each tag for an `.inline.ts` file with the bundled code, which then runs while the HTML is being parsed. A
 * script marked `data-es5` is not minified, because the minifier would turn its strings into template literals.
 */
export async function inlineScripts(html: string): Promise<string> {
  let result = html;
  for (const [tag, entry = '', es5] of html.matchAll(INLINE_SCRIPT_TAG)) {
    const code = await buildClassicScript(entry, 'inlineScript', 'es2023', { minify: !es5 });
    result = result.replace(tag, () => `<script>${code.trim()}</script>`);
  }
  return result;
}

export const inlineScriptsPlugin: Plugin = {
  name: 'inline-scripts',
  transformIndexHtml: { order: 'pre', handler: inlineScripts },
  // The development server does not know that the page depends on these files.
  handleHotUpdate({ file, server }) {
    if (file.includes('/src/app/inline-scripts/')) server.ws.send({ type: 'full-reload' });
  },
};
