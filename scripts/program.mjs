/**
 * Runs a TypeScript program: `node scripts/program.mjs src/node/cli/judge.ts …`. Rebuilds it only if a source has changed.
 */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, readdirSync, realpathSync, renameSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { argv } from 'node:process';
import { pathToFileURL } from 'node:url';

const CACHE = 'node_modules/.cache/programs';

/** Identifies the state of all sources, which names the folder of the build. */
function stateOfSources() {
  const hash = createHash('sha256');
  for (const folder of ['src', 'scripts', 'tests', 'bench']) {
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
      const { mtimeMs, size } = statSync(join(folder, file));
      hash.update(`${file} ${mtimeMs} ${size}\n`);
    }
  }
  return hash.digest('hex').slice(0, 16);
}

/** Builds a program into a folder. Safe to run several times at once. */
async function build(/** @type {string} */ program, /** @type {string} */ place) {
  const vite = await import('vite');
  const outDir = join(CACHE, randomUUID());
  await vite.build({ logLevel: 'warn', build: { ssr: program, outDir, copyPublicDir: false } });
  try {
    renameSync(outDir, place);
  } catch (error) {
    if (!existsSync(place)) throw error;
    rmSync(outDir, { recursive: true });
  }
}

const [program = ''] = argv.splice(2, 1);
const name = basename(program, '.ts');
const place = join(CACHE, `${name}-${stateOfSources()}`);
if (!existsSync(place)) await build(program, place);
// Programs compare this path with their own address, which has links resolved.
argv[1] = join(realpathSync(place), `${name}.js`);
await import(pathToFileURL(argv[1]).href);
