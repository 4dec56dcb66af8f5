import { build, type Plugin } from 'vite';

/**
 * Builds `element.js`, which defines `<raftarium-run>` in any page that loads it (docs/embed.md). It works as a module
 * and as a classic script, which cannot have exports.
 */
export const elementScriptPlugin: Plugin = {
  name: 'element',
  apply: 'build',
  async generateBundle() {
    const output = await build({
      configFile: false,
      logLevel: 'warn',
      build: {
        // This is lower than the page's target, so that an old browser can still show the page's "too old" notice.
        target: 'es2017',
        write: false,
        copyPublicDir: false,
        lib: { entry: 'src/api/element/element.ts', formats: ['iife'], name: 'raftariumElement' },
      },
    });
    const [chunk] = [output].flat().flatMap((one) => ('output' in one ? one.output : []));
    if (chunk?.type !== 'chunk') throw new Error('the element was not built');
    this.emitFile({ type: 'asset', fileName: 'element.js', source: chunk.code });
  },
};
