/* A symbol that the page's fonts lack comes from a font of the system, and looks different on each machine. */
import { readdirSync, readFileSync } from 'node:fs';
import subsetFont from 'subset-font';
import { parseSync, Visitor } from 'vite';
import { expect, it } from 'vitest';
import { USED_CHARACTERS } from '../scripts/build/subset-fonts.js';

const STYLES = 'src/app/ui/styles';

/** Any character beyond ASCII, except letters, invisible marks, emoji and Chinese punctuation. Those come from the system. */
const SYMBOL = /[^\0-\x7f\p{L}\p{Cf}\p{Emoji_Presentation}\u2e80-\u303f\uff00-\uffff]/gu;

/** These files recognize symbols in what people type, or write to a terminal. The page does not show their strings. */
const NOT_SHOWN =
  /^src\/(node\/|teaching\/log-questions\/reader\/|core\/edits\/tokenize)|typed-request\.ts$/;

/** Returns the strings in a source file, without its comments and regular expressions. */
function stringsIn(path: string, source: string): readonly string[] {
  if (path.endsWith('.json')) return [JSON.stringify(JSON.parse(source))];
  if (path.endsWith('.css')) return [source.replaceAll(/\/\*.*?\*\//gs, '')];
  const strings: string[] = [];
  new Visitor({
    Literal: ({ value }) => {
      if (typeof value === 'string') strings.push(value);
    },
    TemplateElement: ({ value }) => void strings.push(value.cooked ?? ''),
    JSXText: ({ value }) => void strings.push(value),
  }).visit(parseSync(path, source).program);
  return strings;
}

/** Each symbol in the page's text, with one of the files that contain it. */
const FILE_BY_SYMBOL: ReadonlyMap<string, string> = new Map(
  readdirSync('src', { recursive: true, encoding: 'utf8' })
    .map((name) => `src/${name.replaceAll('\\', '/')}`)
    .filter((path) => /\.(tsx?|json|css)$/.test(path) && !path.includes('tsconfig'))
    .filter((path) => !NOT_SHOWN.test(path))
    .flatMap((path) => {
      const source = readFileSync(path, 'utf8');
      if (source.search(SYMBOL) < 0 && !source.includes('\\u')) return [];
      const symbols = stringsIn(path, source).join('').match(SYMBOL) ?? [];
      return symbols.map((symbol) => [symbol, path] as const);
    }),
);

const subset = (font: Buffer, text: string) => subsetFont(font, text, { targetFormat: 'sfnt' });

/** Returns the page's symbols that the built page can draw with a font. An installed font supplies none. */
async function symbolsSuppliedBy(family: string): Promise<readonly string[]> {
  const rules = readFileSync(`${STYLES}/fonts.css`, 'utf8').split('@font-face');
  const rule = rules.find((one) => one.includes(`font-family: ${family};`)) ?? '';
  const url = /url\('(.*?)'\)/.exec(rule)?.[1];
  if (url === undefined) return [];
  const isPackage = url.startsWith('@');
  const [, from = '0', to = '10FFFF'] = /unicode-range: U\+(\w+)-(\w+);/.exec(rule) ?? [];
  const offered = [...FILE_BY_SYMBOL.keys()].filter((symbol) => {
    const code = symbol.codePointAt(0)!;
    const isInRange = code >= Number.parseInt(from, 16) && code <= Number.parseInt(to, 16);
    return isInRange && (!isPackage || USED_CHARACTERS.includes(symbol));
  });
  const file = readFileSync(`${isPackage ? 'node_modules' : STYLES}/${url}`);
  const font = await subset(file, offered.join(''));
  // A font lacks a symbol if its subset for that symbol is as empty as the one for a character that no font has.
  const empty = await subset(font, '\u{10FFFD}');
  const subsets = await Promise.all(offered.map((symbol) => subset(font, symbol)));
  return offered.filter((_, i) => !subsets[i]!.equals(empty));
}

it('finds the symbols in labels, markup and pseudocode', () => {
  expect([...FILE_BY_SYMBOL.keys()]).toEqual(expect.arrayContaining(['→', '•', '∉', '–', '✓']));
});

it.each(['sans', 'serif', 'mono'])(
  'The page supplies every symbol in its %s font',
  async (name) => {
    const tokens = readFileSync(`${STYLES}/tokens.css`, 'utf8');
    const families = new RegExp(`--${name}:([^;]*);`).exec(tokens)![1]!.split(',');
    const supplied = await Promise.all(families.map((family) => symbolsSuppliedBy(family.trim())));
    expect([...FILE_BY_SYMBOL].filter(([symbol]) => !supplied.flat().includes(symbol))).toEqual([]);
  },
);
