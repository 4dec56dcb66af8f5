import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize, sep } from 'node:path';
import { describe, expect, it } from 'vitest';

/** Each group may import from the groups in its list. */
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  core: [],
  teaching: ['core'],
  external: ['core'],
  formats: ['core', 'teaching', 'external'],
  i18n: ['core', 'teaching', 'external', 'formats'],
  app: ['core', 'teaching', 'external', 'formats', 'i18n'],
  node: ['core', 'teaching', 'external', 'formats', 'i18n'],
  api: ['core', 'teaching', 'external', 'formats', 'i18n'],
};

/** Within these folders, each part imports only from the parts before it. */
const FOLDERS: Readonly<Record<string, readonly string[]>> = {
  core: ['util', 'raft', 'kv', 'server', 'edits', 'simulation', 'safety', 'history'],
  teaching: [
    'scenarios',
    'log-questions',
    'explain',
    'episodes',
    'annotations',
    'spans',
    'replication',
    'story',
    'headline',
    'bug-lab',
    'model-check',
    'trials',
    'comparison',
  ],
  app: ['store', 'ui', 'urls', 'diagrams', 'features', 'navigation', 'inline-scripts', 'shell'],
  node: [
    'terminal',
    'transport',
    'dialect',
    'processes',
    'http',
    'observed',
    'etcd',
    'check',
    'watch',
    'cli',
  ],
  'app/store': [
    'util',
    'state',
    'modes',
    'playback',
    'undo',
    'actions',
    'store.ts',
    'runs',
    'live-cluster',
    'console-api.ts',
  ],
  'app/diagrams': [
    'diagram-layers.ts',
    'message-text',
    'timeline',
    'headline',
    'subject',
    'stage',
    'log',
    'space-time',
    'replication',
  ],
  'app/features': [
    'controls',
    'panels',
    'real-systems',
    'course',
    'presenting',
    'explore',
    'sharing',
    'teacher-tools',
  ],
  'app/features/controls': [
    'branches',
    'why',
    'playback',
    'send',
    'timers',
    'members',
    'capabilities',
    'trials',
    'setup',
    'faults',
    'predict',
    'actions',
  ],
  'app/features/panels': [
    'server-knowledge',
    'inspect',
    'story',
    'roles',
    'rules',
    'safety',
    'violations',
    'values',
    'help',
  ],
  'app/features/real-systems': ['recordings', 'live-cluster'],
  'app/features/course': ['progress', 'submit-result', 'scenarios', 'comparison', 'lesson'],
  'app/features/explore': ['open-files', 'gallery', 'log-questions', 'break-it'],
  'app/features/presenting': ['my-classes', 'class', 'presenter'],
  'app/features/sharing': ['export', 'hand-out', 'share', 'embed'],
  'app/features/teacher-tools': ['lesson-editor', 'class-editor', 'marking'],
};

interface Import {
  readonly file: string;
  readonly target: string;
  /** True for imports that disappear at run time. */
  readonly typesOnly: boolean;
  readonly isDynamic: boolean;
}

const groupOf = (file: string): string => file.split('/')[1] ?? '';
const featureOf = (file: string) => /^src\/app\/features\/([^/]+\/[^/]+)/.exec(file)?.[1];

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
  return [...readFileSync(file, 'utf8').matchAll(IMPORT)].flatMap(({ 0: text, groups }) => {
    const path = normalize(join(dirname(file), groups?.['path'] ?? '')).replaceAll(sep, '/');
    // Vite imports such a file as text or as a data URL, not as code.
    if (/\?(raw|inline)$/.test(path)) return [];
    const target = [path, path.replace(/\.js$/, '.ts'), path.replace(/\.js$/, '.tsx')].find(
      (candidate) => existsSync(candidate),
    );
    if (target === undefined) throw new Error(`${file} imports ${path}, which does not exist`);
    const clause = groups?.['clause'] ?? '';
    const names = /\{(?<names>[^}]*)\}/.exec(clause)?.groups?.['names']?.split(',') ?? [];
    const typesOnly =
      clause.startsWith('type ') ||
      (names.length > 0 && names.every((name) => /^\s*(?:type\s|$)/.test(name)));
    return [{ file, target, typesOnly, isDynamic: text.startsWith('import(') }];
  });
}

