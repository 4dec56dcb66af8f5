import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SavedRunReplayer } from '../../../../../src/core/history/saved-run-replayer.js';
import type { SimulationCommand } from '../../../../../src/core/simulation/command.js';
import { findLeader, type World } from '../../../../../src/core/simulation/world.js';
import type {
  LessonPart,
  RunDescription,
} from '../../../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../../../src/teaching/scenarios/scenario-document.js';
import { openRunDocument, toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { lessonIdOf } from '../../../../../src/app/features/course/progress/lesson-id.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import {
  addStepAtPlayhead,
  stepsFromUserActions,
  setLessonSteps,
  runPointAtPlayhead,
  currentPartSteps,
  moveStepStartToPlayhead,
  updateStep,
} from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { removeStep } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing-removal.js';
import {
  editorSteps,
  seekToStepStart,
} from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing-run.js';
import { openLessonStep } from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { cachedStepRanges } from '../../../../../src/app/features/course/progress/step-lookup.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { sampleSize } from '../../../../support/sample-size.js';

/** The lesson as its recipient gets it. */
function sharedDescription(raftarium: Raftarium): RunDescription {
  const read = parseScenario(JSON.parse(JSON.stringify(scenarioToJson(toRunDocument(raftarium)))));
  if (!read.ok || read.ignored) throw new Error(JSON.stringify(read));
  return read.value.runDescription!;
}

const sharedParts = (raftarium: Raftarium): readonly LessonPart[] =>
  sharedDescription(raftarium).lesson!.parts;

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
  start: moveStepStartToPlayhead,
  end: (raftarium, step) => updateStep(raftarium, step, { until: runPointAtPlayhead(raftarium) }),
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

it(
  'A step carries out the action on its button and no other, in any run and after any edits',
  { tags: 'slow' },
  async () => {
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
          const { length } = editorSteps(raftarium);
          raftarium.seekTime(time);
          if (name !== 'remove' || length > 1) EDITS[name](raftarium, step % length);
        }
        for (const part of sharedParts(raftarium)) {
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
        }
      },
    );
    await fc.assert(property, { seed: 1, numRuns: sampleSize(30, 100) });
  },
);

it('Removing a lesson step keeps the commands of the other buttons', () => {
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
    sharedParts(raftarium)
      .flatMap(cachedStepRanges)
      .map(({ commands }) => commands[0]?.command),
  ).toMatchObject([{ node: 'S1' }, { node: 'S3' }]);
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
])('A question about %s starts at that moment, and plays until its outcome', (_, eventsBack) => {
  const raftarium = askAfterCrash(eventsBack);
  const part = sharedParts(raftarium)[0]!;
  expect(cachedStepRanges(part)).toMatchObject([
    { begins: raftarium.playhead().moment.world.events },
  ]);
  expect(findLeader(worldsOf(part).at(-1)!)?.id).toMatch(/S[12]/);
});

it('Two questions without a title do not share their progress', () => {
  const [first, second] = [0, 1].map((back) =>
    lessonIdOf(askAfterCrash(back).store.getState().runDescription!),
  );
  expect(first).not.toBe(second);
});

function pictureOf(page: Raftarium): unknown {
  const { events, time, servers } = page.playhead().moment.world;
  return { events, time, servers: JSON.stringify(servers) };
}

it(
  'asks every question at the moment at which it was written, after any sequence of edits',
  { tags: 'slow' },
  async () => {
    const anyMove = fc.record({
      name: fc.constantFrom(
        'ask',
        'ask',
        'ask',
        'act',
        'act',
        'remove',
        'end',
        'button',
        'undo',
        'redo',
      ),
      ms: fc.constantFrom(0, 0, 7, 90, 300, -60, -250),
      choice: fc.nat(20),
      action: anyAction,
    });
    const property = fc.property(fc.array(anyMove, { minLength: 5, maxLength: 10 }), (moves) => {
      const author = createRaftarium({ seed: 1 }, returningVisitorPreferences);
      author.seekBy(179);
      const pictures = new Map<unknown, unknown>([['first', pictureOf(author)]]);
      updateStep(author, 0, { ask: 'first' });
      const refusals: unknown[] = [];
      for (const [i, { name, ms, choice, action }] of moves.entries()) {
        if (ms !== 0) author.seekBy(Math.max(ms, 1 - author.playhead().time));
        const { length } = editorSteps(author);
        if (name === 'ask') {
          pictures.set(`${i}`, pictureOf(author));
          const index = addStepAtPlayhead(author);
          refusals.push(
            typeof index === 'number' ? updateStep(author, index, { ask: `${i}` }) : index,
          );
        } else if (name === 'act') author.dispatch(action.command);
        else if (name === 'button') updateStep(author, choice % length, { do: 'Go' });
        else if (name === 'undo' || name === 'redo') author[name]();
        else if (length > 1) EDITS[name](author, choice % length);
      }
      expect(refusals.filter((one) => one !== null && one !== 'other-branch')).toEqual([]);
      const runDescription = sharedDescription(author);
      const student = createRaftarium({ seed: 2 }, returningVisitorPreferences);
      for (const [i, { ask }] of currentPartSteps(runDescription).entries()) {
        openLessonStep(student, runDescription, i);
        expect(pictureOf(student)).toEqual(pictures.get(ask));
        seekToStepStart(author, i);
        expect(pictureOf(author)).toEqual(pictures.get(ask));
      }
    });
    await fc.assert(property, { numRuns: sampleSize(20, 60) });
  },
);

it('restores a removed step on Undo, and keeps the run and any text typed since', () => {
  const page = askAfterCrash(0);
  const questions = (): unknown => editorSteps(page).map(({ step }) => step.ask);
  page.seekBy(300);
  addStepAtPlayhead(page);
  removeStep(page, 0);
  updateStep(page, 0, { ask: 'Typed since' });
  page.undo();
  expect(questions()).toEqual(['Who leads next?', 'Typed since']);
  expect(page.branch().actions).toHaveLength(2);
  page.redo();
  removeStep(page, 0);
  expect(questions()).toEqual([]);
  page.undo();
  expect(questions()).toEqual(['Typed since']);
});
