/*
 * Makes the page's two symbol fonts. The font packages in node_modules have only Latin text, so this script needs the
 * complete fonts. Debian has them in fonts-inter-variable and fonts-jetbrains-mono.
 *
 *   node scripts/symbol-fonts.mjs Inter-roman.var.ttf JetBrainsMono-Regular.ttf
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { argv } from 'node:process';
import subsetFont from 'subset-font';

/** Each symbol must be in at least one of the two fonts, and within their `unicode-range` in `fonts.css`. */
const SYMBOLS = '←↑→↓↔∅∈∉≠≤≥⌈⌉⌊⌋⌘␣□△▼✓';

const [sansPath = '', monoPath = ''] = argv.slice(2);

const MONO_OPTIONS = {
  targetFormat: /** @type {const} */ ('woff2'),
  keepFeatures: [],
  noHinting: true,
};
const SANS_OPTIONS = { ...MONO_OPTIONS, variationAxes: { wght: { min: 400, max: 700 } } };

for (const { name, path, options } of [
  { name: 'sans', path: sansPath, options: SANS_OPTIONS },
  { name: 'mono', path: monoPath, options: MONO_OPTIONS },
])
  writeFileSync(
    `src/app/ui/styles/fonts/symbols-${name}.woff2`,
    await subsetFont(readFileSync(path), SYMBOLS, options),
  );
