import { expect, it } from 'vitest';
import { createWorld } from '../../src/api/simulation.js';
import { openRunDocument, toRunDocument } from '../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { editsOfRun, mapRunEdits } from '../../src/formats/migrations/runs/run-commands.js';
import type { ValidationResult } from '../../src/core/history/validation.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { formatRunFile, parseRunFile, parseScenario } from '../../src/formats/run-file.js';
import { decodeRunLink, encodeRunLink } from '../../src/formats/run-link.js';
import {
  scenarioToJson,
  type ScenarioDocument,
} from '../../src/teaching/scenarios/scenario-document.js';
import { returningVisitorPreferences } from '../support/preferences.js';

/** Made with 61003d9a, where its edit `first-match: 1` applied only to a server that was elected again. */
const EARLIER_LINK =
  'LczNCkBAFMXxV5nO-qo7w0jK0hOwm-5CIgoLH0Xy7kams_vX7zhDOs44trQc00TOYQUlhglVWatTFUpD6K9JqJevBuKzs_yRDsR-N_px3fZobvZ2QA6NJ1BjKeWgm_9TPu-5ZmaRFw';

function open(read: ValidationResult<ScenarioDocument>): Raftarium {
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  expect(openRunDocument(page, read.value)).toEqual([]);
  return page;
}

const EARLIER_OUTCOME = { leader: 'S3', data: [{ a: '1' }, { a: '1' }, { a: '1' }], notes: null };

function outcomeOf(page: Raftarium): object {
  const { world } = page.playhead().moment;
  return {
    leader: findLeader(world)?.id,
    data: world.servers.map(({ machine }) => machine.toRecord()),
    notes: page.store.getState().loadNotes,
  };
}

/** Saves a run with `first-match: 1` in a file of this version, and returns the line with which that file opens. */
function reopenedLine({ run, view }: ScenarioDocument, version: number): string | undefined {
  const edited = mapRunEdits(run, () => ({ 'first-match': '1' }));
  const file = { ...(scenarioToJson({ run: edited, view }) as object), raftarium: version };
  return editsOfRun(toRunDocument(open(parseScenario(file))).run).at(-1)?.['first-match'];
}

/** Plays a run that starts with this text in `first-match`. */
const playWith = (text: string, ms = 1000): ScenarioDocument =>
  toRunDocument(
    open(
      parseScenario({
        raftarium: 7,
        seed: 7,
        edits: { 'first-match': text },
        agenda: [{ at: 500, do: 'request', command: 'SET a = 1' }],
        from: ms,
      }),
    ),
  );

it('opens a link with the earlier meaning of first-match as its release did', async () => {
  expect(outcomeOf(open(await decodeRunLink(EARLIER_LINK)))).toEqual(EARLIER_OUTCOME);
});

it(
  'keeps the earlier meaning when the run is shared again as a link or a file',
  { tags: 'slow' },
  async () => {
    const document = toRunDocument(open(await decodeRunLink(EARLIER_LINK)));
    expect(outcomeOf(open(await decodeRunLink((await encodeRunLink(document))!)))).toEqual(
      EARLIER_OUTCOME,
    );
    expect(outcomeOf(open(parseRunFile(formatRunFile(document), 0)))).toEqual(EARLIER_OUTCOME);
  },
);

it('settles the meaning when it reads the link', async () => {
  const read = await decodeRunLink(EARLIER_LINK);
  expect(read.ok && editsOfRun(read.value.run).at(-1)).toEqual({ 'first-match': '1 * ledBefore' });
});

it.each(['1', '1 * ledBefore'])('recognizes the meaning %s in a file of version 2', (text) => {
  expect(reopenedLine(playWith(text), 2)).toBe(text);
});

it('uses today’s meaning when both meanings reproduce the run', () => {
  expect(reopenedLine(playWith('1', 200), 2)).toBe('1');
});

it('uses today’s meaning when neither meaning reproduces the run', () => {
  const { run, view } = playWith('1');
  expect(reopenedLine({ run, view: { ...view, events: 1 } }, 2)).toBe('1');
});

it('always uses today’s meaning in a file of version 6', () => {
  expect(reopenedLine(playWith('1 * ledBefore'), 6)).toBe('1');
});

it('sets ledBefore when a server is elected again, even if it had replicated nothing', () => {
  let world = createWorld({ seed: 7 }).dispatch({
    do: 'edit',
    edits: { 'first-match': 'ledBefore' },
  });
  const elect = (node: string) => {
    world = world.dispatch({ do: 'time-out', node });
    while (world.leader !== node && world.time < 1000) world = world.step();
    const first = world.servers.find(({ id }) => id === node)?.matchIndex?.['S3'];
    world = world.advance(100);
    return first;
  };
  expect([elect('S1'), elect('S2')]).toEqual([0, 0]);
  // Without an entry at index 1, the bug would crash S1 as soon as it is elected.
  world = world.dispatch({ do: 'request', command: 'SET a = 1' }).advance(100);
  expect(elect('S1')).toBe(1);
});
