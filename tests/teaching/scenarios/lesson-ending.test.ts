import { describe, expect, it } from 'vitest';
import { formatClassFile, parseClassFile } from '../../../src/formats/class-file.js';
import { runItemOf } from '../../../src/formats/class-document.js';
import { decodeRunLink, encodeRunLink } from '../../../src/formats/run-link.js';
import { lessonNumberOf } from '../../../src/teaching/scenarios/lesson-names.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../src/teaching/scenarios/scenario-document.js';
import { documentOf } from '../../compat/stored-samples.js';

const ending = {
  points: ['One leader', { en: 'A majority', zh: '多数派' }],
  note: 'There is more.',
  links: [
    { say: 'Figure 8', lesson: 'own-term' },
    { say: 'A challenge', scenario: 'lost-write' },
  ],
};

const parseLesson = (fields: object, step: object = {}) =>
  parseScenario({ raftarium: 14, seed: 1, steps: [{ say: 'Hello', ...step }], ...fields });

describe.each([
  ['an ending', { ending }, {}],
  ['a chapter', {}, { chapter: 'Elections' }],
  ['a label for the forward button', {}, { nextLabel: 'Why?' }],
  ['a scored question', {}, { scored: true }],
])('A lesson with %s', (_, fields, step) => {
  const read = () => documentOf(parseLesson(fields, step));

  it('is saved with it', () => {
    expect(scenarioToJson(read())).toMatchObject({ ...fields, steps: [step] });
  });

  it('keeps it in a link and in a class', async () => {
    expect(documentOf(await decodeRunLink((await encodeRunLink(read()))!))).toEqual(read());
    const file = formatClassFile({ name: '', items: [runItemOf('Mine', read())] });
    expect(parseClassFile(file)).toMatchObject({
      value: { items: [{ run: { ...fields, steps: [step] } }] },
    });
  });
});

it.each([{ lesson: 'https://example.org/a.json' }, { scenario: 'unknown' }, {}])(
  'An ending refuses the link %o, which names no built-in content',
  (link) => {
    expect(parseLesson({ ending: { links: [{ say: 'Go', ...link }] } }).ok).toBe(false);
  },
);

it('The introduction has no number, and moves no other lesson', () => {
  expect(['30-minutes', 'one-two', 'joint-consensus'].map(lessonNumberOf)).toEqual([
    undefined,
    1,
    18,
  ]);
});
