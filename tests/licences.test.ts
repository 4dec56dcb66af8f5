import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { build } from 'vite';
import { expect, it, onTestFinished } from 'vitest';
import { licencesPlugin } from '../scripts/licences.mjs';

const packageFiles = (name: string, code: string, needs: readonly string[] = []) => ({
  [`node_modules/${name}/index.js`]: code,
  [`node_modules/${name}/LICENSE`]: `The licence of ${name}`,
  [`node_modules/${name}/package.json`]: JSON.stringify({
    name,
    version: '1.0.0',
    sideEffects: false,
    dependencies: Object.fromEntries(needs.map((other) => [other, '1'])),
  }),
});

it(
  'lists the packages of the page, of its workers and inside other packages',
  { tags: 'slow' },
  async () => {
    const root = mkdtempSync(join(tmpdir(), 'licences-'));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const files = {
      'index.html': '<script type="module" src="./main.js"></script>',
      'main.js': `import { a } from 'outer'; a(); new Worker(new URL('./worker.js', import.meta.url));`,
      'worker.js': `import { b } from 'in-worker'; b();`,
      ...packageFiles('outer', `export { c } from 'unused'; export const a = () => alert(1);`, [
        'inner',
        'unused',
      ]),
      ...packageFiles('inner', ''),
      ...packageFiles('unused', 'export const c = 1;'),
      ...packageFiles('in-worker', 'export const b = () => postMessage(1);'),
    };
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    await build({ root, configFile: false, logLevel: 'error', plugins: [licencesPlugin('site')] });
    const text = readFileSync(join(root, 'dist/licences.txt'), 'utf8');
    expect(text.match(/(?<=^The licence of ).*/gm)?.toSorted()).toEqual([
      'in-worker',
      'inner',
      'outer',
    ]);
  },
);
