import { expect, it } from 'vitest';
import {
  EDITABLE_LINES,
  type EditableLineName,
  type LineEdits,
} from '../../src/core/edits/editable-lines.js';
import {
  CAPABILITY_NAMES,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../src/core/raft/capabilities.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { createWorld, type Origin } from '../../src/core/simulation/world.js';
import { formatIdleEdit } from '../../src/i18n/catalogs/counterexample-search.js';
import { enCounterexampleSearch as words } from '../../src/i18n/en/counterexample-search.js';
import { findIdleEdits, listIdleEditNotes } from '../../src/teaching/model-check/idle-edits.js';
import { playRandomRun } from '../../src/teaching/model-check/search-simulation.js';

const LINES = (Object.keys(EDITABLE_LINES) as EditableLineName[]).filter(
  (line) => EDITABLE_LINES[line].needs.length > 0,
);

function factsOf(origin: Origin, events: number): string {
  const facts = [];
  for (let world = createWorld(origin); world.events < events;) {
    world = advanceWorldOneEvent(world);
    facts.push(world.time, world.event.facts);
  }
  return JSON.stringify(facts);
}

/** Reverses every line that is said to have no effect. */
function reversedIdleLines(capabilities: readonly CapabilityName[]): LineEdits {
  const all = Object.fromEntries(
    LINES.map((line) => {
      const { type, text } = EDITABLE_LINES[line];
      return [line, type === 'boolean' ? `not (${text})` : '0'];
    }),
  );
  return Object.fromEntries(findIdleEdits(all, capabilities).map(({ line }) => [line, all[line]]));
}

it.each(CAPABILITY_NAMES)(
  'calls a line untested only if reversing it changes no run with %s',
  { tags: 'slow', timeout: 60_000 },
  (name) => {
    const capabilities = withRequiredCapabilities([name]);
    const edits = reversedIdleLines(capabilities);
    expect(Object.keys(edits).length).toBeGreaterThan(10);
    for (let seed = 1; seed <= 20; seed++) {
      const { origin, world } = playRandomRun({ seed, nodes: 4, capabilities });
      const [edited, original] = [{ ...origin, edits }, origin].map((one) =>
        factsOf(one, world.events),
      );
      expect(edited === original, `seed ${seed}`).toBe(true);
    }
  },
);

it.each<[CapabilityName[], CapabilityName[], string | null]>([
  [[], [], words.offInSearch],
  [['sessions'], [], words.offInRun],
  [['sessions'], ['sessions'], null],
])(
  'says where sessions are off if the search has %j and the run %j',
  (capabilities, ofRun, where) => {
    const query = { edits: { duplicate: 'false', vote: 'true' }, capabilities, nodes: [3] };
    const note = `${words.idleEdit('skip the command if', ['sessions'])} ${where}`;
    expect(listIdleEditNotes(query, ofRun).map((one) => formatIdleEdit(one, words))).toEqual(
      where === null ? [] : [note],
    );
  },
);