const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.tsx?$/.test(file))
  .map((file) => `src/${file.replaceAll(sep, '/')}`);
const imports = files.flatMap(importsOf);
const named = ({ file, target }: Import) => `${file} imports ${target}`;

/** A chain of imports, static or dynamic, that leads from a file back to itself, if there is one. */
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

describe('the imports in src', () => {
  it('are found in all eight groups', () => {
    expect(new Set(files.map(groupOf))).toEqual(new Set([...Object.keys(GROUPS), 'main.tsx']));
    expect(imports.length).toBeGreaterThan(files.length);
    expect(imports.some(({ isDynamic }) => isDynamic)).toBe(true);
  });

  it.each(Object.entries(GROUPS))('lead from %s only to %j', (group, allowed) => {
    const wrong = imports
      .filter(({ file, target }) => groupOf(file) === group && target.startsWith('src/'))
      .filter(({ target }) => ![group, ...allowed].includes(groupOf(target)));
    expect(wrong.map(named)).toEqual([]);
  });

  it.each(Object.entries(FOLDERS))('within %s follow the order %j', (folder, order) => {
    const prefix = `src/${folder}/`;
    const isInside = (file: string) => file.startsWith(prefix);
    const partOf = (file: string) => file.slice(prefix.length).split('/')[0] ?? '';
    expect(new Set(files.filter(isInside).map(partOf))).toEqual(new Set(order));
    const wrong = imports
      .filter(({ file, target }) => isInside(file) && isInside(target))
      .filter(({ file, target }) => order.indexOf(partOf(target)) > order.indexOf(partOf(file)));
    expect(wrong.map(named)).toEqual([]);
  });

  it('load a feature on demand only through its lazy.ts', () => {
    const wrong = imports.filter(
      ({ file, target, isDynamic }) =>
        isDynamic && featureOf(target) !== undefined && featureOf(file) !== featureOf(target),
    );
    expect(wrong.map(named)).toEqual([]);
  });

  it('bring only types into i18n', () => {
    const wrong = imports.filter(
      ({ file, target, typesOnly }) =>
        groupOf(file) === 'i18n' && groupOf(target) !== 'i18n' && !typesOnly,
    );
    expect(wrong.map(named)).toEqual([]);
  });

  it('have no cycles, not even through a file that is loaded on demand', () => {
    const done = new Set<string>();
    expect(
      files.map((file) => cycleFrom(file, [], done)).filter(({ length }) => length > 0),
    ).toEqual([]);
  });
});

/** Lists the files that are loaded together with an entry file. */
function listInitialFiles(entry = 'src/main.tsx'): readonly string[] {
  // A set also visits what is added during the loop.
  const loaded = new Set([entry]);
  const staticImports = imports.filter(({ isDynamic, typesOnly }) => !isDynamic && !typesOnly);
  for (const file of loaded) {
    for (const { target } of staticImports.filter((one) => one.file === file)) loaded.add(target);
  }
  return [...loaded];
}

it('the initial bundle does not have the validators of run files', () => {
  expect(listInitialFiles()).not.toContain('src/core/history/json-validators.ts');
});

it('the initial bundle does not have the scales of D3', () => {
  const large = /import \{[^}]*\bscale\w+\b[^}]*\} from 'd3'/;
  const sources = listInitialFiles().filter((file) => files.includes(file));
  expect(sources.filter((file) => large.test(readFileSync(file, 'utf8')))).toEqual([]);
});

