import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import type { World } from '../../../src/core/simulation/world.js';
import { anyCapabilities, originOf, playBeyond, scriptWith } from '../../support/faults-beyond.js';
import { Noted } from '../../support/faults.js';
import { judged, retold, traceOf } from '../../support/traces.js';
import { inStyle, STYLES } from './lab-styles.js';

/** `RUNS=300` checks more. */
const RUNS = Number(process.env['RUNS'] ?? 3);

function* runsWith(names: fc.Arbitrary<readonly CapabilityName[]>): Generator<readonly World[]> {
  for (const one of fc.sample(scriptWith(names), RUNS)) {
    const run = new Noted(originOf(one));
    playBeyond({ ...one, blows: one.blows.slice(0, 30) }, run);
    yield run.worlds;
  }
}

function accusationsIn(text: string): readonly string[] {
  const lines = text.split('\n');
  return judged(text)
    .findings.slice(0, 1)
    .map(({ what, step }) => `${what.kind}: ${lines[step.place.line - 1]}`);
}

const SHOWN = /^(?:snapshot-(?:taken|sent|installed)|pre-vote-granted|became-leader)$/;

/** The facts and final states that the page shows for snapshots, elections and members. */
const shownOf = (worlds: readonly World[]) => ({
  facts: worlds.flatMap(({ event }) =>
    event.facts
      .filter((fact) => SHOWN.test(fact.kind) || 'despite' in fact)
      .map(({ kind }) => kind),
  ),
  servers: worlds
    .at(-1)
    ?.servers.map(({ node, machine }) => [
      configurationOf(node),
      node.log.snapshot,
      [...node.log],
      machine,
    ]),
});

describe('a simulated run that is written as a trace and parsed again', () => {
  it.each([
    ['any capabilities', anyCapabilities],
    ['snapshots and members', fc.constant(['snapshots', 'learners', 'joint-consensus'] as const)],
  ])('has no findings and replays to the same state, with %s', (_, names) => {
    for (const worlds of runsWith(names)) {
      const text = traceOf(worlds);
      expect(accusationsIn(text)).toEqual([]);
      expect(shownOf(retold(text))).toEqual(shownOf(worlds));
    }
  });

  let texts: readonly string[] | undefined;

  it.each(Object.entries(STYLES))(
    'has no findings when written like a student’s log with %s',
    (_, style) => {
      texts ??= Array.from(runsWith(fc.constant(['snapshots'])), traceOf);
      expect(texts.join()).toContain('"ev":"snapshot"');
      for (const text of texts.map((one) => inStyle(one, style))) {
        const late = text.slice(text.indexOf('\n', text.length / 2) + 1);
        expect([...accusationsIn(text), ...accusationsIn(late)]).toEqual([]);
        expect(retold(late).length).toBeGreaterThan(0);
      }
    },
  );
});
