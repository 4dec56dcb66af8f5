import { build, type Plugin } from 'vite';

/**
 * `element.js` beside the page: a script tag with its address brings `<raftarium-run>` to any other page
 * (docs/embed.md). It works as a module and as a classic script, which cannot have exports.
 */
export const elementScriptPlugin: Plugin = {
  name: 'element',
  apply: 'build',
  async generateBundle() {
    const output = await build({
      configFile: false,
      logLevel: 'warn',
      build: {
        // Lower than the page's target, because an older browser must get as far as the page's notice.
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
