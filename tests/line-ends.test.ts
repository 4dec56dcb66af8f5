import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

it('Git is told to check out text with LF on every system', () => {
  expect(readFileSync('.gitattributes', 'utf8')).toMatch(/^\* text=auto eol=lf$/m);
});

it.each(['docs', 'src', 'tests'])('The text files in %s have LF line ends', (folder) => {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(?:md|tsx?|css|json|txt|snap)$/.test(file))
    .map((file) => join(folder, file));
  expect(files).not.toEqual([]);
  expect(files.filter((file) => readFileSync(file).includes('\r\n'))).toEqual([]);
});
