/*
 * Plays a lesson. Each step covers a range of events on one branch of a saved run. A step can ask a question, wait for
 * the learner's action, and then play to the end of its range.
 *
 * The lesson installs a `Tool` in the store. Its callbacks pause playback at these points, and handle the learner's
 * keys and commands. The tool holds the step's index, the branch and the answers. The step's phase is computed from
 * these and the playhead (`lessonStepPhase`).
 */
import type { Moment } from '../../../../core/history/moment.js';
import { axisOf } from '../../../../core/history/run-axis.js';
import { findServer, type World } from '../../../../core/simulation/world.js';
import type { Lesson, RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { documentForLesson } from '../../../../teaching/scenarios/scenario-document.js';
import {
  hiddenPagePartsAt,
  pagePartsIntroducedAt,
} from '../../../../teaching/scenarios/hidden-page-parts.js';
import { findMode } from '../../../store/modes/mode-stack.js';
import { openRunDocument } from '../../../store/runs/run-document.js';
import {
  lessonGoalOf,
  lessonProgressOf,
  type AppState,
  type AwaitedAction,
  type QuestionPauseTiming,
  type LessonProgress,
  type Tool,
} from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { isAwaitingQuizAnswer } from '../../../store/modes/is-awaiting-quiz-answer.js';
import {
  answerEventOf,
  lessonStepPhase,
  locateLessonStep,
  countLessonSteps,
  type LessonStepPhase,
  type LocatedLessonStep,
} from '../progress/step-lookup.js';
import { findAwaitedAction } from './awaited-action.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';
import {
  savedAnswerIndex,
  saveLessonAnswer,
  saveCurrentStep,
} from '../progress/progress-storage.js';
import { finalAnswerAt, stepToOpen } from './finished-lesson.js';
import { asksForName, withTrialKept } from './lesson-audience.js';
import { goalOfferedBy } from './offered-goal.js';
import { forgetGoalAttempt } from './goal-storage.js';
import { highlightTargetOfStep } from './step-highlight-target.js';
import {
  adjacentLesson,
  continuesIntroduction,
  endsCourse,
  findNextLesson,
  findOpenTest,
  loadCourseLessons,
  loadCourseTests,
} from '../progress/syllabus.js';
import { findPressedAnswer, listPressableObjects, type PressedObject } from './pressed-answer.js';
import { isClassItem, presentedClass } from '../../../store/modes/class-item.js';
import { headlineOfActiveStep } from './step-headline.js';

export interface ActiveLessonStep extends LocatedLessonStep {
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
  readonly phase: LessonStepPhase;
  /** Number of events so far. */
  readonly events: number;
  /** True once the run has shown the step's outcome, so that the correct answer can be displayed. */
  readonly isOutcomeShown: boolean;
  /** True if the run has played on since the step began. */
  readonly hasPlayedOn: boolean;
}

/** The current step, or null outside a lesson and during its goal. */
export function activeLessonStep(state: AppState): ActiveLessonStep | null {
  const lesson = state.runDescription?.lesson;
  const progress = lessonProgressOf(state.tool);
  if (lesson === undefined || progress === undefined || lessonGoalOf(state.tool)) return null;
  const located = locateLessonStep(lesson, progress.step);
  const { events } = state.moment.world;
  if (located === null) return null;
  const phase = lessonStepPhase(located, progress, state);
  const isOutcomeShown =
    phase === 'complete' ||
    (phase === 'running' &&
      answerEventOf(lesson, located) <= Math.min(events, located.range.ends - 1));
  const hasPlayedOn = events > located.range.begins;
  return { ...located, lesson, progress, events, phase, isOutcomeShown, hasPlayedOn };
}

/** Like `activeLessonStep`, but from the playhead, because the published state can be a few events behind. */
export function activeStepAtPlayhead(
  raftarium: Raftarium,
  moment = raftarium.playhead().moment,
): ActiveLessonStep | null {
  return activeLessonStep({ ...raftarium.store.getState(), moment, branch: raftarium.branch() });
}

/** Opens a step, and lets the run continue until the step needs the learner. It asks again unless its answer is final. */
export function openLessonStep(
  raftarium: Raftarium,
  runDescription: RunDescription,
  requestedStep: number,
): void {
  const { lesson } = runDescription;
  const state = raftarium.store.getState();
  const step = stepToOpen(state, runDescription, requestedStep);
  const located = lesson && locateLessonStep(lesson, step);
  if (lesson === undefined || located == null) return;
  const { tool, modeStack, runDescription: previousDescription } = state;
  const isSameLesson = previousDescription?.lesson?.parts === lesson.parts;
  const progress = isSameLesson ? lessonProgressOf(tool) : undefined;
  let path = lessonGoalOf(tool) === undefined ? progress?.path : undefined;
  if (path === undefined || previousDescription?.lesson?.part !== located.part) {
    const problems = openRunDocument(
      raftarium,
      documentForLesson(runDescription, { ...lesson, part: located.part }),
    );
    raftarium.showProblems(problems);
    if (problems.length > 0) return;
    path = raftarium.branch().id;
    if (progress !== undefined && isClassItem({ modeStack })) raftarium.markAsClassItem();
    // If an author is previewing the lesson, Exit must still return to the editor after another run opens.
    const trial = progress && findMode(modeStack, 'demonstration');
    if (trial !== undefined) raftarium.showDemonstration(trial.returnTo, trial.leftSheet);
  }
  seekOnBranch(raftarium, path, located.range.begins);
  const { [step]: _, ...otherAnswers } = progress?.said ?? {};
  const answer = finalAnswerAt(state, runDescription, step);
  const said = answer === undefined ? otherAnswers : { ...otherAnswers, [step]: answer };
  setLessonTool(raftarium, { step, path, said });
  if (!state.isScratch) {
    saveCurrentStep(runDescription, step);
    forgetGoalAttempt();
  }
  raftarium.select(null);
  raftarium.toggleSheet(null);
  raftarium.hideControls();
  const introduced = pagePartsIntroducedAt(lesson, step);
  if (introduced.includes('details')) raftarium.showControls();
  raftarium.setExperimentOpen(introduced.includes('acts') || introduced.includes('time'));
  playIfStepNeedsIt(raftarium);
}

/**
 * Resumes a lesson after a reload, if the learner had left its branch to experiment. The lesson's run must already be
 * open.
 */
export function resumeLessonOnDetour(
  raftarium: Raftarium,
  stored: RunDescription,
  progress: LessonProgress,
): void {
  const runDescription = withTrialKept(raftarium.store.getState(), stored);
  const { lesson } = runDescription;
  const located = lesson && locateLessonStep(lesson, progress.step);
  if (lesson === undefined || located == null) return;
  raftarium.setRunDescription({
    ...runDescription,
    ...documentForLesson(runDescription, { ...lesson, part: located.part }).runDescription,
  });
  setLessonTool(raftarium, progress);
  raftarium.selectTab('story');
}

/**
 * Saves the answer to the current question, and continues. `answerIndex` counts from 0; pass null to reveal the correct
 * answer without choosing.
 */
export function answerLessonQuestion(raftarium: Raftarium, answerIndex: number | null): void {
  const current = activeStepAtPlayhead(raftarium);
  if (current?.phase !== 'awaiting-answer' || asksForName(raftarium.store.getState())) return;
  const { progress, lesson } = current;
  const { runDescription } = raftarium.store.getState();
  if (runDescription !== null) saveLessonAnswer(runDescription, progress.step, answerIndex);
  setLessonTool(raftarium, {
    ...progress,
    said: { ...progress.said, [progress.step]: answerIndex },
  });
  // A test continues with the next question.
  if (lesson.test && runDescription !== null)
    openLessonStep(raftarium, runDescription, progress.step + 1);
  else playIfStepNeedsIt(raftarium);
}

/** Returns the answer that the learner gave to a test's open question before going back to it, or undefined. */
export function earlierTestAnswer(
  { lesson, progress, phase }: Pick<ActiveLessonStep, 'lesson' | 'progress' | 'phase'>,
  runDescription: RunDescription,
): number | null | undefined {
  const isOpen = lesson.test && phase === 'awaiting-answer';
  return isOpen ? savedAnswerIndex(runDescription, progress.step) : undefined;
}

/**
 * Answers the open question if a pressed server or entry is one of its answers, unless Experiment is open. Returns
 * whether it did.
 */
export function answerByPress(raftarium: Raftarium, pressed: PressedObject): boolean {
  const current = activeStepAtPlayhead(raftarium);
  const { isExperimentOpen, moment } = raftarium.store.getState();
  if (current?.phase !== 'awaiting-answer' || isExperimentOpen) return false;
  const { lesson, step, progress } = current;
  const showsLogs = !hiddenPagePartsAt(lesson, progress.step).includes('log');
  const pressable = listPressableObjects(step.figure, moment.world, showsLogs);
  const answer = findPressedAnswer(step.answers ?? [], pressed, pressable);
  if (answer !== null) answerLessonQuestion(raftarium, answer);
  return answer !== null;
}

/** Returns to the start of the current step, and plays it again. The answer stays. */
export function replayLessonStep(raftarium: Raftarium): void {
  const current = activeStepAtPlayhead(raftarium);
  if (current === null) return;
  seekOnBranch(raftarium, current.progress.path, current.range.begins);
  playIfStepNeedsIt(raftarium);
}

/** Carries out the action that the step waits for. */
export function performLessonAction(raftarium: Raftarium): void {
  const current = activeStepAtPlayhead(raftarium);
  if (current?.phase !== 'awaiting-action' || current.range.acts === null) return;
  const origin = raftarium.playhead();
  seekOnBranch(raftarium, current.progress.path, current.range.acts);
  playIfStepNeedsIt(raftarium);
  const isByHand = axisOf(raftarium.branch()).hasSlot(current.range.acts);
  if (isByHand && !raftarium.store.getState().playing) raftarium.tryAnimateFrom(origin);
}

/**
 * Opens the next step. If the learner would miss the current step's outcome or the lesson's result, it skips to the end
 * of the current step instead.
 */
export function goToNextStep(raftarium: Raftarium, runDescription: RunDescription): void {
  const current = activeStepAtPlayhead(raftarium);
  if (current === null) return;
  const earlierAnswer = earlierTestAnswer(current, runDescription);
  if (earlierAnswer !== undefined) answerLessonQuestion(raftarium, earlierAnswer);
  if (current.phase !== 'running' && current.phase !== 'complete') return;
  const { lesson, progress, isOutcomeShown } = current;
  if (isOutcomeShown && progress.step + 1 < countLessonSteps(lesson))
    void openAdjacentStep(raftarium, runDescription, progress.step, 1);
  else skipToEndOfStep(raftarium, current);
}

function skipToEndOfStep(raftarium: Raftarium, { progress, range }: ActiveLessonStep): void {
  seekOnBranch(raftarium, progress.path, range.ends);
  // No seek ends the animation of the last event, because the playhead is already there.
  if (raftarium.store.getState().playing) raftarium.pause();
}

/** True if a sheet or a server's view hides the lesson, so that the learner would miss a step. */
function isLessonHidden({ store }: Raftarium): boolean {
  const { sheet, viewpoint, presenterWindow } = store.getState();
  const isCoveredBySheet = sheet !== null && presenterWindow === null;
  return isCoveredBySheet || viewpoint !== null;
}

/** Shows the lesson again, with the whole cluster. */
function revealLesson(raftarium: Raftarium): void {
  raftarium.toggleSheet(null);
  raftarium.setViewpoint(null);
}

function playIfStepNeedsIt(raftarium: Raftarium): void {
  const current = activeStepAtPlayhead(raftarium);
  const state = raftarium.store.getState();
  if (hasEventsToPlay(current) && !state.playing && !asksForName(state)) raftarium.play();
}

/** Lets Experiment's buttons move the run forward. Where the step would wait or end, the run goes on in a detour. */
export function leaveStepIfItWaits(raftarium: Raftarium): void {
  const current = activeStepAtPlayhead(raftarium);
  if (current !== null && current.phase !== 'other-branch' && !hasEventsToPlay(current))
    raftarium.startDetour();
}

/** Returns whether the step has events to play before it needs the learner again. */
const hasEventsToPlay = (current: ActiveLessonStep | null): boolean =>
  current?.phase === 'running' || (current?.phase === 'awaiting-action' && !isActionNext(current));

const isActionNext = ({ phase, range, events }: ActiveLessonStep) =>
  phase === 'awaiting-action' && events + 1 === range.acts;

/** Returns whether the step has been answered or its action performed. Going back then restarts the step. */
const hasStepStarted = (
  { progress, range: { acts }, events }: ActiveLessonStep,
  isAnswerFinal: boolean,
): boolean =>
  (progress.said[progress.step] !== undefined && !isAnswerFinal) ||
  (acts !== null && events >= acts);

/** Returns whether the learner may go back, which is allowed everywhere except at the end of a test. */
export const canGoToPreviousStep = ({ lesson, phase }: ActiveLessonStep) =>
  !lesson.test || phase !== 'complete';

/** Opens the step after or before the step `from`. At either end of a lesson, that step is in another lesson. */
export async function openAdjacentStep(
  raftarium: Raftarium,
  runDescription: RunDescription,
  from: number,
  direction: 1 | -1,
): Promise<void> {
  const { lesson } = runDescription;
  const step = from + direction;
  if (lesson !== undefined && locateLessonStep(lesson, step) !== null)
    openLessonStep(raftarium, runDescription, step);
  else await openAdjacentLesson(raftarium, runDescription, direction);
}

/** Opens the start of the next lesson or class item, or the end of the previous one. */
async function openAdjacentLesson(
  raftarium: Raftarium,
  runDescription: RunDescription,
  direction: 1 | -1,
): Promise<void> {
  const activeClass = presentedClass(raftarium.store.getState());
  if (activeClass !== null) {
    activeClass.stepToItem(direction);
    return;
  }
  const course = await loadCourseLessons();
  const test = endsCourse(runDescription) ? findOpenTest(await loadCourseTests()) : undefined;
  const lesson =
    direction === 1
      ? (test ?? findNextLesson(course, runDescription))
      : adjacentLesson(course, runDescription, -1);
  if (lesson?.lesson !== undefined)
    openLessonStep(raftarium, lesson, direction === 1 ? 0 : countLessonSteps(lesson.lesson) - 1);
  else if (direction === 1) raftarium.toggleSheet('lessons');
}

/** Goes to an event of a branch, and extends the run if necessary. */
export function seekOnBranch(raftarium: Raftarium, branch: number, events: number): void {
  const run = raftarium.run();
  let { tip } = run.branch(branch);
  while (tip.world.events < events) tip = run.next(branch, tip);
  if (raftarium.branch().id !== branch) raftarium.goToBranch(branch);
  if (raftarium.playhead().moment.world.events !== events) raftarium.seekEvent(events);
}

function focusAnswers(): void {
  document.querySelector<HTMLElement>('.lesson-card .answers button')?.focus();
}

function setLessonTool(raftarium: Raftarium, progress: LessonProgress): void {
  raftarium.highlightCauses(null);
  raftarium.setTool(createLessonTool(raftarium, progress));
}

function createLessonTool(raftarium: Raftarium, progress: LessonProgress): Tool {
  const { runDescription: description } = raftarium.store.getState();
  const lesson = description?.lesson;
  const isByTeacher = description?.lesson?.test === false && builtInLessonOf(description) === null;
  const hidesDetails = lesson && hiddenPagePartsAt(lesson, progress.step).includes('details');
  // In the lesson editor, the playback controls move the run freely, so that the author can pick any moment.
  const getCurrent = (moment?: Moment): ActiveLessonStep | null =>
    raftarium.store.getState().sheet === 'make' ? null : activeStepAtPlayhead(raftarium, moment);
  const begins = (lesson && locateLessonStep(lesson, progress.step)?.range.begins) ?? 0;
  let worldAtStart: World | undefined;
  let cachedAction: AwaitedAction | null | undefined;
  function actionAwaitedBy(current: ActiveLessonStep | null): AwaitedAction | null {
    if (current?.phase !== 'awaiting-action' || current.range.acts === null) return null;
    cachedAction ??= findAwaitedAction(raftarium.run(), progress.path, current.range.acts);
    return cachedAction;
  }
  return {
    name: 'lesson',
    lessonProgress: progress,
    shownTexts(state) {
      const current = activeLessonStep(state);
      if (current === null) return [];
      const { say, ask, seen } = current.step;
      return current.phase === 'complete' ? [say, ask, seen] : [say, ask];
    },
    headlineAt(state) {
      const current = activeLessonStep(state);
      return current && headlineOfActiveStep(current, state);
    },
    worldAtStepStart: () => (worldAtStart ??= raftarium.run().at(progress.path, begins).world),
    ...(isByTeacher && {
      isStepPlaying: (state: AppState) => hasEventsToPlay(activeLessonStep(state)),
    }),
    awaitedAction: (state) =>
      state.isExperimentOpen ? null : actionAwaitedBy(activeLessonStep(state)),
    actionForDigit(digit) {
      const current = getCurrent();
      if (current === null || current.phase === 'other-branch') return null;
      if (digit > (current.step.answers?.length ?? 0)) return null;
      // Consume number keys even after the question is answered, because they would otherwise select a server.
      return () => {
        if (current.phase === 'awaiting-answer') answerLessonQuestion(raftarium, digit - 1);
      };
    },
    highlightTargetAt(moment) {
      const current = activeStepAtPlayhead(raftarium, moment);
      return current === null
        ? undefined
        : highlightTargetOfStep(current, current.phase, moment.world);
    },
    stopAt(moment): QuestionPauseTiming {
      const current = getCurrent(moment);
      const { events } = moment.world;
      if (current === null || current.phase === 'other-branch') return null;
      const { acts, ends } = current.range;
      if (current.phase === 'awaiting-answer' || events === ends || events + 1 === acts)
        return 'before';
      return events + 1 === ends ? 'after' : null;
    },
    endsWith(moment) {
      const current = getCurrent(moment);
      return current?.phase === 'running' && current.events === current.range.ends;
    },
    playsPastViolation: (before) => hasEventsToPlay(getCurrent(before)),
    onAdvance(how) {
      const current = getCurrent();
      const state = raftarium.store.getState();
      const { runDescription, playing, tool } = state;
      if (current === null || runDescription === null || current.phase === 'other-branch')
        return false;
      if (asksForName(state)) return true;
      const resumesRun = current.phase === 'running' && !playing;
      const skipsToAction = current.phase === 'awaiting-action' && playing;
      const isLastStep = progress.step === countLessonSteps(current.lesson) - 1;
      const goal =
        isLastStep && !continuesIntroduction(runDescription) ? goalOfferedBy(state) : undefined;
      if (isLessonHidden(raftarium) && !resumesRun) revealLesson(raftarium);
      else if (how === 'play' && isAwaitingQuizAnswer(state)) focusAnswers();
      else if (current.phase === 'awaiting-answer')
        answerLessonQuestion(raftarium, earlierTestAnswer(current, runDescription) ?? null);
      else if (isActionNext(current) || skipsToAction) performLessonAction(raftarium);
      else if (current.phase === 'complete' && goal && tool?.name === 'lesson')
        raftarium.setTool({ ...tool, requestedGoal: goal });
      else if (current.phase === 'complete')
        void openAdjacentStep(raftarium, runDescription, progress.step, 1);
      // Continuing early skips to the end of the step.
      else if (current.phase === 'running' && playing) skipToEndOfStep(raftarium, current);
      else return false;
      return true;
    },
    onStepBack() {
      const current = getCurrent();
      const state = raftarium.store.getState();
      const { runDescription } = state;
      if (current === null || runDescription === null || current.phase === 'other-branch')
        return false;
      if (isLessonHidden(raftarium)) {
        revealLesson(raftarium);
        return true;
      }
      if (!canGoToPreviousStep(current) || asksForName(state)) return true;
      const isAnswerFinal = finalAnswerAt(state, runDescription, progress.step) !== undefined;
      if (hasStepStarted(current, isAnswerFinal))
        openLessonStep(raftarium, runDescription, progress.step);
      else void openAdjacentStep(raftarium, runDescription, progress.step, -1);
      return true;
    },
    // A press on a server opens only its menu, because the panel would take room from the picture.
    onNodePress(id) {
      if (!answerByPress(raftarium, { server: id })) raftarium.select({ kind: 'node', id });
      return true;
    },
    onEntryPress(server, index) {
      const log = findServer(raftarium.playhead().moment.world, server)?.node.log;
      const command = log?.has(index) ? log.at(index).command : undefined;
      // The explanation of an entry says whether it is committed, which an open question may ask.
      const isAsking = getCurrent()?.phase === 'awaiting-answer';
      return answerByPress(raftarium, { server, index, command }) || isAsking;
    },
    // Messages and links open no details that the lesson has not explained yet.
    ...(hidesDetails && { onMessagePress: () => {}, ignoresLinks: true }),
    onCommand(command) {
      if (actionAwaitedBy(getCurrent())?.hasSameEffectAs(command) !== true) return false;
      performLessonAction(raftarium);
      return true;
    },
    onDetourStart() {
      const { presenting, tool } = raftarium.store.getState();
      const goesStepByStep = presenting || tool?.name === 'by-hand';
      if (!goesStepByStep) raftarium.play();
    },
    onDetourEnd() {
      raftarium.hideControls();
      playIfStepNeedsIt(raftarium);
    },
  };
}
