import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { reserveEndpoints } from '../support/real-processes.js';
import { expect, test } from './support/fixtures.js';

/** An empty folder for installing the packed project as a user would. */
const folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
const bin = join(folder, 'node_modules/.bin/raftarium');
const running: ChildProcess[] = [];
let tarball = '';

const DOC_PATH = /\bdocs\/[\w/-]+\.md/g;

/** Numbers are printed without colours. */
const env = { ...process.env, FORCE_COLOR: '0' };

const run = (program: string, ...args: readonly string[]) =>
  execFileSync(program, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe', env });

test.describe.configure({ mode: 'default' });

test.beforeAll(() => {
  const [{ filename }] = JSON.parse(
    execFileSync('npm', ['pack', '--json', '--pack-destination', folder], { encoding: 'utf8' }),
  ) as [{ filename: string }];
  tarball = join(folder, filename);
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  run('npm', 'install', '--offline', tarball);
});

test.afterEach(() => {
  for (const child of running.splice(0)) child.kill();
});

test.afterAll(() => rmSync(folder, { recursive: true }));

/** Starts the package's program and resolves with the first match in its output. */
async function startAndWaitFor(pattern: RegExp, ...args: readonly string[]): Promise<string> {
  const child = spawn(bin, args, { cwd: folder, stdio: ['pipe', 'pipe', 'inherit'] });
  running.push(child);
  for await (const line of createInterface({ input: child.stdout })) {
    const [found] = pattern.exec(line) ?? [];
    if (found !== undefined) return found;
  }
  throw new Error(`raftarium ${args.join(' ')} ended without ${pattern}`);
}

test('The package is small and installs no dependencies', () => {
  expect(statSync(tarball).size).toBeLessThan(2_400_000);
  expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(
    ['raftarium'],
  );
});

test('The programs play a lesson from the page’s own file, and do not contain the page’s text', () => {
  expect(run(bin, 'scenario', 'disk')).toContain('"kind":"became-leader"');
  const programs = readdirSync(join(folder, 'node_modules/raftarium/package/shared'));
  expect(programs.filter((file) => /^(?:disk|words)-/.test(file))).toEqual([]);
});

test('The package carries the licence of every package in its programs, and those of its page', () => {
  const root = join(folder, 'node_modules/raftarium/package');
  const read = (file: string) => readFileSync(join(root, file), 'utf8');
  const programs = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
    (file) => file.endsWith('.js') && !file.startsWith('page'),
  );
  // The bundler starts each module with a comment that has its path.
  const bundled = programs.flatMap(
    (file) => read(file).match(/(?<=\/\/ node_modules\/)(?:@[^/]+\/)?[^/]+/g) ?? [],
  );
  expect(bundled).toEqual(expect.arrayContaining(['hono', '@bufbuild/protobuf']));
  // The notice of @bufbuild/protobuf only refers to this text.
  expect(read('licences.txt')).toContain('TERMS AND CONDITIONS FOR USE, REPRODUCTION');
  expect(bundled.filter((name) => !read('licences.txt').includes(`\n${name} `))).toEqual([]);
  expect(read('page/licences.txt')).toContain('SIL OPEN FONT LICENSE');
});

