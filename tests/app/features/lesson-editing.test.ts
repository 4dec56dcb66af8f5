import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { findLeader, type World } from '../../../src/core/simulation/world.js';
import {
  parseScenario,
  scenarioToJson,
  type LessonPart,
} from '../../../src/teaching/scenarios/scenario-document.js';
import { openRunDocument, toRunDocument } from '../../../src/app/store/runs/run-document.js';
import { lessonIdOf } from '../../../src/app/features/lesson/progress-storage.js';
import type { LessonStep } from '../../../src/teaching/scenarios/lesson-steps.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import {
  addStepAtPlayhead,
  stepsFromUserActions,
  setLessonSteps,
  playheadTimeMs,
  removeStep,
  startLessonAtPlayhead,
  updateStep,
  withStepEndingAt,
} from '../../../src/app/features/lesson/lesson-editing.js';
import { cachedStepRanges } from '../../../src/app/features/lesson/step-lookup.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const steps: readonly LessonStep[] = [
  { ask: 'Who leads?', until: { at: 300 } },
  { do: 'Crash S1', until: { at: 900 }, seen: 'S2 leads.' },
];
const ranges = [
  { begins: 5, acts: null, ends: 10, at: 300, lacks: null },
  { begins: 10, acts: 15, ends: 30, at: 900, lacks: null },
];

it('Inserting a step splits an existing one, and its action stays in the part where it happens', () => {
  const insert = (time: number, events: number) =>
    withStepEndingAt(steps, ranges, { time, events });
  const [first, second] = steps;
  expect(insert(200, 7)).toEqual([{ until: { at: 200 } }, first, second]);
  expect(insert(400, 12)).toEqual([first, { until: { at: 400 } }, second]);
  expect(insert(600, 20)).toEqual([
    first,
    { ...second, until: { at: 600 } },
    { until: { at: 900 } },
  ]);
  expect(insert(1000, 40)).toEqual([first, second, { until: { at: 1000 } }]);
});

it('Adding a step that ends before the first action makes the lesson begin earlier', () => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  raftarium.seekBy(600);
  raftarium.dispatch({ do: 'kill', node: 'S1' });
  raftarium.seekBy(400);
  setLessonSteps(
    raftarium,
    stepsFromUserActions(raftarium, () => 'Crash S1'),
  );
  const part = () => raftarium.store.getState().subject!.lesson!.parts[0]!;
  expect(part().from).toBeGreaterThan(400);
  raftarium.seekTime(400);
  addStepAtPlayhead(raftarium);
  expect(part().from).toBeLessThan(400);
  expect(part().steps[0]).toEqual({ until: { at: 400 } });
  const [first, second] = cachedStepRanges(part());
  expect(second).toMatchObject({ begins: first!.ends, lacks: null });
});

/** The lesson as its recipient gets it. */
function sharedPart(raftarium: Raftarium): LessonPart {
  const read = parseScenario(JSON.parse(JSON.stringify(scenarioToJson(toRunDocument(raftarium)))));
  if (!read.ok || read.ignored) throw new Error(JSON.stringify(read));
  return read.value.subject!.lesson!.parts[0]!;
}

/** The world after each number of events, up to the end of the lesson. */
function worldsOf(part: LessonPart): readonly World[] {
  const { run } = SavedRunReplayer.of(part.run);
  const { id } = run.branches[part.view.branch]!;
  const moments = [run.at(id, 0)];
  while (moments.length <= cachedStepRanges(part).at(-1)!.ends)
    moments.push(run.next(id, moments.at(-1)!));
  return moments.map(({ world }) => world);
}

const anyAction = fc.record({
  wait: fc.oneof(fc.constant(0), fc.nat(500)),
  command: fc.constantFrom<SimulationCommand[]>(
    { do: 'request', to: 'leader', command: 'SET x = 5' },
    { do: 'kill', node: 'S3' },
    { do: 'restart', node: 'S3' },
    { do: 'time-out', node: 'S2' },
    { do: 'partition', groups: [['S1']] },
    { do: 'heal-all' },
    { do: 'weather', strength: 1 },
    { do: 'stream', to: 'leader', every: 100 },
  ),
});

