import type { Plugin } from 'vite';
import { buildClassicScript } from './classic-script.js';

/**
 * Builds `element.js`, which defines `<raftarium-run>` in any page that loads it (docs/embed.md). It works as a module
 * and as a classic script, which cannot have exports.
 */
export const elementScriptPlugin: Plugin = {
  name: 'element',
  apply: 'build',
  async generateBundle() {
    // The target is lower than the page's, so that an old browser can still show the page's "too old" notice.
    const source = await buildClassicScript(
      'src/api/element/element.ts',
      'raftariumElement',
      'es2017',
    );
    this.emitFile({ type: 'asset', fileName: 'element.js', source });
  },
};
