import { describe, expect, it } from 'vitest';
import { drawnClients } from '../../../src/app/diagrams/stage/clients/use-visible-clients.js';
import { pictureNeedsOf } from '../../../src/app/diagrams/subject/authored-subject.js';
import { subjectMessagesOf } from '../../../src/app/diagrams/subject/message-subject.js';
import { subjectOf } from '../../../src/app/diagrams/subject/subject.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
  seekOnBranch,
} from '../../../src/app/features/course/lesson/lesson-runner.js';
import { countLessonSteps } from '../../../src/app/features/course/progress/step-lookup.js';
import { DEFAULT_RUN_ORIGIN } from '../../../src/app/store/runs/default-run.js';
import { openRunDocument } from '../../../src/app/store/runs/run-document.js';
import type { AppState } from '../../../src/app/store/state/app-state.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { LESSON_LOADERS } from '../../../src/teaching/scenarios/lesson-loaders.js';
import { LESSON_NAMES } from '../../../src/teaching/scenarios/lesson-names.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../src/teaching/scenarios/scenario-document.js';
import { descriptionWithOutline } from '../../../src/teaching/story/scenario-outline.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { TEACHERS_RUN, teachersLesson, withNonsenseTexts } from '../../support/teachers-lesson.js';

const ALL = ['S1', 'S2', 'S3', 'S4', 'S5'];
const newPage = () => createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);

function read(file: unknown) {
  const parsed = parseScenario(file);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.value;
}

function pictureAt(state: AppState) {
  const subject = subjectOf(state);
  const { marked, hasCountdowns, hasVotes, hasCommitIndex } = subject;
  const ids = subjectMessagesOf(state).map(({ id }) => id);
  return {
    ...marked,
    hasCountdowns,
    hasVotes,
    hasCommitIndex,
    diagram: pictureNeedsOf(state).diagram,
    messagesTo: state.moment.world.exchanges.flatMap(({ id, to }) => (ids.includes(id) ? to : [])),
    clients: drawnClients(state, subject).map(({ command }) => command),
  };
}

/** Lists the pictures at the start and at the end of each step. */
function picturesOf(file: unknown) {
  const [page, description] = [newPage(), read(file).runDescription!];
  return Array.from({ length: countLessonSteps(description.lesson!) }, (_, step) => {
    openLessonStep(page, description, step);
    const start = pictureAt(page.store.getState());
    const { range, progress, phase } = activeLessonStep(page.store.getState())!;
    if (phase === 'awaiting-answer') answerLessonQuestion(page, null);
    seekOnBranch(page, progress.path, range.ends);
    return [start, pictureAt(page.store.getState())];
  }).flat();
}

const pictureOfStep = (step: object) => picturesOf(teachersLesson(step))[0]!;
const scenarioWith = (stop: object) => ({
  ...TEACHERS_RUN,
  end: { at: 425, title: 'Look.', ...stop },
});

function stateAtStop(stop: object) {
  const page = newPage();
  openRunDocument(page, read(scenarioWith(stop)), descriptionWithOutline);
  return page.store.getState();
}

describe('A teacher’s step', () => {
  it.each(['Which client is waiting for the log?', 'Wie viele Einträge fehlen S3?'])(
    'hides nothing when it asks “%s”',
    (ask) => {
      expect(pictureOfStep({ ask })).toMatchObject({
        diagram: undefined,
        nextIndex: ALL,
        matchIndex: ALL,
        hasCountdowns: true,
        hasVotes: true,
        clients: ['SET y = 2'],
      });
    },
  );

  it('hides only what its picture asks to hide', () => {
    const whole = pictureOfStep({});
    expect(pictureOfStep({ picture: { diagram: 'logs' } })).toEqual({ ...whole, diagram: 'logs' });
    expect(pictureOfStep({ picture: { clients: [] } })).toEqual({ ...whole, clients: [] });
  });

  it('has the marks that it lists, and none that its text names', () => {
    const picture = pictureOfStep({
      ask: 'What is nextIndex?',
      picture: { marks: ['matchIndex'] },
    });
    expect(picture).toMatchObject({
      nextIndex: [],
      matchIndex: ALL,
      hasCountdowns: false,
      hasVotes: false,
    });
  });

  it('brings back a client that was answered long ago', () => {
    expect(pictureOfStep({ picture: { clients: ['S1'] } }).clients).toEqual(['SET x = 1']);
  });

  it.each([
    [{ from: 'S1', to: 'S4' }, ['S4']],
    [{ to: 'S2' }, ['S2']],
    [{ from: 'S2' }, []],
    [{ from: 'S1' }, ['S2', 'S3', 'S4', 'S5']],
  ])('discusses the messages %o', (route, receivers) => {
    expect(pictureOfStep({ picture: { messages: [route] } }).messagesTo).toEqual(receivers);
  });
});

describe('A stop', () => {
  it('marks every follower if its text names a variable', () => {
    const picture = pictureAt(stateAtStop({ title: 'S3 has a lower nextIndex than the others.' }));
    expect(picture).toMatchObject({ nextIndex: ALL, matchIndex: [], clients: ['SET y = 2'] });
  });

  it('follows its picture', () => {
    const picture = pictureAt(stateAtStop({ picture: { marks: ['commitIndex'], clients: [] } }));
    expect(picture).toMatchObject({ hasCommitIndex: true, clients: [] });
  });

  it.each([
    ['x = 1', [1]],
    ['x = 10', []],
    ['max = 1', []],
  ])('that quotes %s discusses the indexes %j', (command, indexes) => {
    expect(subjectOf(stateAtStop({ title: `S1 has ${command}.` })).discussed).toEqual(indexes);
  });
});

describe.each([
  ['step', teachersLesson],
  ['stop', scenarioWith],
])('The picture of a %s', (_, fileWith) => {
  it('is kept in a saved file', () => {
    const document = read(fileWith({ picture: { diagram: 'logs', messages: [{ to: 'S2' }] } }));
    expect(read(scenarioToJson(document)).runDescription).toEqual(document.runDescription);
  });

  it.each([
    { diagram: 'log' },
    { marks: ['next'] },
    { clients: ['S6'] },
    { messages: [{ to: 1 }] },
  ])('is refused with %j', (picture) => {
    expect(parseScenario(fileWith({ picture }))).toMatchObject({
      problems: [{ path: expect.stringContaining('.picture.') }],
    });
  });
});

it.each(LESSON_NAMES)(
  'The lesson %s has the same pictures with nonsense texts',
  { tags: 'slow' },
  async (name) => {
    const file = (await LESSON_LOADERS[name]()).default;
    expect(picturesOf(withNonsenseTexts(file))).toEqual(picturesOf(file));
  },
);
