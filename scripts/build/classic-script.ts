import { build } from 'vite';

/** Bundles a module and its imports into one classic script. Its exports go into the global variable `name`. */
export async function buildClassicScript(
  entry: string,
  name: string,
  target: string,
  { minify = true } = {},
): Promise<string> {
  const output = await build({
    configFile: false,
    logLevel: 'warn',
    // Vite leaves this to a library's user, but a script has none.
    define: { 'process.env.NODE_ENV': '"production"' },
    // The page's own JSX runtime would bring all of React with it.
    oxc: { jsx: { importSource: 'react' } },
    build: {
      target,
      minify,
      write: false,
      copyPublicDir: false,
      lib: { entry, name, formats: ['iife'] },
      rolldownOptions: { experimental: { attachDebugInfo: 'none' }, output: { comments: false } },
    },
  });
  const [chunk] = [output].flat().flatMap((one) => ('output' in one ? one.output : []));
  if (chunk?.type !== 'chunk') throw new Error(`${entry} was not built`);
  return chunk.code;
}