test('The package has every doc that its programs, types and page cite', () => {
  const root = join(folder, 'node_modules/raftarium');
  const cited = readdirSync(join(root, 'package'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.[jt]s$/.test(file))
    .flatMap((file) => readFileSync(join(root, 'package', file), 'utf8').match(DOC_PATH) ?? []);
  expect(cited).toContain('docs/http.md');
  expect(cited.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

test('Each example in docs/reference/api.md prints the output shown below it', () => {
  const docs = readFileSync('docs/reference/api.md', 'utf8');
  const examples = [...docs.matchAll(/```js\n([\s\S]*?)```\n\n```text\n([\s\S]*?)```/g)];
  expect(examples.length).toBeGreaterThan(3);
  for (const [, program = '', output] of examples) {
    expect(run(process.execPath, '--input-type=module', '--eval', program)).toBe(output);
  }
});

test('The package’s types compile with both nodenext and bundler resolution', () => {
  writeFileSync(
    join(folder, 'types.ts'),
    `import { createNode, type Step } from 'raftarium/raft';
import { createWorld, type World } from 'raftarium/simulation';
import { judge, type Report } from 'raftarium/judge';
import type { RaftariumRun } from 'raftarium/element';
const world: World = createWorld({ seed: 1 }).dispatch({ do: 'kill', node: 'S1' });
const step: Step = createNode({ id: 'S1', peers: [] }, { now: 0, electionTimeout: 9 }).step({ kind: 'timeout' }, { now: 9, electionTimeout: 9 });
export const report: Report = judge('');
export const all: [string | null, string, number | undefined] = [world.leader, step.node.state.role, (null as RaftariumRun | null)?.state?.time];
// @ts-expect-error: a wrong name is found.
world.leeder;
`,
  );
  const tsc = resolve('node_modules/typescript/bin/tsc');
  for (const module of [['nodenext'], ['esnext', '--moduleResolution', 'bundler']]) {
    run(
      process.execPath,
      tsc,
      '--ignoreConfig',
      '--noEmit',
      '--strict',
      '--module',
      ...module,
      'types.ts',
    );
  }
});

test('The package has a subcommand for every program among the npm scripts, whose help cites only what is installed', () => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: object };
  // These work on the project itself.
  const developmentScripts =
    /^(?:start|dev|build|postbuild|posttest|preview|prepare|typecheck|lint|test.*|soak|bench|compare-views|screenshots)$/;
  const programs = Object.keys(scripts).filter((name) => !developmentScripts.test(name));
  expect(programs).toContain('judge');
  for (const program of programs) {
    const name = program.replace(/:.*/, '');
    const help = run(bin, name, '--help');
    expect(help).toContain(`  raftarium ${name}`);
    expect(help).not.toContain('npm ');
    for (const path of help.match(DOC_PATH) ?? [])
      expect(help).toContain(realpathSync(join(folder, 'node_modules/raftarium', path)));
  }
});

test('The command serves the page, with a URL for each scenario', async ({ page }) => {
  const [place] = await reserveEndpoints(1);
  const { port } = new URL(place?.url ?? '');
  const address = await startAndWaitFor(/http:\S+/, '--no-open', '--port', port);
  expect((await page.goto(address))?.status()).toBe(200);
  await expect(page.locator('[data-node]').first()).toBeVisible();
  await page.goto(`${address}scenario/figure-8/`);
  await expect(page).toHaveTitle(/Figure 8/);
  await expect(page.getByRole('button', { name: /^S\d, (?!index)/ })).toHaveCount(5);
});

test('The command and Help name the version in package.json', async ({ page }) => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
  expect(run(bin, '--version')).toBe(`${version}\n`);
  const [place] = await reserveEndpoints(1);
  const { port } = new URL(place?.url ?? '');
  await page.goto(await startAndWaitFor(/http:\S+/, '--no-open', '--port', port));
  await page.waitForFunction(() => 'raftarium' in window);
  await page.keyboard.press('?');
  await expect(page.getByText(`Raftarium ${version}`, { exact: true })).toBeVisible();
});

test('The cluster command prints a link that opens the attached page', async ({ page }) => {
  const [place] = await reserveEndpoints(3);
  const link = await startAndWaitFor(
    /http:\S+#attach=\S+/,
    'cluster',
    '--port',
    new URL(place?.url ?? '').port,
  );
  await page.goto(link);
  await expect(page.getByRole('button', { name: /^S\d, Leader, term \d+$/ })).toHaveCount(1);
});

test('A script tag defines <raftarium-run> on a page of another origin', async ({
  page,
  baseURL,
}) => {
  const html = `<!doctype html><script src="${baseURL}/element.js"></script>
    <raftarium-run scenario="figure-8" parts="stage,log" lang="en"></raftarium-run>`;
  const server = createServer((_, response) =>
    response.setHeader('content-type', 'text/html').end(html),
  );
  await once(server.listen(0, 'localhost'), 'listening');
  await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/`);
  const run = page.locator('raftarium-run');
  await expect(
    run
      .locator('iframe')
      .contentFrame()
      .getByRole('button', { name: /^S\d, (?!index)/ }),
  ).toHaveCount(5);
  const time = await run.evaluate(async (element) => {
    const { seek } = element as unknown as { seek: (ms: number) => Promise<{ time: number }> };
    return (await seek.call(element, 250)).time;
  });
  expect(time).toBeLessThanOrEqual(250);
  // A pending call is rejected when another run replaces its run.
  const end = await run.evaluate((element) => {
    const { seek } = element as unknown as { seek: (ms: number) => Promise<unknown> };
    const call = seek.call(element, 100).catch((error: Error) => error.message);
    element.setAttribute('scenario', 'leader-crash');
    return call;
  });
  expect(end).toMatch(/closed/);
  server.close();
});
