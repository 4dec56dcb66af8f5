import * as fc from 'fast-check';
import { beforeEach, expect, it, vi } from 'vitest';
import { SHOWN_RULES_DRAFT_KEY } from '../../../../src/app/store/state/rule-draft-keys.js';
import {
  findUnopenedLessonDraft,
  LESSON_DRAFT_KEY,
  openLessonDraft,
  previewLessonAsLearner,
} from '../../../../src/app/features/teacher-tools/lesson-editor/lesson-draft.js';
import {
  addStepAtPlayhead,
  currentPartSteps,
  updateRunDescription,
  updateStep,
} from '../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { openLessonStep } from '../../../../src/app/features/course/lesson/lesson-runner.js';
import { countLessonSteps } from '../../../../src/app/features/course/progress/step-lookup.js';
import { loadCourseLessons } from '../../../../src/app/features/course/progress/syllabus.js';
import { LOGS_DRAFT_KEY } from '../../../../src/app/features/explore/log-questions/open-log-sheet.js';
import {
  SETUP_DRAFT_KEY,
  setupDraftOf,
} from '../../../../src/app/features/controls/setup/setup-draft.js';
import { textDraftKey, type DraftKey } from '../../../../src/app/store/state/drafts.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import type { RunDescription } from '../../../../src/teaching/scenarios/run-description.js';
import { MemoryStorage } from '../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const stored = new Map<string, string>();

beforeEach(() => {
  stored.clear();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
    removeItem: (key: string) => stored.delete(key),
  });
});

const loadPage = (): Raftarium => createRaftarium({ seed: 1 }, returningVisitorPreferences);
const descriptionOf = (page: Raftarium): RunDescription => page.store.getState().runDescription!;
const NOTE = textDraftKey('note');

it('An embed neither reads nor changes the drafts of its tab', () => {
  loadPage().drafts.write(NOTE, 'page');
  const embed = loadPage();
  embed.setEmbedding('frame');
  expect(embed.drafts.read(NOTE)).toBeUndefined();
  embed.drafts.write(NOTE, 'embed');
  expect([embed, loadPage()].map(({ drafts }) => drafts.read(NOTE))).toEqual(['embed', 'page']);
});

it('Lesson drafts from two tabs both survive when the tabs are closed', () => {
  const shared = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => shared.get(key),
    setItem: shared.set.bind(shared),
  });
  vi.stubGlobal('sessionStorage', undefined);
  const [first, second] = [loadPage().drafts, loadPage().drafts];
  first.write(LESSON_DRAFT_KEY, 'a');
  second.write(LESSON_DRAFT_KEY, 'b');
  first.write(LESSON_DRAFT_KEY, 'a, longer');
  for (const expected of ['a, longer', 'b', undefined]) {
    const { drafts } = loadPage();
    expect(drafts.read(LESSON_DRAFT_KEY)).toBe(expected);
    drafts.write(LESSON_DRAFT_KEY, undefined);
  }
  vi.unstubAllGlobals();
});

it('loads another tab’s newer lesson draft in an old tab, also after a reload', () => {
  vi.stubGlobal('localStorage', new MemoryStorage());
  const [old, oldSession] = [loadPage().drafts, sessionStorage];
  old.write(LESSON_DRAFT_KEY, 'begun');
  vi.stubGlobal('sessionStorage', new MemoryStorage());
  const { drafts } = loadPage();
  drafts.write(LESSON_DRAFT_KEY, `${drafts.read(LESSON_DRAFT_KEY)}, continued`);
  vi.stubGlobal('sessionStorage', oldSession);
  for (const tab of [loadPage().drafts, old])
    expect(tab.read(LESSON_DRAFT_KEY)).toBe('begun, continued');
  vi.unstubAllGlobals();
});

it('keeps the newer lesson of a tab when local storage is full', () => {
  vi.stubGlobal('localStorage', new MemoryStorage());
  const { drafts } = loadPage();
  drafts.write(LESSON_DRAFT_KEY, 'short');
  vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new Error('full');
  });
  drafts.write(LESSON_DRAFT_KEY, 'longer');
  for (const tab of [drafts, loadPage().drafts]) expect(tab.read(LESSON_DRAFT_KEY)).toBe('longer');
  vi.unstubAllGlobals();
});

it('A draft stays in memory if storage is forbidden', () => {
  vi.stubGlobal('sessionStorage', undefined);
  const { drafts } = loadPage();
  drafts.write(NOTE, 'kept');
  expect(drafts.read(NOTE)).toBe('kept');
});

