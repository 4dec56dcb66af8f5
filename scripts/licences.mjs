/** Writes the licences of everything that a build contains into one text. Vite finds the bundled packages. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const LICENCES_FILE = 'licences.txt';
const VITE_LIST = 'licences.json';

/** @typedef {{ name: string, version: string, identifier?: string, text?: string }} BundledPackage */

/** Vite lists only scripts, so the page's fonts are listed here, with the changes that the build makes. */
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

function formatLicences(/** @type {BundledPackage[]} */ packages) {
  const sections = packages.map(({ name, version, identifier = '', text }) => {
    if (text === undefined) throw new Error(`The bundled package ${name} has no licence file.`);
    return `${name} ${version} (${identifier})\n\n${text}`;
  });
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
export const licencesPlugin = (output) => ({
  name: 'licences',
  apply: 'build',
  config: () => ({ build: { license: { fileName: VITE_LIST } } }),
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const [list, page] = [bundle[VITE_LIST], bundle['index.html']];
      if (list?.type !== 'asset') throw new Error('Vite has not listed the bundled packages.');
      delete bundle[VITE_LIST];
      const fonts = output === 'programs' ? [] : listFonts();
      const text = formatLicences([...fonts, ...JSON.parse(String(list.source))]);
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
});
