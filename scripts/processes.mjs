/** Builds the programs of src/node/http and runs one: `node scripts/processes.mjs cluster …`. */
import { fork } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';

const CACHE = 'node_modules/.cache/http';
const PROGRAMS = {
  node: 'src/node/cli/node.ts',
  cluster: 'src/node/cli/cluster.ts',
  demo: 'src/node/cli/demo.ts',
  etcd: 'src/node/cli/etcd.ts',
};

/**
 * Builds all programs, and others if given. Returns the folder with `node.js` and the rest. Safe to run several times
 * at once.
 */
export async function buildPrograms(/** @type {Record<string, string>} */ others = {}) {
  const folder = join(CACHE, randomUUID());
  const output = await build({
    configFile: false,
    logLevel: 'warn',
    // One file with all libraries starts faster.
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: folder,
      copyPublicDir: false,
      rolldownOptions: { input: { ...PROGRAMS, ...others } },
    },
  });
  const chunks = 'output' in output ? output.output : [];
  const hash = createHash('sha256').update(
    JSON.stringify(chunks.map((chunk) => 'code' in chunk && chunk.code)),
  );
  const place = join(CACHE, hash.digest('hex').slice(0, 16));
  if (existsSync(place)) rmSync(folder, { recursive: true });
  else renameSync(folder, place);
  return place;
}

/** Serves the page as long as this program runs. Returns its address. */
async function servePage() {
  const child = fork(join(import.meta.dirname, 'serving', 'dev.mjs'));
  const [url] = await once(child, 'message');
  child.unref();
  child.channel?.unref();
  return String(url);
}

if (import.meta.url === pathToFileURL(argv[1] ?? '').href) {
  const [program = 'node'] = argv.splice(2, 1);
  const file = join(await buildPrograms(), `${program}.js`);
  const hasPage = argv.some((word) => /^(?:--page\b.*|--help|-h)$/.test(word));
  if (program === 'etcd' && !hasPage) argv.push('--page', await servePage());
  argv[1] = file;
  await import(pathToFileURL(file).href);
}
