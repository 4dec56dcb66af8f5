import { range } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  clipFrames,
  withStillEnds,
} from '../../../../../src/app/features/sharing/export/clip-timing.js';
import {
  addStepAtPlayhead,
  updateStep,
} from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import {
  answerLessonQuestion,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import {
  activeStops,
  currentStop,
  isItemReached,
} from '../../../../../src/app/store/playback/scenario-stops.js';
import { openRunDocument, toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { axisOf } from '../../../../../src/core/history/run-axis.js';
import { listNextEventChoices } from '../../../../../src/core/simulation/next-event-choices.js';
import { playScenario } from '../../../../../src/teaching/scenarios/play-scenario.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import {
  scenarioToJson,
  type ScenarioDocument,
} from '../../../../../src/teaching/scenarios/scenario-document.js';
import { expectationsOfStops } from '../../../../../src/teaching/scenarios/scenario-stops.js';
import { descriptionWithOutline } from '../../../../../src/teaching/story/scenario-outline.js';
import { arbitraryMixedScript, playMixedScript } from '../../../../support/mixed-runs.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

const newPage = (): Raftarium => createRaftarium({ seed: 1 }, returningVisitorPreferences);
const eventOf = (page: Raftarium): number => page.playhead().moment.world.events;
const fileOf = (page: Raftarium): object =>
  JSON.parse(JSON.stringify(scenarioToJson(toRunDocument(page)))) as object;

function read(file: object): ScenarioDocument {
  const result = parseScenario(file);
  if (!result.ok || result.ignored) throw new Error(JSON.stringify(result));
  return result.value;
}

function open(file: object): Raftarium {
  const page = newPage();
  openRunDocument(page, read(file), descriptionWithOutline);
  return page;
}

/** Plays until the run pauses, and returns the events through whose slots the playhead moved. */
function playUntilPaused(page: Raftarium): readonly number[] {
  const travelled = new Set<number>();
  for (let frame = 0; page.store.getState().playing && frame < 20_000; frame++) {
    page.tick(40, frame * 40);
    if (page.playhead().slotProgress !== undefined) travelled.add(eventOf(page) + 1);
  }
  return [...travelled];
}

/** Checks random runs, each with a few of its events in ascending order. */
async function forChosenEvents(
  check: (author: Raftarium, events: readonly number[]) => void,
): Promise<void> {
  const picks = fc.array(fc.nat(200), { minLength: 2, maxLength: 5 });
  const property = fc.property(arbitraryMixedScript, picks, (script, numbers) => {
    const author = playMixedScript(script);
    const events = new Set(numbers.map((n) => n % (eventOf(author) + 1)));
    check(
      author,
      [...events].toSorted((a, b) => a - b),
    );
  });
  await fc.assert(property, { numRuns: 20 });
}

/** S1 and S3 win at events 3 and 7, and each crashes right afterwards. The clock stays at 0 ms. */
function twoElectionsByHand(): Raftarium {
  const page = newPage();
  const nextMessage = () =>
    listNextEventChoices(page.playhead().moment.world).messages.toSorted((a, b) => b.id - a.id)[0];
  for (const node of ['S1', 'S3']) {
    page.dispatch({ do: 'time-out', node });
    for (let i = 0; i < 2; i++) page.dispatch({ do: 'deliver', exchange: nextMessage()!.id });
    page.dispatch({ do: 'kill', node });
  }
  return page;
}

function askAt(author: Raftarium, events: readonly number[]): void {
  const answers = [true, false].map((right) => ({ say: `${right}`, right, reply: '' }));
  for (const event of events) {
    author.seekEvent(event);
    expect(
      updateStep(author, addStepAtPlayhead(author) as number, { ask: 'Who leads?', answers }),
    ).toBeNull();
  }
}

describe('A lesson from a mixed run', () => {
  it.each(['forwards', 'backwards'])(
    'written %s plays from each question exactly to the next',
    { tags: 'slow' },
    async (order) => {
      await forChosenEvents((author, events) => {
        askAt(author, order === 'forwards' ? events : events.toReversed());
        const { runDescription } = read(fileOf(author));
        const student = newPage();
        for (const [i, event] of events.entries()) {
          openLessonStep(student, runDescription!, i);
          expect(eventOf(student)).toBe(event);
          const next = events[i + 1];
          if (next === undefined) break;
          answerLessonQuestion(student, 0);
          const byHand = range(event + 1, next + 1).filter((one) =>
            axisOf(author.branch()).hasSlot(one),
          );
          expect([playUntilPaused(student), eventOf(student)]).toEqual([byHand, next]);
        }
      });
    },
  );

  it('plays the deliveries between a button and the next question', () => {
    const author = twoElectionsByHand();
    askAt(author, [0]);
    updateStep(author, 0, { do: 'Time out S1' });
    askAt(author, [3]);
    const student = newPage();
    openLessonStep(student, read(fileOf(author)).runDescription!, 0);
    answerLessonQuestion(student, 0);
    student.play();
    expect(playUntilPaused(student)).toEqual([2, 3]);
  });

  it.each([
    [3, true],
    [8, false],
  ])('with a question at event %i of 8 names an event: %s', (event, namesEvent) => {
    const author = twoElectionsByHand();
    askAt(author, [event]);
    const { from, steps } = fileOf(author) as { from?: unknown; steps: unknown };
    expect(JSON.stringify([from, steps]).includes('"events"')).toBe(namesEvent);
  });

  it('starts after all actions at 0 ms if its file names no event', () => {
    const file = {
      ...fileOf(twoElectionsByHand()),
      view: {},
      steps: [{ ask: 'Why?', points: ['Votes'] }],
    };
    const student = open(file);
    openLessonStep(student, read(file).runDescription!, 0);
    expect(eventOf(student)).toBe(8);
  });
});

it('asks a tool once about an event, and moves no message if the tool has a question', () => {
  const page = twoElectionsByHand();
  page.seekStart();
  let asked = 0;
  page.setTool({
    name: 'members',
    stopAt: ({ world }) => (world.events === 2 && asked++ === 0 ? 'before' : null),
  });
  page.play();
  expect([playUntilPaused(page), eventOf(page)]).toEqual([[1, 2], 2]);
});

it('opens a shared run at the shared event', { tags: 'slow' }, async () => {
  await forChosenEvents((author, events) => {
    for (const event of [0, ...events]) {
      author.seekEvent(event);
      expect(eventOf(open(fileOf(author)))).toBe(event);
    }
  });
});

const shownAt = (page: Raftarium): unknown => [
  eventOf(page),
  currentStop(page.store.getState())?.events,
];
const stopAt = (events: number, more = {}): object => ({
  at: 0,
  events,
  name: 'Look',
  title: 'Look.',
  ...more,
});
const scenario = (fields: object): object => ({
  ...fileOf(twoElectionsByHand()),
  view: {},
  ...fields,
});

describe('A scenario from a mixed run', () => {
  it(
    'reaches each mark by playing, with the clicker, and by stepping',
    { tags: 'slow' },
    async () => {
      await forChosenEvents((author, events) => {
        const timeOf = (event: number): number =>
          author.run().at(author.branch().id, event).world.time;
        const marks = Object.fromEntries(
          events.map((one, i) => ['abcde'[i], { at: timeOf(one), events: one }]),
        );
        author.seekStart();
        const page = open(fileOf(open({ ...fileOf(author), marks })));
        for (const event of events) {
          if (event > 0) page.stepByStop(1);
          expect(playUntilPaused(page).filter((one) => one > event)).toEqual([]);
          expect(shownAt(page)).toEqual([event, event]);
          const state = page.store.getState();
          expect(activeStops(state).findLast((stop) => isItemReached(stop, state))?.events).toBe(
            event,
          );
        }
        for (const event of events.toReversed()) {
          expect(shownAt(page)).toEqual([event, event]);
          page.stepByStop(-1);
        }
        for (const event of events) {
          while (eventOf(page) < event) page.stepOver(1);
          expect(shownAt(page)).toEqual([event, event]);
        }
      });
    },
  );

  it('stops at each win and crash if its author wrote no stops', () => {
    const stops = activeStops(open(scenario({ title: 'Two elections' })).store.getState());
    expect(stops.map(({ events }) => events)).toEqual(expect.arrayContaining([0, 3, 4, 7, 8]));
  });

  it('starts and ends at events, also after it is saved', () => {
    const saved = fileOf(
      open(scenario({ from: { at: 0, events: 2 }, end: { at: 0, events: 6, title: 'Done.' } })),
    );
    const page = open({ ...saved, view: {} });
    expect(shownAt(page)).toEqual([2, 2]);
    page.play();
    expect([playUntilPaused(page), shownAt(page)]).toEqual([
      [3, 4, 5, 6],
      [6, 6],
    ]);
  });

  it('pauses at each stop in a clip', () => {
    const page = open(scenario({ stops: [stopAt(3), stopAt(5)] }));
    const to = axisOf(page.branch()).positionOf(0, 7);
    const range = { from: 0, to, speed: 1 / 50 };
    const played = clipFrames(page, range, 20, { subject: 'all', language: 'en' });
    const frames = withStillEnds(played, axisOf(page.branch()), range, 20).slice(20);
    const repeated = new Set(frames.filter((frame, i) => frame === frames[i + 1]));
    expect([...repeated].map(({ events }) => events)).toEqual([3, 5, 7]);
  });

  it('checks the claims of a stop at its event', () => {
    const document = read(
      scenario({ stops: [2, 3, 4].map((one) => stopAt(one, { expect: [{ leader: 'S1' }] })) }),
    );
    const { statuses } = playScenario(document, expectationsOfStops(document.runDescription!));
    expect(statuses.map(({ is }) => is)).toEqual(['missed', 'met', 'missed']);
  });

  it('is refused if its stops are out of order', () => {
    expect(parseScenario(scenario({ stops: [stopAt(3), stopAt(2)] }))).toMatchObject({
      problems: [{ path: 'stops[1].events' }],
    });
  });
});

it('keeps the forced timers of an old run when it is saved with a lesson or a mark', () => {
  const old = { ...fileOf(twoElectionsByHand()), raftarium: 5 };
  const author = open(old);
  askAt(author, [3]);
  for (const page of [author, open({ ...old, marks: { a: { at: 0, events: 3 } } })]) {
    expect(read(fileOf(page)).run.branches[0]?.actions).toEqual(read(old).run.branches[0]?.actions);
  }
});
