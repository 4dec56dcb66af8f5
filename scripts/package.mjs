/**
 * Builds what is published into `package/`: the page, the programs, the importable modules and their types. `npm pack`
 * runs it as `prepare`, and so does an install from a git address. `npm install` in a checkout runs it too but needs
 * none of it.
 */
import { spawnSync } from 'node:child_process';
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { argv, env, execPath, exit } from 'node:process';
import { brotliCompressSync, constants } from 'node:zlib';
import { bundleForNode, CLI_ENTRY } from './bundle.mjs';

const FOLDER = 'package';

/** npm sets this for the package that it packs. */
const isPacked = env['npm_package_resolved'] !== undefined;
if (!isPacked && !argv.includes('--now')) exit();

const { build } = await import('vite');
rmSync(FOLDER, { recursive: true, force: true });

const page = join(FOLDER, 'page');
await build({ logLevel: 'warn', build: { outDir: page } });
// The package's own server answers these addresses.
for (const kind of ['scenario', 'lesson']) rmSync(join(page, kind), { recursive: true });

// Compressed together, these files take a quarter less than in npm's archive. The server unpacks them.
const assets = join(page, 'assets');
const names = readdirSync(assets).filter((name) => /\.(js|css|md)$/.test(name));
const texts = names.map((name) => [name, readFileSync(join(assets, name), 'utf8')]);
const params = { [constants.BROTLI_PARAM_QUALITY]: 11 };
writeFileSync(join(page, 'assets.json.br'), brotliCompressSync(JSON.stringify(texts), { params }));
for (const name of names) rmSync(join(assets, name));

const entries = {
  raftarium: CLI_ENTRY,
  'exports/raft': 'src/api/raft.ts',
  'exports/simulation': 'src/api/simulation.ts',
  'exports/judge': 'src/api/judge.ts',
  'exports/element': 'src/api/element/element.ts',
};
// The package has no dependencies.
await bundleForNode(entries, FOLDER, { includeLibraries: true });

const tsc = ['node_modules/typescript/bin/tsc', '-b', 'src/api'];
if (spawnSync(execPath, tsc, { stdio: 'inherit' }).status !== 0) exit(1);
for (const module of [
  'node-state',
  'node-input',
  'raft',
  'simulation',
  'judge',
  'element/element',
]) {
  const types = `node_modules/.cache/tsc/src/api/${module}.d.ts`;
  copyFileSync(types, join(FOLDER, 'exports', basename(types)));
}
