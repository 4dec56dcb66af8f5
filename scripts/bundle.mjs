/** Bundles TypeScript programs for Node.js. */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { basename, isAbsolute, join, posix, resolve } from 'node:path';
import { licencesPlugin } from './licences.mjs';

/** The entry point of the `raftarium` command. */
export const CLI_ENTRY = 'src/node/cli/main.ts';

const CACHE = 'node_modules/.cache/programs';

/**
 * The latest build of a program. `startedAt` is in ms since the Unix epoch.
 *
 * @typedef {{ file: string, startedAt: number, sources: string[] }} BuildRecord
 */

/**
 * Bundles each entry into `outDir/NAME.js`. Returns the source files that were read.
 *
 * @param {Record<string, string>} entries Source files by NAME.
 * @param {string} outDir
 * @param {{ includeLibraries: boolean, shortensNames?: boolean, builtFiles?: ReadonlyMap<string, string> }} options
 * @returns {Promise<string[]>}
 */
export async function bundleForNode(
  entries,
  outDir,
  { includeLibraries, shortensNames = false, builtFiles },
) {
  // Vite is imported on demand, because loading it takes longer than most programs run.
  const { build } = await import('vite');
  /** @type {string[]} */
  let moduleIds = [];
  await build({
    configFile: false,
    logLevel: 'warn',
    // For Node.js, this entry would add 90 kB of tables for East Asian encodings, which we never decode.
    resolve: { alias: { '@exodus/bytes/encoding-browser.js': '@exodus/bytes/encoding-lite.js' } },
    // As object literals, the scenarios would be printed with one indented line for each value.
    json: { stringify: true, namedExports: false },
    ssr: includeLibraries ? { noExternal: true } : {},
    plugins: [
      builtFiles && importBuiltFilesPlugin(builtFiles),
      includeLibraries && licencesPlugin('programs'),
      // The bundler starts each module with its path. The package has no sources, so ours would lead nowhere.
      includeLibraries && {
        name: 'drop-source-paths',
        renderChunk: (code) => code.replaceAll(/^\/\/(?:#region)? src\/\S+\n/gm, ''),
      },
      {
        name: 'list-modules',
        buildEnd() {
          moduleIds = [...this.getModuleIds()];
        },
      },
    ],
    build: {
      ssr: true,
      outDir,
      emptyOutDir: false,
      ssrEmitAssets: true,
      copyPublicDir: false,
      rolldownOptions: {
        input: entries,
        output: {
          chunkFileNames: 'shared/[name]-[hash].js',
          // Editors read the documentation from the type declarations, so the bundles do not need it.
          comments: { jsdoc: false },
          // Lines and the names of functions stay, so that a stack trace can be read.
          ...(shortensNames && {
            minify: {
              compress: false,
              mangle: { keepNames: true },
              codegen: { removeWhitespace: false },
            },
          }),
        },
      },
    },
  });
  return moduleIds.filter((id) => isAbsolute(id)).map((id) => id.replace(/\?.*/, ''));
}

/**
 * Makes a bundle import modules that are already in its output folder, instead of containing them again.
 *
 * @param {ReadonlyMap<string, string>} builtFiles For each source file, its module's path in the output folder.
 * @returns {import('vite').Plugin}
 */
function importBuiltFilesPlugin(builtFiles) {
  const prefix = 'out-dir:';
  return {
    name: 'import-built-files',
    enforce: 'pre',
    async resolveId(source, importer) {
      const file = builtFiles.get((await this.resolve(source, importer))?.id ?? '');
      return file === undefined ? null : { id: prefix + file, external: true };
    },
    renderChunk: (code, { fileName }) =>
      code.replaceAll(prefix, `${posix.relative(posix.dirname(fileName), '.') || '.'}/`),
  };
}

/**
 * Returns the JavaScript file of a program, and rebuilds it first if a file that it imports has changed. Safe to call
 * from several processes at once.
 *
 * @param {string} entry
 * @returns {Promise<string>}
 */
export async function buildProgram(entry) {
  const name = basename(entry, '.ts');
  const pathHash = createHash('sha256').update(resolve(entry)).digest('hex').slice(0, 16);
  const recordFile = join(CACHE, `${name}-${pathHash}.json`);
  if (existsSync(recordFile)) {
    /** @type {BuildRecord} */
    const latest = JSON.parse(readFileSync(recordFile, 'utf8'));
    if (isUpToDate(latest)) return latest.file;
  }

  // Each build gets its own folder, because a running cluster restarts its nodes from the old one.
  const folder = resolve(CACHE, randomUUID());
  const startedAt = Date.now();
  // Raft nodes start faster if their libraries are bundled.
  const includeLibraries = resolve(entry) === resolve(CLI_ENTRY);
  const imported = await bundleForNode({ [name]: entry }, folder, { includeLibraries });
  const file = join(folder, `${name}.js`);
  const sources = [...imported, 'scripts/bundle.mjs', 'package-lock.json'];
  const draft = join(folder, 'record.json');
  writeFileSync(draft, JSON.stringify({ file, startedAt, sources }));
  renameSync(draft, recordFile);
  return file;
}

function isUpToDate(/** @type {BuildRecord} */ { file, startedAt, sources }) {
  return existsSync(file) && sources.every((source) => changedAt(source) < startedAt);
}

/**
 * Returns when a file last changed, or Infinity if it is missing. It uses `ctime`, because a moved or restored file
 * keeps its old `mtime`.
 */
function changedAt(/** @type {string} */ file) {
  return statSync(file, { throwIfNoEntry: false })?.ctimeMs ?? Infinity;
}
