import { TYPED_RULES_DRAFT_KEY } from '../../../src/app/store/state/rule-draft-keys.js';
import { loadLessonProgress } from '../../../src/app/features/course/progress/load-progress.js';
import { saveFreeTextAnswer } from '../../../src/app/features/course/progress/progress-storage.js';
import {
  LESSON_DRAFT_KEY,
  previewLessonAsLearner,
} from '../../../src/app/features/teacher-tools/lesson-editor/lesson-draft.js';
import {
  updateRunDescription,
  updateStep,
} from '../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { loadLessonFile } from '../../../src/app/features/course/progress/syllabus.js';
import {
  findAttempt,
  newAssignment,
  startOrResumeAttempt,
} from '../../../src/app/features/explore/log-questions/exercise-attempts.js';
import {
  loadBestChallengeScores,
  saveChallengeScore,
} from '../../../src/app/features/course/scenarios/challenge-scores.js';
import {
  SETUP_DRAFT_KEY,
  setupDraftOf,
} from '../../../src/app/features/controls/setup/setup-draft.js';
import { readPreferences, writePreferences } from '../../../src/app/store/state/preferences.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { LESSON_LOADERS } from '../../../src/teaching/scenarios/lesson-loaders.js';
import { pick } from './page-actions.js';

/** Something that the user has entered, and how to find it again. A later input with the same name replaces it. */
export interface SavedInput {
  readonly name: string;
  readonly value: unknown;
  readonly read: (page: Raftarium) => unknown;
}

export type InputAction = (page: Raftarium, choice: number) => SavedInput | Promise<SavedInput>;

/** Each tab has its own. */
export const DRAFTS: Readonly<Record<string, InputAction>> = {
  typeRule(page, choice) {
    const value = { vote: `term > ${choice} &&` };
    page.drafts.write(TYPED_RULES_DRAFT_KEY, value);
    return { name: 'rules', value, read: ({ drafts }) => drafts.read(TYPED_RULES_DRAFT_KEY) };
  },
  writeLesson(page, choice) {
    const title = `My lesson ${choice}`;
    updateRunDescription(page, { title });
    updateStep(page, 0, { say: 'Watch.' });
    if (choice % 2 === 0) previewLessonAsLearner(page, page.store.getState().runDescription!);
    return {
      name: 'lesson',
      value: true,
      read: ({ drafts }) => drafts.read(LESSON_DRAFT_KEY)?.includes(title),
    };
  },
  fillSetup(page, seed) {
    page.drafts.write(SETUP_DRAFT_KEY, { ...setupDraftOf(page.playhead().moment.world), seed });
    return { name: 'setup', value: seed, read: ({ drafts }) => drafts.read(SETUP_DRAFT_KEY)?.seed };
  },
};

/** All tabs share these. */
export const PROGRESS: Readonly<Record<string, InputAction>> = {
  async writeAnswer(_, choice) {
    const name = pick(['leader', 'write'], choice);
    const runDescription = await loadLessonFile(LESSON_LOADERS[name]);
    const value = `Answer ${choice}`;
    saveFreeTextAnswer(runDescription, 0, value);
    return { name, value, read: () => loadLessonProgress(runDescription).wrote?.[0] };
  },
  changeSetting(page, choice) {
    const name = pick(['letterKeys', 'skipQuiet', 'inspectDetails'], choice);
    const before = page.store.getState().preferences;
    page.updatePreferences({ [name]: !before[name] });
    writePreferences(page.store.getState().preferences, before);
    return { name, value: !before[name], read: () => readPreferences()[name] };
  },
  startExercise(_, choice) {
    const assignment = { ...newAssignment(1), servers: 3, id: pick(['aaaa', 'bbbb'], choice) };
    const value = `Student ${choice}`;
    const { code } = startOrResumeAttempt(
      { ...assignment, kinds: assignment.kinds.slice(0, 1) },
      value,
    );
    return { name: `${code} ${value}`, value, read: () => findAttempt({ code, who: value })?.who };
  },
  solveChallenge(_, steps) {
    const name = `challenge-${steps}`;
    saveChallengeScore(name, steps);
    return { name, value: steps, read: () => loadBestChallengeScores()[name] };
  },
};
