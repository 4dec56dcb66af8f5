import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';

const read = (file: string) => readFileSync(file, 'utf8');

const sources = ['src/app', 'src/api', 'src/formats'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => join(folder, file)),
);

const filesWith = (pattern: RegExp) =>
  sources.filter((file) => pattern.test(read(file))).map((file) => basename(file));

it('Every form uses the component that works in a sandboxed frame', () => {
  expect(filesWith(/<form\b|requestSubmit|Listener\('submit'/)).toEqual(['form.tsx']);
});

// The type check limits JavaScript to ES2023, but it knows only the newest DOM.
it(
  'The page calls none of these functions, which the oldest supported browsers lack',
  { tags: 'slow' },
  () => {
    expect(
      filesWith(/(URL\.canParse|URL\.parse|AbortSignal\.any|\.checkVisibility|\.requestClose)\(/),
    ).toEqual([]);
  },
);

it.each(['README.md', 'index.html'])('%s names the browsers that the build targets', (file) => {
  const named = read(file).match(/(Safari|iOS|Chrome|Edge|Firefox) \d+(\.\d+)?/g) ?? [];
  const targets = /target: \[(.*)\]/.exec(read('vite.config.ts'))?.[1]?.match(/[\w.]+/g);
  expect(targets).toHaveLength(5);
  expect(new Set(named.map((name) => name.toLowerCase().replace(' ', '')))).toEqual(
    new Set(targets),
  );
});
