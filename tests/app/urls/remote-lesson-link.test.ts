import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { toRunDocument } from '../../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { openLessonByName } from '../../../src/app/features/course/lesson/resume-lesson.js';
import { openLessonStep } from '../../../src/app/features/course/lesson/lesson-runner.js';
import { openRemoteLesson } from '../../../src/app/features/explore/open-files/open-files.js';
import { createRunLink } from '../../../src/app/urls/create-run-link.js';
import { fetchFile } from '../../../src/app/urls/fetch-file.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

afterEach(() => void vi.unstubAllGlobals());

it('The page links to a remote lesson’s URL only while that lesson is open', async () => {
  const file = readFileSync('src/teaching/scenarios/lessons/majority.json', 'utf8');
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(file)));
  vi.stubGlobal('document', { baseURI: 'https://raftarium.example/', querySelector: () => null });
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openRemoteLesson(raftarium, 'https://course.example/a+b.json');
  openLessonStep(raftarium, raftarium.store.getState().runDescription!, 1);
  expect(await createRunLink(toRunDocument(raftarium))).toBe(
    'https://raftarium.example/?lesson=https://course.example/a%2Bb.json',
  );
  await openLessonByName(raftarium, 'one-two');
  expect((await createRunLink(toRunDocument(raftarium))) ?? '').not.toContain('course.example');
});

it('A remote lesson opens if the name of its file has a stray percent sign', async () => {
  const file = readFileSync('src/teaching/scenarios/lessons/majority.json', 'utf8');
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(file)));
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  expect(await openRemoteLesson(raftarium, 'https://course.example/100%.json')).toBe(true);
});

it('A download stops when it passes the limit, and the problem names that limit', async () => {
  let chunks = 0;
  const endless = new ReadableStream({
    pull: (controller) => (chunks++, controller.enqueue(new Uint8Array(60))),
  });
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(endless)));
  expect(await fetchFile('https://course.example/a.json', 100)).toEqual({
    ok: false,
    problems: [{ kind: 'too-large', most: 100 }],
  });
  expect(chunks).toBeLessThan(5);
});
