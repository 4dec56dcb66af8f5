import { readdirSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';
import { parse, Rule, type Node } from 'postcss';

const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.(?:css|tsx?)$/.test(file))
  .map((file) => `src/${file.replaceAll(sep, '/')}`)
  .map((file) => ({ file, text: readFileSync(file, 'utf8') }));

const matchesOf = (text: string, pattern: RegExp): string[] => text.match(pattern) ?? [];

/** A feature's folder, or a folder of the app: `features/course/lesson`, `diagrams`. */
export const ownerOf = (file: string): string =>
  /^src\/app\/((?:features\/[^/]+\/)?[^/]+)/.exec(file)?.[1] ?? '';

export const classesIn = (selector: string): string[] => matchesOf(selector, /(?<=\.)[a-z][\w-]*/g);

/** The selectors of a rule, with those of the rules around it written out. */
function selectorsOf(node: Node | undefined): string[] {
  if (node === undefined) return [''];
  const outer = selectorsOf(node.parent);
  if (!(node instanceof Rule)) return outer;
  return outer.flatMap((parent) =>
    node.selectors.map((own) =>
      own.includes('&') ? own.replaceAll('&', parent) : `${parent} ${own}`.trim(),
    ),
  );
}

export const sheets = sources
  .filter(({ file }) => file.endsWith('.css'))
  .map(({ file, text }) => {
    const selectors: string[] = [];
    const containerQueries: string[] = [];
    const importantProperties: string[] = [];
    parse(text).walk((node) => {
      if (node.type === 'rule') selectors.push(...selectorsOf(node));
      if (node.type === 'atrule' && node.name === 'container') containerQueries.push(node.params);
      if (node.type === 'decl' && node.important) importantProperties.push(node.prop);
    });
    return { file, owner: ownerOf(file), selectors, containerQueries, importantProperties };
  });

/** Every import of a sheet, by code or by another sheet. */
export const sheetImports = sources.flatMap(({ file, text }) =>
  matchesOf(text, /(?<=import ')[^']*\.css/g).map((path) => ({
    file,
    sheet: posix.join(posix.dirname(file), path),
  })),
);

const CLASS_ATTRIBUTE = /(?<=[cC]lassName=)(?:"[^"]*"|\{(?:[^{}]|\{[^{}]*\})*\})/g;

function wordsInStrings(code: string): string[] {
  return matchesOf(code, /"[^"\n]*"|'[^'\n]*'|`[^`]*`/g)
    .map((text) => text.replaceAll(/\$\{[^}]*\}/g, (part) => ` ${wordsInStrings(part).join(' ')} `))
    .flatMap((text) => matchesOf(text, /[\w-]+/g));
}

/** The classes that each file's JSX spells out. Computed ones, such as `is-${state}`, are not found. */
export const markup = sources.map(({ file, text }) => ({
  owner: ownerOf(file),
  classes: matchesOf(text, CLASS_ATTRIBUTE).flatMap(wordsInStrings),
}));
