import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { pid } from 'node:process';
import subsetFont from 'subset-font';
import type { Plugin } from 'vite';

const characterRange = (from: number, to: number) =>
  String.fromCodePoint(...Array.from({ length: to - from + 1 }, (_, i) => from + i));

/** Characters shown in these fonts: western letters, dashes, quotation marks, the ellipsis and the minus sign. */
export const USED_CHARACTERS = `${characterRange(0x20, 0x7e)}${characterRange(0xa0, 0xff)}${characterRange(0x2010, 0x2026)}−`;

/** Lightest and boldest weight in the style sheets. */
const USED_WEIGHTS = { min: 400, max: 700 };

/**
 * OpenType features: kerning, standard ligatures, the glyphs of each weight, and digits of equal width. Half of the code
 * font is ligatures for operators, which the page does not show.
 */
const USED_FEATURES = ['kern', 'liga', 'rvrn', 'tnum'];

const SUBSET_OPTIONS = { variationAxes: { wght: USED_WEIGHTS }, keepFeatures: USED_FEATURES };

/**
 * A subset is a modified version, which may not use a reserved font name, such as Source. Each new name is as long as the
 * old one, so it can replace that name in place.
 */
const NEW_NAMES = { 'Source Serif 4': 'Raftarium Text', SourceSerif4: 'RaftariumTxt' };

const toUtf16 = (name: string): string => Buffer.from(name, 'utf16le').swap16().toString('latin1');

async function subsetAndRename(font: Buffer): Promise<Buffer> {
  const plain = await subsetFont(font, USED_CHARACTERS, {
    ...SUBSET_OPTIONS,
    targetFormat: 'sfnt',
  });
  const renamed = Object.entries(NEW_NAMES).reduce(
    (bytes, [old, name]) => bytes.replaceAll(toUtf16(old), toUtf16(name)),
    plain.toString('latin1'),
  );
  // Subsetting again corrects the checksums, and compresses the font.
  const options = { keepFeatures: USED_FEATURES, targetFormat: 'woff2' } as const;
  return subsetFont(Buffer.from(renamed, 'latin1'), USED_CHARACTERS, options);
}

const CACHE_FOLDER = 'node_modules/.cache/fonts';

/** Returns the subset of a font. The result is cached on disk, because subsetting takes a third of a build's time. */
async function subsetFontCached(font: Buffer): Promise<Buffer> {
  const hash = createHash('sha256')
    .update(font)
    .update(JSON.stringify([USED_CHARACTERS, SUBSET_OPTIONS, NEW_NAMES]));
  const path = `${CACHE_FOLDER}/${hash.digest('hex')}`;
  if (existsSync(path)) return readFileSync(path);
  const small = await subsetAndRename(font);
  mkdirSync(CACHE_FOLDER, { recursive: true });
  // Write atomically, because another build may read the file at any time.
  writeFileSync(`${path}.${pid}`, small);
  renameSync(`${path}.${pid}`, path);
  return small;
}

/** Removes unused characters, weights and features from the fonts, which more than halves them. */
export const subsetFontsPlugin: Plugin = {
  name: 'subset-fonts',
  apply: 'build',
  async generateBundle(_, bundle) {
    for (const file of Object.values(bundle)) {
      if (file.type !== 'asset' || !file.fileName.endsWith('.woff2')) continue;
      // The symbol fonts are already subsets.
      if (file.fileName.includes('symbols-')) continue;
      file.source = await subsetFontCached(Buffer.from(file.source));
    }
  },
};
