/**
 * Builds what is published into `package/`: the page, the programs, the importable modules and their types. `npm pack`
 * runs it as `prepare`, and so does an install from a git address. `npm install` in a checkout runs it too but needs
 * none of it.
 */
import { spawnSync } from 'node:child_process';
import { copyFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { argv, env, execPath, exit } from 'node:process';
import { bundleForNode, CLI_ENTRY } from './bundle.mjs';

const FOLDER = 'package';

/** npm sets this for the package that it packs. */
const isPacked = env['npm_package_resolved'] !== undefined;
if (!isPacked && !argv.includes('--now')) exit();

const { build } = await import('vite');
rmSync(FOLDER, { recursive: true, force: true });

const page = join(FOLDER, 'page');
const { output } = /** @type {import('vite').Rolldown.RolldownOutput} */ (
  await build({ logLevel: 'warn', build: { outDir: page } })
);
// These copies of index.html would add about 1 MB, so the package's server generates them on request.
for (const kind of ['scenario', 'lesson']) rmSync(join(page, kind), { recursive: true });

// The page has a module for each JSON file that it loads on demand, such as a lesson. The programs use the same ones.
const builtFiles = new Map(
  output.flatMap((file) =>
    file.type === 'chunk' && file.facadeModuleId?.endsWith('.json') && file.imports.length === 0
      ? [[file.facadeModuleId, `page/${file.fileName}`]]
      : [],
  ),
);

const entries = {
  raftarium: CLI_ENTRY,
  'exports/raft': 'src/api/raft.ts',
  'exports/simulation': 'src/api/simulation.ts',
  'exports/judge': 'src/api/judge.ts',
  'exports/element': 'src/api/element/element.ts',
};
// Libraries are bundled, so that the package has no dependencies.
await bundleForNode(entries, FOLDER, { includeLibraries: true, shortensNames: true, builtFiles });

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
