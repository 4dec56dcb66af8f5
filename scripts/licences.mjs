/** Writes the licences of everything that a build contains into one text. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

export const LICENCES_FILE = 'licences.txt';

/** @typedef {{ name: string, version: string, identifier: string, text: string }} BundledPackage */

/** Fonts are not modules, so they are listed here, with the changes that the build makes. */
const FONTS = {
  '@fontsource-variable/inter': 'The page has subsets of Inter.',
  '@fontsource-variable/jetbrains-mono': 'The page has subsets of JetBrains Mono.',
  '@fontsource-variable/source-serif-4':
    'The font Raftarium Text is a subset of Source Serif 4.\n© 2014–2021 Adobe Systems Incorporated, with Reserved Font Name “Source”.',
};

/** Finds the file as an import does, because a commit that is built for a comparison has no packages of its own. */
const readPackageFile = (/** @type {string} */ path) =>
  readFileSync(createRequire(import.meta.url).resolve(path), 'utf8');

/** @returns {BundledPackage[]} */
const listFonts = () =>
  Object.entries(FONTS).map(([name, note]) => {
    const { version, license } = JSON.parse(readPackageFile(`${name}/package.json`));
    const text = `${note}\n\n${readPackageFile(`${name}/LICENSE`).trim()}`;
    return { name, version, identifier: license, text };
  });

/** Returns the folder of the package `name`, as a module in the folder `from` finds it. */
function findPackage(/** @type {string} */ name, /** @type {string} */ from) {
  const folders = createRequire(join(from, 'index.js')).resolve.paths(name) ?? [];
  const found = folders.map((folder) => join(folder, name)).find((folder) => existsSync(folder));
  if (found === undefined) throw new Error(`The bundled package ${name} is not installed.`);
  return found;
}

/** Returns the folder of a module's package, if it has one. The bundler's own helpers have ids such as `\0vite/…`. */
function packageOf(/** @type {string} */ id) {
  const tool = /^.?(vite|rolldown)[/:]/.exec(id)?.[1];
  if (tool) return [findPackage(tool, findPackage('vite', import.meta.dirname))];
  const folder = /^\w*:?[\\/].*node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/.][^\\/]*/.exec(id)?.[0];
  return folder === undefined ? [] : [join(folder)];
}

const readManifest = (/** @type {string} */ folder) =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

/**
 * Returns the folders of the packages in a bundle. If a package has a dependency that no module imports, it may have
 * that code in its own files, as d3-array has internmap, so that dependency is included too.
 *
 * @param {import('vite').Rolldown.OutputBundle} bundle
 * @param {Iterable<string>} importedIds
 */
function findBundledPackages(bundle, importedIds) {
  const ids = Object.values(bundle).flatMap((file) =>
    file.type === 'chunk' ? file.moduleIds : [],
  );
  const imported = new Set([...importedIds].flatMap(packageOf));
  const libraries = new Set(ids.filter((id) => id.includes('node_modules')).flatMap(packageOf));
  for (const folder of libraries) {
    const names = Object.keys(readManifest(folder).dependencies ?? {});
    for (const name of names.filter((one) => !one.startsWith('@types/'))) {
      const dependency = findPackage(name, folder);
      if (!imported.has(dependency)) libraries.add(dependency);
    }
  }
  return [...libraries, ...ids.flatMap(packageOf)];
}

/** @returns {BundledPackage} */
function describePackage(/** @type {string} */ folder) {
  const { name, version, license } = readManifest(folder);
  return { name, version, identifier: license, text: readLicence(name, folder).trim() };
}

/** The packages that have no licence file, with the sources whose first comments hold their notices. */
const NOTICES_IN_SOURCES = new Map([
  ['@bufbuild/protobuf', ['dist/esm/wire/binary-encoding.js', 'dist/esm/wire/varint.js']],
]);

function readLicence(/** @type {string} */ name, /** @type {string} */ folder) {
  const read = (/** @type {string} */ file) => readFileSync(join(folder, file), 'utf8');
  const file = readdirSync(folder).find((one) => /^(?:licen[cs]e|copying)/i.test(one));
  // Vite's file goes on with the packages that only its build tools contain.
  if (file !== undefined) return read(file).split('# Licenses of bundled')[0] ?? '';
  const notices = NOTICES_IN_SOURCES.get(name)?.map((one) => /^(?:\/\/.*\n)+/.exec(read(one))?.[0]);
  if (!notices?.every(Boolean)) throw new Error(`The bundled package ${name} has no licence file.`);
  return notices.join('\n').replaceAll(/^\/\/ ?/gm, '');
}

function formatLicences(/** @type {BundledPackage[]} */ packages) {
  const sections = packages.map(
    ({ name, version, identifier, text }) => `${name} ${version} (${identifier})\n\n${text}`,
  );
  const introduction = `Raftarium\n\n${readFileSync('LICENSE', 'utf8').trim()}

Raftarium includes the packages below. Their source code is published on npm under these names and versions.`;
  return `${[introduction, ...sections].join(`\n\n${'-'.repeat(80)}\n\n`)}\n`;
}

/**
 * Emits `licences.txt`. The page in a single file gets the text as the template `licences` instead.
 *
 * @param {'site' | 'file' | 'programs'} output
 * @returns {import('vite').Plugin}
 */
export function licencesPlugin(output) {
  /** @type {Set<string>} */
  const folders = new Set();
  // Each worker is built separately, before the page's bundle is complete.
  /** @type {import('vite').Plugin} */
  const workerPlugin = {
    name: 'worker-licences',
    generateBundle(_, bundle) {
      for (const folder of findBundledPackages(bundle, this.getModuleIds())) folders.add(folder);
    },
  };
  return {
    name: 'licences',
    apply: 'build',
    config: () => ({ worker: { plugins: () => [workerPlugin] } }),
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const page = bundle['index.html'];
        const all = new Set([...folders, ...findBundledPackages(bundle, this.getModuleIds())]);
        const packages = [...all]
          .map(describePackage)
          .toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
        const text = formatLicences([...(output === 'programs' ? [] : listFonts()), ...packages]);
        if (output === 'file' && page?.type === 'asset') {
          const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
          page.source = String(page.source).replace(
            '</body>',
            () => `<template id="licences">${escaped}</template></body>`,
          );
        } else {
          // The byte order mark gives the encoding, which many servers do not send for a text file.
          this.emitFile({ type: 'asset', fileName: LICENCES_FILE, source: `\uFEFF${text}` });
        }
      },
    },
  };
}
