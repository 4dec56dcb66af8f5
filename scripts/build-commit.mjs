/** Builds the page as it was at a commit, for comparisons. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';

const FOLDER = resolve('.cache/sites');
const VITE = resolve('node_modules/vite/bin/vite.js');

/** @returns {never} */
export function fail(/** @type {string} */ message) {
  console.error(message);
  process.exit(2);
}

export function findCommit(/** @type {string} */ name) {
  try {
    const args = ['rev-parse', '--verify', '--quiet', `${name}^{commit}`];
    return execFileSync('git', args, { encoding: 'utf8' }).trim();
  } catch {
    return fail(`There is no commit "${name}".`);
  }
}

export function buildSite(/** @type {string} */ source, /** @type {string} */ site) {
  const args = [VITE, 'build', '--outDir', site, '--emptyOutDir', '--logLevel', 'error'];
  execFileSync(process.execPath, args, { cwd: source, stdio: 'inherit' });
  return site;
}

/** Writes the files of a commit into a folder. */
export function extractCommit(/** @type {string} */ commit, /** @type {string} */ folder) {
  mkdirSync(folder, { recursive: true });
  const archive = execFileSync('git', ['archive', commit], { maxBuffer: Infinity });
  execFileSync('tar', ['-xf', '-'], { cwd: folder, input: archive });
}

/** Builds the page at a commit with the currently installed packages, and returns its folder. The build is cached. */
export function buildCommit(/** @type {string} */ commit) {
  const site = join(FOLDER, commit);
  if (existsSync(site)) return site;
  const source = `${site}-source`;
  extractCommit(commit, source);
  renameSync(buildSite(source, join(source, 'dist')), site);
  rmSync(source, { recursive: true });
  return site;
}
