import { expect, it } from 'vitest';
import { soleDiagramOf } from '../../../src/app/features/lesson/step-picture.js';
import type { LessonStep } from '../../../src/teaching/scenarios/lesson-steps.js';

const server = { servers: ['S1'] };
const entry = { entry: 2, on: 'S1' };

it.each<[string, LessonStep, ReturnType<typeof soleDiagramOf>]>([
  ['highlights nothing', { say: 'Watch.' }, undefined],
  ['highlights an entry', { about: entry, say: 'Can SET x = 2 be lost?' }, 'logs'],
  [
    'highlights an index and then an event',
    { about: { ...server, index: 1 }, seenAbout: { event: 5 } },
    'logs',
  ],
  ['highlights a server', { about: server, ask: 'Who wins?' }, 'cluster'],
  ['highlights a server and then an entry', { about: server, seenAbout: entry }, undefined],
  [
    'asks for an action in the cluster',
    { about: entry, say: 'Select S1 and crash it.' },
    undefined,
  ],
  ['asks to pick servers', { about: entry, bet: true }, undefined],
  ['describes a message in its outcome', { about: entry, seen: '应答还在路上。' }, undefined],
  ['names a write', { about: server, seen: 'S1 has x = 2.' }, undefined],
])('chooses the diagrams of a step that %s', (_, step, diagram) => {
  expect(soleDiagramOf(step)).toBe(diagram);
});