const setup = setupDraftOf(loadPage().playhead().moment.world);

it.each<[DraftKey<unknown>, unknown, unknown]>([
  [NOTE, 'text', 7],
  [SETUP_DRAFT_KEY, setup, { ...setup, nodes: 99 }],
  [SHOWN_RULES_DRAFT_KEY, { vote: 'half (' }, { vote: null }],
  [LOGS_DRAFT_KEY, { hash: '#logs=1/1/-', rows: [null, 'x'] }, { hash: '#logs=x', rows: [] }],
])('A reload keeps a valid draft of $name, and drops a damaged one', (key, valid, damaged) => {
  loadPage().drafts.write(key, valid);
  expect(loadPage().drafts.read(key)).toEqual(valid);
  loadPage().drafts.write(key, damaged);
  expect(loadPage().drafts.read(key)).toBeUndefined();
});

it('A corrupt lesson draft is ignored', () => {
  loadPage().drafts.write(LESSON_DRAFT_KEY, '{"steps":');
  expect(findUnopenedLessonDraft(loadPage())).toBeUndefined();
});

it('An edited lesson of the course stays open, and Try it returns from its last run', async () => {
  const lessons = await loadCourseLessons();
  const page = loadPage();
  openLessonStep(
    page,
    lessons.find(({ lesson }) => lesson!.parts.length > 1)!,
    0,
  );
  updateStep(page, 0, { ask: 'Mine' });
  expect(findUnopenedLessonDraft(page)).toBeUndefined();
  const runDescription = descriptionOf(page);
  previewLessonAsLearner(page, runDescription);
  openLessonStep(page, descriptionOf(page), countLessonSteps(runDescription.lesson!) - 1);
  page.exit();
  expect(page.store.getState()).toMatchObject({ sheet: 'make', runDescription, tool: null });
});

const EDITS: readonly ((page: Raftarium) => void)[] = [
  (page) => updateStep(page, 0, { ask: 'Who?' }),
  (page) => updateStep(page, 0, { answers: [{ say: '', right: false, reply: 'No' }] }),
  (page) => updateRunDescription(page, { title: 'Mine' }),
  addStepAtPlayhead,
];

/** Each returns a page if it is a reload. */
const SLIPS: readonly ((page: Raftarium) => Raftarium | void)[] = [
  loadPage,
  (page) => page.exit(),
  (page) => page.exitAll(),
  (page) => page.seekBy(130),
  (page) => page.seekBy(-70),
  (page) => page.dispatch({ do: 'time-out', node: 'S1' }),
  (page) => page.undo(),
  (page) => page.startNewRun({ seed: 2 }),
  (page) =>
    descriptionOf(page) === null ? undefined : previewLessonAsLearner(page, descriptionOf(page)),
];

it(
  'The editor reopens with the last edit after any sequence of actions',
  { tags: 'slow' },
  async () => {
    const round = fc.tuple(
      fc.constantFrom(...EDITS),
      fc.array(fc.constantFrom(...SLIPS), { maxLength: 4 }),
    );
    await fc.assert(
      fc.property(fc.array(round, { maxLength: 5 }), async (rounds) => {
        stored.clear();
        let page = loadPage();
        const written = (): unknown => [
          descriptionOf(page).title,
          currentPartSteps(descriptionOf(page)),
        ];
        for (const [edit, slips] of rounds) {
          edit(page);
          const before = written();
          for (const slip of slips) page = slip(page) ?? page;
          await openLessonDraft(page);
          expect(findUnopenedLessonDraft(page)).toBeUndefined();
          expect(written()).toEqual(before);
        }
      }),
      { numRuns: 40 },
    );
  },
);

it('A draft that outlasts its tab keeps its identity and can be discarded, even if validation reorders its fields', () => {
  vi.stubGlobal('localStorage', new MemoryStorage());
  const key: DraftKey<{ a: number; b: number }> = {
    name: 'pair',
    outlastsTab: true,
    validate: (value) => ({ a: (value as { a: number }).a, b: (value as { b: number }).b }),
  };
  loadPage().drafts.write(key, { b: 2, a: 1 });
  const { drafts } = loadPage();
  expect(drafts.read(key)).toEqual({ a: 1, b: 2 });
  expect(drafts.read(key)).toBe(drafts.read(key));
  drafts.write(key, undefined);
  expect(loadPage().drafts.read(key)).toBeUndefined();
});