const EDITS = {
  remove: removeStep,
  add: addStepAtPlayhead,
  start: startLessonAtPlayhead,
  end: (raftarium, step) =>
    updateStep(raftarium, step, { until: { at: playheadTimeMs(raftarium) } }),
  branch(raftarium, step) {
    raftarium.dispatch({ do: 'freeze', node: 'S1' });
    updateStep(raftarium, step, { say: 'Look.' });
  },
} satisfies Record<string, (raftarium: Raftarium, step: number) => void>;

const anyEdit = fc.record({
  name: fc.constantFrom('remove', 'remove', 'add', 'start', 'end', 'branch'),
  step: fc.nat(),
  time: fc.nat(1500),
});

it('A step carries out the action on its button and no other, in any run and after any edits', () => {
  const actions = fc.array(anyAction, { minLength: 2, maxLength: 6 });
  const property = fc.property(
    fc.nat(1000),
    actions,
    fc.array(anyEdit, { maxLength: 4 }),
    (seed, done, edits) => {
      const raftarium = createRaftarium({ seed }, returningVisitorPreferences);
      for (const { wait, command } of done) {
        if (wait > 0) raftarium.seekBy(wait);
        raftarium.dispatch(command);
      }
      setLessonSteps(
        raftarium,
        stepsFromUserActions(raftarium, (command) => command.do),
      );
      for (const { name, step, time } of edits) {
        const { length } = sharedPart(raftarium).steps;
        raftarium.seekTime(time);
        if (name !== 'remove' || length > 1) EDITS[name](raftarium, step % length);
      }
      const part = sharedPart(raftarium);
      const worlds = worldsOf(part);
      for (const [i, { begins, acts, ends }] of cachedStepRanges(part).entries()) {
        const label = part.steps[i]!.do;
        if (label === undefined) continue;
        const carriedOut = worlds
          .slice(begins + 1, ends + 1)
          .flatMap(({ event, events }) =>
            event.kind === 'command' && event.by === 'you' ? [[event.command.do, events]] : [],
          );
        expect(carriedOut).toEqual([[label, acts]]);
      }
    },
  );
  fc.assert(property, { seed: 1, numRuns: 100 });
});

it('Removing a step of a written lesson leaves the other buttons their commands, in file version 4', () => {
  const agenda = ['S1', 'S2', 'S3'].map((node, i) => ({ at: 400 + i, do: 'kill', node }));
  const read = parseScenario({
    raftarium: 1,
    seed: 1,
    agenda,
    steps: agenda.map(({ node }) => ({ do: node })),
  });
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  if (read.ok) openRunDocument(raftarium, read.value);
  removeStep(raftarium, 1);
  expect(
    cachedStepRanges(sharedPart(raftarium)).map(({ commands }) => commands[0]?.command),
  ).toMatchObject([{ node: 'S1' }, { node: 'S3' }]);
  expect(scenarioToJson(toRunDocument(raftarium))).toMatchObject({ raftarium: 4 });
});

function askAfterCrash(eventsBack: number): Raftarium {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  raftarium.seekBy(450);
  raftarium.sendClientRequest('SET x = 5');
  raftarium.dispatch({ do: 'kill', node: 'S3' });
  raftarium.seekEvent(raftarium.branch().tip.world.events - eventsBack);
  updateStep(raftarium, 0, { ask: 'Who leads next?' });
  return raftarium;
}

it.each([
  ['the newest moment', 0],
  ['a moment between two actions of one pause', 1],
])('A question about %s begins exactly there, and plays until its outcome', (_, eventsBack) => {
  const raftarium = askAfterCrash(eventsBack);
  const part = sharedPart(raftarium);
  expect(cachedStepRanges(part)).toMatchObject([
    { begins: raftarium.playhead().moment.world.events },
  ]);
  expect(findLeader(worldsOf(part).at(-1)!)?.id).toMatch(/S[12]/);
});

it('Two questions without a title do not share their progress', () => {
  const [first, second] = [0, 1].map((back) =>
    lessonIdOf(askAfterCrash(back).store.getState().subject!),
  );
  expect(first).not.toBe(second);
});
