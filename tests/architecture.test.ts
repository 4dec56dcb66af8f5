import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize, sep } from 'node:path';
import { describe, expect, it } from 'vitest';

/** Allowed imports for each layer. Layers that are not listed may import anything. */
const LAYERS: Readonly<Record<string, readonly string[]>> = {
  raft: [],
  edits: ['raft'],
  mistakes: ['raft', 'edits'],
  kv: [],
  server: ['raft', 'kv'],
  http: ['raft', 'kv', 'server'],
  simulation: ['raft', 'edits', 'mistakes', 'kv', 'server'],
  lab: ['raft', 'edits', 'mistakes', 'server', 'simulation'],
  safety: ['raft', 'kv', 'server', 'simulation'],
  search: ['raft', 'edits', 'server', 'simulation', 'safety', 'lab'],
  history: ['raft', 'edits', 'mistakes', 'kv', 'server', 'simulation', 'safety'],
  explain: ['raft', 'edits', 'mistakes', 'server', 'simulation', 'safety', 'history'],
  scenarios: ['raft', 'mistakes', 'kv', 'server', 'simulation', 'safety', 'history'],
  observed: ['raft', 'kv', 'server', 'simulation'],
  live: ['raft', 'kv', 'server', 'simulation', 'safety', 'history', 'observed'],
  traces: ['server', 'raft', 'simulation'],
  judge: ['raft', 'mistakes', 'safety', 'traces'],
  recorded: 'raft kv server simulation safety history observed traces judge'.split(' '),
  i18n: 'raft edits mistakes kv server simulation lab safety search history explain scenarios traces judge'.split(
    ' ',
  ),
  etcd: 'raft kv server http traces judge recorded'.split(' '),
  exports: 'raft server simulation history i18n traces judge'.split(' '),
  element: [],
  store:
    'raft edits mistakes kv server simulation safety history explain scenarios live traces judge recorded i18n'.split(
      ' ',
    ),
};

const CORE =
  'raft edits mistakes kv server simulation lab safety history explain scenarios observed live traces judge recorded'.split(
    ' ',
  );

interface Import {
  readonly file: string;
  readonly target: string;
  /** True for imports that disappear at run time. */
  readonly typesOnly: boolean;
}

const layerOf = (file: string): string => file.split('/')[1] ?? '';

/** The source without comments and strings, which can contain any word. */
function codeOf(file: string): string {
  return readFileSync(file, 'utf8')
    .replaceAll(/\/\*[\s\S]*?\*\/|(?<!:)\/\/.*$/gm, '')
    .replaceAll(/'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/g, "''");
}

/** Static imports, and dynamic ones such as `import('./x.js')`. */
const IMPORT =
  /(?:(?:^|\n)(?:import|export)\s+(?<clause>[^'"]*?from\s+)?|\bimport\(\s*)['"](?<path>\.[^'"]*)['"]/g;

function importsOf(file: string): readonly Import[] {
  return [...readFileSync(file, 'utf8').matchAll(IMPORT)].flatMap(({ groups }) => {
    const path = normalize(join(dirname(file), groups?.['path'] ?? '')).replaceAll(sep, '/');
    const target = [path, path.replace(/\.js$/, '.ts'), path.replace(/\.js$/, '.tsx')].find(
      (candidate) => existsSync(candidate),
    );
    if (target === undefined) throw new Error(`${file} imports ${path}, which does not exist`);
    const clause = groups?.['clause'] ?? '';
    const names = /\{(?<names>[^}]*)\}/.exec(clause)?.groups?.['names']?.split(',') ?? [];
    const typesOnly =
      clause.startsWith('type ') ||
      (names.length > 0 && names.every((name) => /^\s*(?:type\s|$)/.test(name)));
    return [{ file, target, typesOnly }];
  });
}

const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.tsx?$/.test(file))
  .map((file) => `src/${file.replaceAll(sep, '/')}`);
const imports = files.flatMap(importsOf);
const named = ({ file, target }: Import) => `${file} imports ${target}`;

/** A chain of imports that leads from a file back to itself, if there is one. */
function cycleFrom(file: string, way: readonly string[] = [], done = new Set<string>()): string[] {
  if (way.includes(file)) return [...way.slice(way.indexOf(file)), file];
  if (done.has(file)) return [];
  for (const { target } of imports.filter((one) => one.file === file)) {
    const cycle = cycleFrom(target, [...way, file], done);
    if (cycle.length > 0) return cycle;
  }
  done.add(file);
  return [];
}

describe('the layers', () => {
  it('are all there to be looked at', () => {
    expect(new Set(files.map(layerOf))).toEqual(
      new Set([...Object.keys(LAYERS), 'views', 'main.tsx']),
    );
    expect(imports.length).toBeGreaterThan(files.length);
    expect(imports.map(named)).toContain(
      'src/app/shell/idle-setup.ts imports src/app/store/console.ts',
    );
  });

  it.each(Object.entries(LAYERS))('%s imports only: %j', (layer, allowed) => {
    const wrong = imports
      .filter(({ file }) => layerOf(file) === layer)
      .filter(({ target }) => layerOf(target) !== layer && !allowed.includes(layerOf(target)));
    expect(wrong.map(named)).toEqual([]);
  });

  it('below speak with i18n in types only', () => {
    const wrong = imports.filter(
      ({ file, target, typesOnly }) =>
        layerOf(file) === 'i18n' && layerOf(target) !== 'i18n' && !typesOnly,
    );
    expect(wrong.map(named)).toEqual([]);
  });

  it('of the page do not know that of the processes', () => {
    const wrong = imports.filter(
      ({ file, target }) =>
        !['http', 'etcd'].includes(layerOf(file)) && ['http', 'etcd'].includes(layerOf(target)),
    );
    expect(wrong.map(named)).toEqual([]);
  });

  it('have no cycles between files', () => {
    const done = new Set<string>();
    expect(
      files.map((file) => cycleFrom(file, [], done)).filter(({ length }) => length > 0),
    ).toEqual([]);
  });
});

it('Every style sheet belongs to something that imports it', () => {
  const sheets = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.css'))
    .map((file) => `src/${file.replaceAll(sep, '/')}`);
  const among = sheets.flatMap((sheet) =>
    Array.from(readFileSync(sheet, 'utf8').matchAll(/@import '([^']*)'/g), ([, path = '']) =>
      join(dirname(sheet), path).replaceAll(sep, '/'),
    ),
  );
  const used = new Set([...among, ...imports.map(({ target }) => target)]);
  expect(used.size).toBeGreaterThan(0);
  expect(sheets.filter((sheet) => !used.has(sheet))).toEqual([]);
});

describe('the core', () => {
  const core = files.filter((file) => CORE.includes(layerOf(file)));

  it.each(core)('%s knows neither clock nor dice nor page', (file) => {
    const foreign =
      /\b(?:Date|performance|setTimeout|setInterval|queueMicrotask|window|document(?!:)|process|Promise|fetch|crypto)\b|\bMath\.random\b/g;
    expect(codeOf(file).match(foreign)).toBeNull();
  });

  it.each(core)('%s imports nothing from outside', (file) => {
    const outside = [...readFileSync(file, 'utf8').matchAll(/\bfrom '(?<name>[^.'][^']*)'/g)];
    expect(outside.map(({ groups }) => groups?.['name'])).toEqual([]);
  });
});
