import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { documentOf } from '../../../src/app/store/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { takeNamed } from '../../../src/app/features/lesson/open.js';
import { takeStep } from '../../../src/app/features/lesson/lesson-runner.js';
import { openServed } from '../../../src/app/features/share/open-files.js';
import { linkTo } from '../../../src/app/features/share/restore.js';
import { preferences } from '../../support/preferences.js';

afterEach(() => void vi.unstubAllGlobals());

it('An embedded page links to a remote lesson’s URL only while that lesson is open', async () => {
  const file = readFileSync('src/teaching/scenarios/lessons/majority.json', 'utf8');
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(file)));
  vi.stubGlobal('window', { parent: {} });
  vi.stubGlobal('document', { baseURI: 'https://raftarium.example/' });
  const raftarium = createRaftarium({ seed: 1 }, preferences);
  await openServed(raftarium, 'https://course.example/a+b.json');
  takeStep(raftarium, raftarium.store.getState().subject!, 1);
  expect(await linkTo(documentOf(raftarium))).toBe(
    'https://raftarium.example/?lesson=https://course.example/a%2Bb.json',
  );
  await takeNamed(raftarium, 'one-two');
  expect((await linkTo(documentOf(raftarium))) ?? '').not.toContain('course.example');
});
