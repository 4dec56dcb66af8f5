import { createElement } from 'react';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { LessonCard } from '../../../../../src/app/features/course/lesson/lesson-card.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  goToNextStep,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { documentOf } from '../../../../compat/stored-samples.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

const question = { ask: 'Who wins?', answers: [{ say: 'S1', right: true }, { say: 'S2' }] };

/** Opens a teacher's lesson. Its first step plays an election, and its second step plays nothing. */
function openAt(step: number): Raftarium {
  const { runDescription } = documentOf(
    parseScenario({
      raftarium: 14,
      title: 'Mine',
      seed: 1,
      cluster: { settings: { latency: [10, 10] } },
      agenda: [{ at: 0, do: 'time-out', node: 'S1' }],
      from: 5,
      steps: [{ ...question, until: { leader: 'S1' }, seen: 'S1 leads.' }, question],
    }),
  );
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openLessonStep(page, runDescription!, step);
  return page;
}

const stepOf = ({ store }: Raftarium) => activeLessonStep(store.getState())!;
const cardProps = { headline: null, children: null };
const htmlOf = (page: Raftarium): string =>
  renderInPage(page, createElement(LessonCard, cardProps));

function playToLastEvent(page = openAt(0)): Raftarium {
  answerLessonQuestion(page, 1);
  for (let ms = 16; ms < 30_000 && stepOf(page).events < stepOf(page).range.ends; ms += 16)
    page.tick(16, ms);
  return page;
}

beforeAll(loadAllLanguages);
beforeEach(() => void vi.stubGlobal('localStorage', new MemoryStorage([])));
afterEach(() => void vi.unstubAllGlobals());

describe('While the last event of a step is animated', () => {
  it('the step still runs, and does not show its correct answer', () => {
    const step = stepOf(playToLastEvent());
    expect(step).toMatchObject({
      phase: 'running',
      isOutcomeShown: false,
      events: step.range.ends,
    });
  });

  it.each<[string, (page: Raftarium) => unknown]>([
    ['waiting', (page) => page.tick(10_000, 40_000)],
    ['Skip ahead', (page) => goToNextStep(page, page.store.getState().runDescription!)],
    ['the arrow key', (page) => page.stepOver(1)],
  ])('%s completes the step, and does not leave it', (_, act) => {
    const page = playToLastEvent();
    const { events } = stepOf(page);
    act(page);
    expect(stepOf(page)).toMatchObject({
      phase: 'complete',
      isOutcomeShown: true,
      events,
      progress: { step: 0 },
    });
  });
});

it('A step of a teacher’s lesson plays past a safety violation to its own end', () => {
  const { runDescription } = documentOf(
    parseScenario({
      raftarium: 14,
      title: 'Two votes',
      seed: 1,
      cluster: { settings: { latency: [10, 10] } },
      agenda: [
        { at: 0, do: 'cut', from: 'S1', to: 'S2', both: true },
        { at: 0, do: 'mistake', mistake: 'vote-forgotten', node: 'S3' },
        { at: 1, do: 'time-out', node: 'S1' },
        { at: 22, do: 'kill', node: 'S3' },
        { at: 23, do: 'restart', node: 'S3' },
        { at: 24, do: 'time-out', node: 'S2' },
      ],
      steps: [{ ...question, until: { at: 70 } }],
    }),
  );
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openLessonStep(page, runDescription!, 0);
  const { events, range } = stepOf(playToLastEvent(page));
  expect(page.playhead().moment.safety.violations[0]!.event).toBeLessThan(range.ends);
  expect(events).toBe(range.ends);
});

it('A step that plays nothing is complete as soon as it is answered, even during playback', () => {
  const page = openAt(1);
  answerLessonQuestion(page, 0);
  expect(activeLessonStep({ ...page.store.getState(), playing: true })?.phase).toBe('complete');
});

it('A teacher’s lesson says that the picture is later than the question only once the run plays on', () => {
  const page = openAt(0);
  answerLessonQuestion(page, 1);
  expect(htmlOf(page)).not.toContain(enLessonUi.pictureLater);
  expect(htmlOf(playToLastEvent())).toContain(enLessonUi.pictureLater);
});

it('A screen reader hears the picture with a question only until it is answered', () => {
  const page = openAt(0);
  expect(htmlOf(page)).toContain('S1, Candidate');
  answerLessonQuestion(page, 1);
  expect(htmlOf(page)).not.toContain('S1, Candidate');
});
