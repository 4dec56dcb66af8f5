import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Expectation } from '../../../src/teaching/scenarios/expectation.js';
import type { RunDescription } from '../../../src/teaching/scenarios/run-description.js';
import { scenarioToJson } from '../../../src/teaching/scenarios/scenario-document.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import { SCENARIO_NAMES } from '../../../src/teaching/scenarios/scenario-names.js';
import { parseRunFile, formatRunFile, parseScenario } from '../../../src/formats/run-file.js';
import { decodeRunLink, encodeRunLink } from '../../../src/formats/run-link.js';
import {
  readOutcome,
  problemInAllLanguages,
  arbitrarySampleDocument,
} from '../../support/random-documents.js';

const run = { raftarium: 1, seed: 1 };

/** All problems of a value. Throws if one has no text. */
function problemsIn(value: unknown) {
  const read = parseScenario(value);
  if (read.ok) throw new Error('nothing is wrong with it');
  read.problems.forEach(problemInAllLanguages);
  return read.problems;
}

const wrong = (path: string, expected: string) => ({ kind: 'wrong', path, expected });
const expecting = (...expect: unknown[]) => ({ ...run, expect });

const everyKind: readonly Expectation[] = [
  { at: 1, leader: 'S1', term: [1, 2] },
  { by: 2, leader: 'any' },
  { never: 3, leader: null },
  { next: true, role: 'candidate', on: ['S1', 'S3'], term: 2 },
  { at: 4, log: [1, 'SET x = 5'], on: 2 },
  { at: 4, stored: 'SET x = 5' },
  { at: 4, lacks: 'GET x', on: ['S2'] },
  { at: 4, committed: 'DEL x', on: 3 },
  { at: 4, violation: 'log-matching' },
  { at: 4, splitVotes: 1 },
  { at: 4, elections: 1, on: ['S1'] },
  { at: 4, panics: [0, 3] },
];

const runDescriptions: fc.Arbitrary<RunDescription> = fc.record({
  name: fc.constantFrom(null, ...SCENARIO_NAMES),
  title: fc.option(fc.string({ unit: 'grapheme', maxLength: 20 })),
  watch: fc.option(fc.string({ unit: 'grapheme', maxLength: 40 })),
  expect: fc.constantFrom(null, [], everyKind),
});

describe('A scenario as a file', () => {
  it('is a run with an optional title, hint and expectations', () => {
    const value = { ...run, title: 'Mine', watch: 'Look.', from: 300, expect: everyKind };
    expect(parseScenario(value)).toMatchObject({
      ok: true,
      value: {
        run: { origin: { seed: 1 } },
        from: 300,
        runDescription: { name: null, title: 'Mine', watch: 'Look.', expect: everyKind },
      },
    });
    expect(parseScenario(run)).toMatchObject({ ok: true });
    expect(parseScenario(run)).not.toHaveProperty('value.subject');
  });

  it('gives its version to the later runs of a lesson', () => {
    const steps = [{ say: 'Look.' }];
    const first = { raftarium: 1, seed: 1, steps };
    expect(parseScenario({ ...first, next: [{ seed: 2, steps }] })).toEqual(
      parseScenario({ ...first, next: [{ ...first, seed: 2 }] }),
    );
  });

  it('normalizes commands as they are stored in the log', () => {
    expect(parseScenario(expecting({ at: 1, stored: 'set x 5' }))).toMatchObject({
      value: { runDescription: { expect: [{ at: 1, stored: 'SET x = 5' }] } },
    });
  });

  it('is restored unchanged from a file and from a link', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(
        arbitrarySampleDocument,
        runDescriptions.filter((runDescription) =>
          Object.values(runDescription).some((one) => one !== null),
        ),
        async (document, runDescription) => {
          const about = { ...document, runDescription };
          // Clusters with fewer than three nodes have no S3.
          if (about.run.origin.nodes !== undefined && about.run.origin.nodes < 3) return;
          const text = formatRunFile(about);
          expect(parseRunFile(text, text.length)).toEqual({ ok: true, value: about });
          const link = await encodeRunLink(about);
          expect(link === null || (await decodeRunLink(link))).toEqual(
            link === null || { ok: true, value: about },
          );
        },
      ),
      { numRuns: 60 },
    );
  });

  it('keeps the sender’s note in a link, including markup and Chinese', async () => {
    const says = '<b>here</b> S1 is deposed, “because” 它在旧任期';
    const { run: data, view } = loadScenario('figure-8');
    const link = await encodeRunLink({ run: data, view, says });
    expect(await decodeRunLink(link ?? '')).toMatchObject({ value: { says } });
  });

  it('has no descriptive fields when the run has no description', () => {
    const { run: data, view } = loadScenario('figure-8');
    expect(Object.keys(scenarioToJson({ run: data, view }) as object)).toEqual([
      'raftarium',
      'seed',
      'cluster',
      'agenda',
    ]);
  });
});

