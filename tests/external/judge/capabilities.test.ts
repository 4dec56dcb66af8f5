// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import type { World } from '../../../src/core/simulation/world.js';
import {
  arbitraryCapabilities,
  scriptOrigin,
  playCapabilityScript,
  arbitraryScriptWith,
} from '../../support/capability-fault-scripts.js';
import { WorldCollectingRun } from '../../support/fault-scripts.js';
import { judgeTexts, replayTraceWorlds, formatOwnTrace } from '../../support/traces.js';
import { rewriteInStyle, STUDENT_LOG_STYLES } from './student-log-styles.js';

/** `RUNS=300` checks more. */
const RUNS = Number(process.env['RUNS'] ?? 3);

async function* runsWith(
  names: fc.Arbitrary<readonly CapabilityName[]>,
): AsyncGenerator<readonly World[]> {
  for (const item of await fc.sample(arbitraryScriptWith(names), { numRuns: RUNS })) {
    const run = new WorldCollectingRun(scriptOrigin(item));
    playCapabilityScript({ ...item, blows: item.blows.slice(0, 30) }, run);
    yield run.worlds;
  }
}

function firstFindingIn(text: string): readonly string[] {
  const lines = text.split('\n');
  return judgeTexts(text)
    .findings.slice(0, 1)
    .map(({ divergence, step }) => `${divergence.kind}: ${lines[step.place.line - 1]}`);
}

const SHOWN = /^(?:snapshot-(?:taken|sent|installed)|pre-vote-granted|became-leader)$/;

/** The facts and final states that the page shows for snapshots, elections and members. */
const displayedState = (worlds: readonly World[]) => ({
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
    ['any capabilities', arbitraryCapabilities],
    ['snapshots and members', fc.constant(['snapshots', 'learners', 'joint-consensus'] as const)],
  ])('has no findings and replays to the same state, with %s', async (_, names) => {
    for await (const worlds of runsWith(names)) {
      const text = formatOwnTrace(worlds);
      expect(firstFindingIn(text)).toEqual([]);
      expect(displayedState(replayTraceWorlds(text))).toEqual(displayedState(worlds));
    }
  });

  let texts: readonly string[] | undefined;

  it.each(Object.entries(STUDENT_LOG_STYLES))(
    'has no findings when written like a student’s log with %s',
    async (_, style) => {
      texts ??= await Array.fromAsync(runsWith(fc.constant(['snapshots'])), formatOwnTrace);
      expect(texts.join()).toContain('"ev":"snapshot"');
      for (const text of texts.map((item) => rewriteInStyle(item, style))) {
        const late = text.slice(text.indexOf('\n', text.length / 2) + 1);
        expect([...firstFindingIn(text), ...firstFindingIn(late)]).toEqual([]);
        expect(replayTraceWorlds(late).length).toBeGreaterThan(0);
      }
    },
  );
});
