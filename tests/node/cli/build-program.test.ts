// @module-tag slow
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { buildProgram } from '../../../scripts/bundle.mjs';
import { createTempFolder } from '../http/in-process-cluster.js';

/** Builds a program that imports `greeting.ts`. */
async function buildExample() {
  const folder = createTempFolder();
  const entry = join(folder, 'example.ts');
  writeFileSync(entry, "import { greeting } from './greeting.js'; console.log(greeting);");
  writeFileSync(join(folder, 'greeting.ts'), "export const greeting = 'hello';");
  // File times are coarser than the clock.
  await delay(20);
  const file = await buildProgram(entry);
  await delay(20);
  return { folder, entry, file };
}

describe('buildProgram', () => {
  it('rebuilds a program when a file that it imports has changed', async () => {
    const { folder, entry } = await buildExample();
    writeFileSync(join(folder, 'greeting.ts'), "export const greeting = 'howdy';");
    expect(readFileSync(await buildProgram(entry), 'utf8')).toContain('howdy');
  });

  it('reuses the last build when only other files have changed', async () => {
    const { folder, entry, file } = await buildExample();
    writeFileSync(join(folder, 'example.test.ts'), '');
    expect(await buildProgram(entry)).toBe(file);
  });
});