describe('Validating a scenario', () => {
  it.each<readonly [unknown, object]>([
    [
      { ...run, scenario: 'figure-9' },
      { ...wrong('scenario', 'scenario'), nearest: 'figure-1' },
    ],
    [{ ...run, title: 7 }, wrong('title', 'text')],
    [{ ...run, watch: [] }, wrong('watch', 'text')],
    [
      { ...run, title: 'a'.repeat(101) },
      { kind: 'too-many', path: 'title', of: 'characters', count: 101, most: 100 },
    ],
    [
      { ...run, says: 'a'.repeat(201) },
      { kind: 'too-many', path: 'says', of: 'characters', count: 201, most: 200 },
    ],
    [
      { ...run, from: -1 },
      { kind: 'out-of-range', path: 'from', least: 0, most: 600_000 },
    ],
    [{ ...run, expect: {} }, wrong('expect', 'list')],
    [expecting(1), wrong('expect[0]', 'object')],
    [expecting({ leader: 'S1' }), wrong('expect[0]', 'when')],
    [expecting({ at: 1, by: 2, leader: 'S1' }), wrong('expect[0]', 'when')],
    [expecting({ next: false, leader: 'S1' }), wrong('expect[0].next', 'when')],
    [expecting({ at: 1 }), wrong('expect[0]', 'claim')],
    [expecting({ at: 1, leader: 'S1', role: 'leader' }), wrong('expect[0]', 'claim')],
    [expecting({ at: 1, elections: 1, panics: 1 }), wrong('expect[0]', 'claim')],
    [expecting({ at: '1', leader: 'S1' }), wrong('expect[0].at', 'whole-number')],
    [expecting({ at: 1, leader: 'S4' }), wrong('expect[0].leader', 'leader')],
    [expecting({ at: 1, leader: 'S1', term: 'x' }), wrong('expect[0].term', 'amount')],
    [expecting({ at: 1, leader: 'S1', term: [3, 1] }), wrong('expect[0].term', 'amount')],
    [expecting({ at: 1, leader: 'S1', term: [1] }), wrong('expect[0].term', 'amount')],
    [expecting({ at: 1, role: 'king' }), wrong('expect[0].role', 'role')],
    [expecting({ at: 1, role: 'leader', on: ['S9'] }), wrong('expect[0].on[0]', 'node')],
    [expecting({ at: 1, role: 'leader', on: 'S1' }), wrong('expect[0].on', 'nodes')],
    [
      expecting({ at: 1, role: 'leader', on: 4 }),
      { kind: 'out-of-range', path: 'expect[0].on', least: 1, most: 3 },
    ],
    [expecting({ at: 1, log: [1, 'fly'] }), wrong('expect[0].log[1]', 'command')],
    [expecting({ at: 1, committed: 'SET x' }), wrong('expect[0].committed', 'command')],
    [expecting({ at: 1, violation: 'none' }), wrong('expect[0].violation', 'property')],
    [expecting({ at: 1, refusals: -1 }), wrong('expect[0].refusals', 'amount')],
    [expecting({ at: 1, refusals: 1, on: 2 }), wrong('expect[0].on', 'list')],
  ])('reports the problem in %j', (value, problem) => {
    expect(problemsIn(value)).toEqual([problem]);
  });

  it.each<readonly [unknown, string, string | null]>([
    [{ ...run, titel: 'Mine' }, 'titel', 'title'],
    [{ ...run, title: 'Mine', expects: [] }, 'expects', 'expect'],
    [expecting({ at: 1, leader: 'S1', terms: 2 }), 'expect[0].terms', 'term'],
    [expecting({ at: 1, violation: 'any', on: 2 }), 'expect[0].on', null],
    [expecting({ at: 1, elections: 2, node: ['S1'] }), 'expect[0].node', 'on'],
  ])('ignores an unknown field and suggests the nearest name in %j', (value, path, nearest) => {
    expect(parseScenario(value)).toMatchObject({ ok: true, ignored: [{ path, nearest }] });
  });

  it('suggests the nearest name when a claim is misspelled', () => {
    expect(problemsIn(expecting({ at: 1, leadr: 'S1', term: 2 }))).toEqual([
      wrong('expect[0]', 'claim'),
      { kind: 'unknown', path: 'expect[0].leadr', nearest: 'leader' },
    ]);
  });

  it('reports the problems of the run and of the expectations together', () => {
    const agenda = [{ at: 1, do: 'kill', node: 'S4' }];
    expect(problemsIn({ raftarium: 1, agenda, expect: [{ at: 1, leader: 'S4' }] })).toEqual([
      wrong('seed', 'whole-number'),
      wrong('agenda[0].node', 'node'),
      wrong('expect[0].leader', 'leader'),
    ]);
  });

  it('reports a single problem when the value is not a run, or has a later version', () => {
    expect(problemsIn({ expect: 7 })).toEqual([{ kind: 'not-a-run' }]);
    expect(problemsIn({ raftarium: 99, expect: 7 })).toEqual([{ kind: 'newer', version: 99 }]);
  });

  it('yields a run or a problem for any JSON', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), fc.jsonValue(), fc.jsonValue(), (title, watch, expectations) => {
        const value = { ...run, title, watch, expect: expectations };
        expect(['run', 'problem']).toContain(readOutcome(parseScenario(value)));
      }),
    );
  });
});
