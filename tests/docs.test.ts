import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { describe, expect, it } from 'vitest';
import { RUN_FILE_VERSION } from '../src/core/history/run-file-json.js';

const pages = [
  'README.md',
  'README.zh-CN.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'tests/README.md',
  ...readdirSync('docs', { recursive: true, encoding: 'utf8' }).flatMap((file) =>
    file.endsWith('.md') ? [join('docs', file)] : [],
  ),
];

const sources = [
  ...['src', 'tests', 'scripts', 'bench'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
  ),
  ...readdirSync('.'),
  'docs/recorder.ts',
].map((path) => `/${path.replaceAll(sep, '/')}`);

const codeFiles = [
  ...sources
    .map((path) => path.slice(1))
    .filter((path) => /^(?:src|scripts)\/.*\.(?:tsx?|mjs|json)$|\.html$/.test(path)),
  ...readdirSync('examples', { recursive: true, withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? [join(entry.parentPath, entry.name)] : [],
  ),
];

/** True if a source file's path ends with this name or partial path, such as `zh/lesson-ui.ts`. */
const isSourceFile = (ending: string): boolean =>
  sources.some((path) => path.endsWith(`/${ending}`));

/** The address that GitHub gives to a heading. */
const anchorOf = (heading: string) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(/\s/g, '-');

const anchorsIn = (page: string) =>
  [...readFileSync(page, 'utf8').matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    anchorOf(heading),
  );

const leadsSomewhere = (file: string, heading: string | undefined): boolean =>
  existsSync(file) && (heading === undefined || anchorsIn(file).includes(heading));

const {
  scripts,
  engines,
  version: release,
} = JSON.parse(readFileSync('package.json', 'utf8')) as {
  readonly scripts: object;
  readonly engines: object;
  readonly version: string;
};

/** A command or CDN address that fetches the package from npm, where anyone could take its name. */
const FETCH_BY_NAME =
  /(?:\b(?:npx|bunx|(?:npm|pnpm|yarn|bun) (?:i|install|add|exec|dlx))(?:\s+-[\w-]+)*\s+|(?:unpkg\.com|jsdelivr\.net\/npm|esm\.sh|esm\.run)\/|npm:)raftarium(?![\w-])/;

it(
  'No text tells people to fetch the package from npm, where it is not published',
  { tags: 'slow' },
  () => {
    const found = [...pages, ...codeFiles].filter((path) =>
      FETCH_BY_NAME.test(readFileSync(path, 'utf8')),
    );
    expect(found).toEqual([]);
  },
);

it('package.json, the READMEs, the types and the workflows name one version of Node.js', () => {
  const workflows = readdirSync('.github/workflows').map((name) => `.github/workflows/${name}`);
  const mentions = ['package.json', 'README.md', 'README.zh-CN.md', ...workflows].flatMap(
    (file) =>
      readFileSync(file, 'utf8').match(/(?<=Node\.js |node-version: |"@types\/node": ")\d+/g) ??
      `none in ${file}`,
  );
  expect([...new Set(mentions)].map((version) => ({ node: `>=${version}` }))).toEqual([engines]);
});

it('The changelog has a section for the version in package.json', () => {
  expect(readFileSync('CHANGELOG.md', 'utf8')).toContain(`\n## ${release}\n`);
});

/** Addresses that a release has printed or linked to. */
const RELEASED_ADDRESSES = [
  'README.md',
  'docs/capabilities.md',
  'docs/edit-figure-2.md',
  'docs/embed.md',
  'docs/http.md#replacing-a-damaged-disk',
  'docs/lessons.md',
  'docs/log-questions.md',
  'docs/recordings.md',
  'docs/run-file.md',
  'docs/scenarios.md',
  'docs/your-own-run.md#watch-it',
  'docs/recorder.go',
  'docs/recorder.py',
  'docs/recorder.rs',
  'docs/recorder.ts',
  'docs/Recorder.java',
];

it.each(RELEASED_ADDRESSES)('The published URL %s still resolves', (address) => {
  const [file = '', heading] = address.split('#');
  expect(leadsSomewhere(file, heading)).toBe(true);
});

it('The code names only docs that exist', () => {
  const missing = codeFiles.flatMap((file) =>
    (readFileSync(file, 'utf8').match(/\bdocs\/[\w/-]+\.md/g) ?? [])
      .filter((path) => !existsSync(path))
      .map((path) => `${file}: ${path}`),
  );
  expect(missing).toEqual([]);
});

it('The programs print a doc only with its absolute path', () => {
  // A comment starts with a slash or a star.
  const relativePath = /^(?!\s*[/*]).*(?<!findDoc\(')\bdocs\/[\w/-]+\.md/m;
  const programs = codeFiles.filter((file) => file.startsWith('src/node/'));
  expect(programs.filter((file) => relativePath.test(readFileSync(file, 'utf8')))).toEqual([]);
});

it('The reference names the current file version', () => {
  expect(readFileSync('docs/reference/run-file.md', 'utf8')).toContain(
    `Raftarium writes version ${RUN_FILE_VERSION}`,
  );
});

describe.each(pages)('%s', (page) => {
  const text = readFileSync(page, 'utf8');

  it('names only files that exist', () => {
    const paths = [...text.matchAll(/`((?:src|tests|scripts|bench|docs)\/[\w./-]+)`/g)];
    const names = [...text.matchAll(/`(\w[\w./-]*\.(?:tsx?|mjs|css))`/g)];
    const missing = [
      ...paths.filter(([, path = '']) => !path.includes('NAME') && !existsSync(path)),
      ...names.filter(([, name = '']) => !name.includes('NAME') && !isSourceFile(name)),
    ];
    expect(missing.map(([named]) => named)).toEqual([]);
  });

  it('runs only scripts and programs that exist', () => {
    const names = [...text.matchAll(/npm run (?:-s )?([\w:-]+)/g)];
    const programs = [...text.matchAll(/node scripts\/program\.mjs ([\w./-]+\/[\w.-]+)/g)];
    const missing = [
      ...names.filter(([, name = '']) => !Object.hasOwn(scripts, name)),
      ...programs.filter(([, path = '']) => !existsSync(path)),
    ];
    expect(missing.map(([command]) => command)).toEqual([]);
  });

  it('has examples only in the current file version', () => {
    const examples = text.match(/```[^]*?```/g)?.join() ?? '';
    const versions = [...examples.matchAll(/raftarium"?: (\d+)/g)].map(([, one]) => Number(one));
    expect(versions.filter((version) => version !== RUN_FILE_VERSION)).toEqual([]);
  });

  it('links only to pages and headings that exist', () => {
    const links = text.matchAll(/\]\((?!\w+:)([^)#]*)(?:#([^)]*))?\)/g);
    const broken = [...links].filter(([, path = '', heading]) => {
      const file = path === '' ? page : join(dirname(page), path);
      return !leadsSomewhere(file, heading);
    });
    expect(broken.map(([link]) => link)).toEqual([]);
  });
});
