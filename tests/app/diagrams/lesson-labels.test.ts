import { cross } from 'd3';
import { describe, expect, it } from 'vitest';
import { omittedCountdowns } from '../../../src/app/diagrams/stage/labels/use-stage-labels.js';
import { listDrawnMessages } from '../../../src/app/diagrams/stage/messages/drawn-messages.js';
import { labelVocabularyOf } from '../../../src/app/diagrams/stage/messages/label-vocabulary.js';
import {
  flightProgressAt,
  placeMessages,
} from '../../../src/app/diagrams/stage/messages/message-placement.js';
import type { MovableBox } from '../../../src/app/diagrams/stage/messages/message-separation.js';
import {
  findWorldsAroundStep,
  formatMessageLabel,
} from '../../../src/app/diagrams/stage/messages/step-messages.js';
import { placeStillLabels } from '../../../src/app/diagrams/stage/messages/still-label-placement.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';
import { hidesSideNotes } from '../../../src/app/diagrams/stage/use-server-groups.js';
import { subjectMessagesOf } from '../../../src/app/diagrams/subject/message-subject.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
  seekOnBranch,
} from '../../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../../src/app/features/course/lesson/resume-lesson.js';
import { countLessonSteps } from '../../../src/app/features/course/progress/step-lookup.js';
import { visibleVerdicts } from '../../../src/app/store/playback/visible-verdicts.js';
import { DEFAULT_RUN_ORIGIN } from '../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { en, type Words } from '../../../src/i18n/en/words.js';
import { zh } from '../../../src/i18n/zh/words.js';
import {
  CORE_LESSON_NAMES,
  type LessonName,
} from '../../../src/teaching/scenarios/lesson-names.js';
import { placedLabelsOf } from '../../support/placed-labels.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { openReleasedLesson } from '../../support/released-lessons.js';

const PHONE = { width: 390, height: 320, em: 14 };
const STAGES = [PHONE, { ...PHONE, height: 180 }, { width: 440, height: 570, em: 16 }];

async function openLesson(name: LessonName) {
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  await openLessonByName(page, name);
  return page;
}

/** Stops at the start or the end of a step. Steps are numbered from 1. */
function stopAt(page: Raftarium, number: number, point: 'begins' | 'ends' = 'ends') {
  const { getState } = page.store;
  openLessonStep(page, getState().runDescription!, number - 1);
  const { range, progress, phase } = activeLessonStep(getState())!;
  if (point === 'ends' && phase === 'awaiting-answer') answerLessonQuestion(page, null);
  seekOnBranch(page, progress.path, range[point]);
  page.pause();
  return { state: getState(), step: findWorldsAroundStep(getState(), page.playhead()) };
}

const betweenCentres = (a: MovableBox, b: MovableBox) => Math.hypot(a.x - b.x, a.y - b.y);
const betweenEdges = (a: MovableBox, b: MovableBox) =>
  Math.hypot(
    Math.max(0, Math.abs(a.x - b.x) - a.halfWidth - b.halfWidth),
    Math.max(0, Math.abs(a.y - b.y) - a.halfHeight - b.halfHeight),
  );

/** Labels the cause and an effect. For each label, lists the messages with another meaning that are nearer than its own. */
function measureLabels(
  { state, step }: ReturnType<typeof stopAt>,
  stage = PHONE,
  words: Words = en,
) {
  const { world } = state.moment;
  const geometry = layOutStage(
    world.servers.map(({ id }) => id),
    stage,
    stage.em,
  );
  const texts = placedLabelsOf(world, geometry, { highlight: state.highlight }, words).map(
    ({ box }) => box,
  );
  const filter = {
    step,
    ofSubject: subjectMessagesOf(state),
    selected: null,
    minFlightMs: 0,
    isStopped: true,
  };
  const placed = placeMessages(
    listDrawnMessages(geometry, world, filter),
    (message) => flightProgressAt(message, world.time),
    { geometry, texts },
  );
  const messages = placed.map(({ message, box }) => ({
    message,
    box,
    text: formatMessageLabel(message.exchange, world, words, labelVocabularyOf(state)),
  }));
  const groups = ['cause', 'effect'].map((part) =>
    messages.filter(({ message }) => message.part === part),
  );
  return placeStillLabels(groups, placed, { geometry, texts }).map(({ text, box }) => {
    const own = messages.filter((one) => one.text === text);
    const nearer = messages.filter(
      (other) =>
        other.message.part !== 'unrelated' &&
        [betweenCentres, betweenEdges].some((distance) =>
          own.every((one) => distance(box, other.box) < distance(box, one.box) - 1),
        ),
    );
    return { text, nearer: nearer.map((other) => other.text) };
  });
}

describe('A message’s label is nearer to that message than to any other', () => {
  it('when a new leader’s heartbeat passes a late vote', async () => {
    const labels = measureLabels(stopAt(await openLesson('leader'), 2));
    expect(labels).not.toEqual([]);
    expect(labels.flatMap(({ nearer }) => nearer)).toEqual([]);
  });

  it.each(CORE_LESSON_NAMES)('in every step of the lesson %s', { tags: 'slow' }, async (name) => {
    const labels = [];
    const page = await openLesson(name);
    const steps = countLessonSteps(page.store.getState().runDescription!.lesson!);
    for (let number = 1; number <= steps; number++) {
      const stops = [stopAt(page, number, 'begins'), stopAt(page, number)];
      for (const [stop, [stage, words]] of cross(stops, cross(STAGES, [en, zh])))
        labels.push(
          ...measureLabels(stop, stage, words).map(({ text, nearer }) => ({
            label: `${name} ${number}, ${stage.height} px high: ${text}`,
            nearer,
          })),
        );
    }
    // The first lesson discusses no message.
    expect(labels.length > 0 || name === 'one-two').toBe(true);
    expect(
      labels.flatMap(({ label, nearer }) => nearer.map((text) => `${label} / ${text}`)),
    ).toEqual([]);
  });
});

describe('A lesson’s step', () => {
  it('has countdowns only if it is about timing', async () => {
    const page = await openLesson('leader');
    expect(omittedCountdowns(stopAt(page, 1).state)).toEqual([]);
    expect(omittedCountdowns(stopAt(page, 7).state)).toEqual(['S1', 'S2', 'S3']);
  });

  it('does not say "no majority" beside a leader that commits', async () => {
    const page = await openLesson('own-term');
    expect([8, 9].map((step) => hidesSideNotes(stopAt(page, step).state))).toEqual([false, true]);
  });

  it('draws the reply that arrived first', async () => {
    const { step } = stopAt(await openLesson('write'), 3);
    expect(step?.after.event).toMatchObject({ exchange: { to: 'S3', phase: 'reply' } });
  });

  it('ends its verdicts with the server in question, because a phone shows only the last', () => {
    const verdicts = visibleVerdicts(stopAt(openReleasedLesson('five-logs'), 4).state);
    expect(verdicts).toHaveLength(4);
    expect(verdicts.at(-1)?.node).toBe('S1');
  });
});
