import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createRunLink } from '../../src/app/urls/create-run-link.js';
import { replayChallengeSolution } from '../../src/formats/challenge-solution.js';
import { formatRunFile, parseRunFile, parseScenario } from '../../src/formats/run-file.js';
import { decodeRunLink, encodeRunLink, packRunJson } from '../../src/formats/run-link.js';
import { builtInScenarioOf } from '../../src/teaching/scenarios/built-in-scenario.js';
import { descriptionWithOutline } from '../../src/teaching/story/scenario-outline.js';
import { documentOf, openWithoutNotes, stubAddress } from './stored-samples.js';

/* An older run is converted when it is read. It must stay the same challenge, scenario or lesson. */

const CHALLENGE = {
  title: 'A new leader',
  seed: 1,
  from: 260,
  challenge: { goal: 'Make S2 the leader.' },
  expect: [{ next: true, leader: 'S2' }],
};
const BEAT = { at: 200, do: 'beat', node: 'S3' };

it.each([
  ['19bqxrl', { raftarium: 2, agenda: [BEAT, { at: 250, do: 'request', command: 'x = 5' }] }],
  [
    '1j8gwsb',
    { raftarium: 7, cluster: { capabilities: ['sessions'] }, edits: { duplicate: 'false' } },
  ],
  ['azz3q1', { raftarium: 16, agenda: [BEAT] }],
  ['azz3q1', { raftarium: 17, agenda: [BEAT] }],
])('keeps the checksum %s of the challenge %j, also after saving', async (task, fields) => {
  const file = { ...CHALLENGE, ...fields };
  const links = [packRunJson(file, 8000), encodeRunLink(documentOf(parseScenario(file)))];
  for (const run of await Promise.all(links))
    expect(await replayChallengeSolution({ about: CHALLENGE.title, run })).toMatchObject({ task });
});

/** Links of versions 1 and 11, whose scripts force timers. */
const SCENARIO_LINKS = {
  'split-vote': 'izbUMdaJNonViY5WKlHSMTQw0DGM1QGzDXSMYmN18kpzciCEUnFBTmaJbll-SapSLAA',
  'vote-twice':
    'RY1LCoAwDETvkvUISYteJmRVqgilBYmf40vtws1jHsMwKoIZWs9S8GFEjczMWDoNKozAZgZVeggMuprnaW3H1txzJUSDUuqVIEC6OUG6-nFmM_wXY-z3njLZCw',
};

it.each(Object.entries(SCENARIO_LINKS))(
  'recognizes the built-in %s in an older link, also after saving',
  async (name, link) => {
    const read = documentOf(await decodeRunLink(link));
    for (const document of [read, documentOf(parseRunFile(formatRunFile(read), 0))]) {
      const page = openWithoutNotes(document, descriptionWithOutline);
      expect(builtInScenarioOf(page.store.getState().runDescription)).toBe(name);
    }
  },
);

it('marks a solution of a built-in challenge from an older link', async () => {
  const solution = { about: 'vote-twice', run: SCENARIO_LINKS['vote-twice'] };
  expect(await replayChallengeSolution(solution)).toMatchObject({ steps: null, task: null });
});

it('shares a saved copy of the introduction of version 16 by its address', async () => {
  stubAddress('');
  const file = readFileSync('src/teaching/scenarios/lessons/30-minutes.json', 'utf8');
  const older = file.replaceAll(/"raftarium": \d+/g, '"raftarium": 16');
  expect(await createRunLink(documentOf(parseRunFile(older, 0)))).toMatch(/#lesson=30-minutes$/);
});