it('the Scenarios sheet waits neither for the scenarios nor for its search', () => {
  const loaded = listInitialFiles('src/app/features/explore/gallery/scenario-gallery.tsx');
  expect(loaded.filter((file) => /load-scenario|gallery-search/.test(file))).toEqual([]);
});

/** For each folder of migrations, the only files that may import from it. */
const MIGRATION_READERS: Readonly<Record<string, readonly string[]>> = {
  'src/formats/migrations/runs/': ['src/formats/class-file.ts', 'src/formats/run-file.ts'],
  'src/formats/migrations/records/': [
    'src/app/features/course/progress/lesson-id.ts',
    'src/app/features/course/progress/load-progress.ts',
    'src/app/features/presenting/my-classes/import-old-class.ts',
    'src/app/features/presenting/my-classes/storage-keys.ts',
    'src/app/store/runs/saved-browser-tab.ts',
    'src/app/store/state/preferences.ts',
    'src/formats/parse-result-line.ts',
  ],
};

const isMigration = (file: string): boolean => file.startsWith('src/formats/migrations/');

describe('old formats', () => {
  it('are imported only by their readers', () => {
    const readers = imports
      .filter(({ file, target }) => isMigration(target) && !isMigration(file))
      .map(({ file, target }) => `${file} reads ${dirname(target)}/`);
    const allowed = Object.entries(MIGRATION_READERS).flatMap(([folder, readers]) =>
      readers.map((file) => `${file} reads ${folder}`),
    );
    expect(new Set(readers)).toEqual(new Set(allowed));
  });

  it('of runs stay out of the initial bundle', () => {
    expect(listInitialFiles().filter((file) => file.includes('/migrations/runs/'))).toEqual([]);
  });

  it('are the only reason to compare a file’s version', () => {
    const version = String.raw`(?:\.raftarium|\b(?:raftarium|\w*[fF]ileVersion\w*|\w*FILE_VERSION|version))\b`;
    const comparison = new RegExp(
      String.raw`${version}\)* (?:[<>]=? |[!=]== \d)| [<>]=? ${version}| [!=]== \w*FILE_VERSION`,
    );
    const comparing = files.filter((file) => !isMigration(file) && comparison.test(codeOf(file)));
    expect(comparing).toEqual([]);
  });
});

it('the initial bundle has only these catalogs, each with both languages', () => {
  expect(
    listInitialFiles()
      .filter((file) => file.startsWith('src/i18n/zh/'))
      .toSorted(),
  ).toEqual(['src/i18n/zh/between-stops.ts', 'src/i18n/zh/rule-names.ts']);
});

describe('core, teaching and external', () => {
  const pure = files.filter((file) => ['core', 'teaching', 'external'].includes(groupOf(file)));

  it('use no clock, no random numbers and no page', () => {
    const impure =
      /\b(?:Date|performance|setTimeout|setInterval|queueMicrotask|window|document(?!:)|process(?!\|)|Promise|fetch|crypto)\b|\bMath\.random\b/;
    expect(pure.filter((file) => impure.test(codeOf(file)))).toEqual([]);
  });

  it('import only libraries that are as pure as they are', () => {
    const library = /\bfrom '(?!\.|(?:valibot|d3-array|fast-equals|fastest-levenshtein)')/;
    expect(pure.filter((file) => library.test(readFileSync(file, 'utf8')))).toEqual([]);
  });
});

// Playwright takes the promise for a truthy result, and does not wait. `expect.poll` does.
it('no test, benchmark or script passes an async function to waitForFunction', () => {
  const callers = ['tests', 'bench', 'scripts']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
    )
    .filter((file) => file.endsWith('.ts'))
    .filter((file) => /\.waitForFunction\(\s*async\b/.test(readFileSync(file, 'utf8')));
  expect(callers).toEqual([]);
});

it('only browser-address.ts changes the history, because Safari can refuse such a change', () => {
  const writers = files.filter((file) => /\.(?:replace|push)State\(/.test(codeOf(file)));
  expect(writers).toEqual([]);
});
