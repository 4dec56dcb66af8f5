import { apply } from '../../../core/simulation/apply.js';
import type { Command } from '../../../core/simulation/command.js';
import type { World } from '../../../core/simulation/world.js';
import { inLesson, type Lesson, type Subject } from '../../../teaching/scenarios/document.js';
import { unexplainedAt } from '../../../teaching/scenarios/hidden-parts.js';
import { openDocument } from '../../store/run-document.js';
import { isAside } from '../../store/detour.js';
import {
  lessonProgressOf,
  type State,
  type Stop,
  type Taking,
  type Tool,
} from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';
import { awaitsAnswer } from '../../ui/awaits-answer.js';
import { phaseOf, placeOf, stepsIn, type Phase, type Place } from './places.js';
import { rememberAnswer, rememberStep } from './progress.js';
import { beside, courseOf } from './syllabus.js';

export interface Here extends Place {
  readonly lesson: Lesson;
  readonly taking: Taking;
  readonly phase: Phase;
  /** Number of events so far. */
  readonly events: number;
}

/** The current step, or null outside a lesson. */
export function stepHere(state: State): Here | null {
  const lesson = state.subject?.lesson;
  const taking = lessonProgressOf(state.tool);
  if (lesson === undefined || taking === undefined) return null;
  const place = placeOf(lesson, taking.step);
  const { events } = state.moment.world;
  return place && { ...place, lesson, taking, events, phase: phaseOf(place, taking, state) };
}

/** Like `activeLessonStep`, but from the playhead, because the published state can be a few events behind. */
function stepNow(raftarium: Raftarium, moment = raftarium.playhead().moment): Here | null {
  return stepHere({ ...raftarium.store.getState(), moment, branch: raftarium.branch() });
}

/** Opens a step, clears its answer, and lets the run continue until the step needs the learner. */
export function takeStep(raftarium: Raftarium, subject: Subject, step: number): void {
  const { lesson } = subject;
  const place = lesson && placeOf(lesson, step);
  if (lesson === undefined || place == null) return;
  const { tool, subject: before } = raftarium.store.getState();
  const taking = before?.lesson?.parts === lesson.parts ? lessonProgressOf(tool) : undefined;
  let path = taking?.path;
  if (path === undefined || before?.lesson?.part !== place.part) {
    const problems = openDocument(raftarium, inLesson(subject, { ...lesson, part: place.part }));
    raftarium.complain(problems);
    if (problems.length > 0) return;
    path = raftarium.branch().id;
  }
  goTo(raftarium, path, place.stretch.begins);
  const { [step]: _, ...said } = taking?.said ?? {};
  hold(raftarium, { step, path, said });
  rememberStep(subject, step);
  raftarium.turnTo('subject');
  goOn(raftarium);
}

/** Resumes a lesson whose run is already open on a detour, as after a reload. */
export function takeAside(raftarium: Raftarium, subject: Subject, taking: Taking): void {
  const { lesson } = subject;
  const place = lesson && placeOf(lesson, taking.step);
  if (lesson === undefined || place == null) return;
  raftarium.tellSubject({
    ...subject,
    ...inLesson(subject, { ...lesson, part: place.part }).subject,
  });
  hold(raftarium, taking);
  raftarium.turnTo('subject');
}

/** `answerIndex` counts from 0. Null reveals the correct answer. */
export function answer(raftarium: Raftarium, said: number | null): void {
  const here = stepNow(raftarium);
  if (here?.phase !== 'asks') return;
  const { taking, lesson } = here;
  const { subject } = raftarium.store.getState();
  if (subject !== null) rememberAnswer(subject, taking.step, said);
  hold(raftarium, { ...taking, said: { ...taking.said, [taking.step]: said } });
  // A test continues with the next question.
  if (lesson.test && subject !== null) takeStep(raftarium, subject, taking.step + 1);
  else goOn(raftarium);
}

/** Carries out the action that the step waits for. */
export function act(raftarium: Raftarium): void {
  const here = stepNow(raftarium);
  if (here?.phase !== 'acts' || here.stretch.acts === null) return;
  goTo(raftarium, here.taking.path, here.stretch.acts);
  goOn(raftarium);
}

/** Returns to the moment where the learner left the lesson's run. */
export function comeBack(raftarium: Raftarium): void {
  const here = stepNow(raftarium);
  if (here === null) return;
  if (isAside(raftarium.store.getState())) {
    raftarium.endDetour();
    return;
  }
  const { path } = here.taking;
  const { world } = raftarium.run().parting(path, raftarium.branch().id);
  goTo(raftarium, path, world.events);
  raftarium.turnTo('subject');
  goOn(raftarium);
}

/** True if another tab, a sheet or a node's view hides the lesson, so that the learner would miss a step. */
function isCovered({ store }: Raftarium): boolean {
  const { tab, sheet, lens, desk } = store.getState();
  return tab !== 'subject' || (sheet !== null && desk === null) || lens !== null;
}

/** Shows the lesson again, with the whole cluster. */
function uncover(raftarium: Raftarium): void {
  raftarium.turnTo('subject');
  raftarium.lookThrough(null);
}

function goOn(raftarium: Raftarium): void {
  const here = stepNow(raftarium);
  if (here === null || raftarium.store.getState().playing) return;
  if ((here.phase === 'runs' || here.phase === 'acts') && !isDue(here)) raftarium.play();
}

const isDue = ({ phase, stretch, events }: Here) => phase === 'acts' && events + 1 === stretch.acts;

/** True if the step has an answer or an action already. If so, going back leads to its beginning first. */
const isBegun = ({ taking, stretch: { acts }, events }: Here) =>
  taking.said[taking.step] !== undefined || (acts !== null && events >= acts);

/** Only the end of a test is final. */
export const canGoBack = ({ lesson, phase }: Here) => !lesson.test || phase !== 'over';

/** Opens a step. After the last one, the next lesson follows; before the first one, the end of the previous lesson. */
async function turnTo(raftarium: Raftarium, subject: Subject, step: number): Promise<void> {
  if (subject.lesson !== undefined && placeOf(subject.lesson, step) !== null) {
    takeStep(raftarium, subject, step);
    return;
  }
  const by = step < 0 ? -1 : 1;
  const { presenting, lecture } = raftarium.store.getState();
  if (presenting && lecture !== null) {
    lecture.turn(by);
    return;
  }
  const lesson = beside(await courseOf(), subject, by);
  if (lesson?.lesson !== undefined)
    takeStep(raftarium, lesson, by === 1 ? 0 : stepsIn(lesson.lesson) - 1);
  else if (by === 1) raftarium.unfold('lessons');
}

/** Goes to an event of a branch, and extends the run if necessary. */
function goTo(raftarium: Raftarium, path: number, events: number): void {
  const run = raftarium.run();
  for (let { tip } = run.branch(path); tip.world.events < events;) tip = run.next(path, tip);
  if (raftarium.branch().id !== path) raftarium.goToBranch(path);
  if (raftarium.playhead().moment.world.events !== events) raftarium.seek(events);
}

function toAnswers(): void {
  document.querySelector<HTMLElement>('.lesson-card .answers button')?.focus();
}

function hold(raftarium: Raftarium, taking: Taking): void {
  raftarium.explain(null);
  raftarium.hold(lessonTool(raftarium, taking));
}

function lessonTool(raftarium: Raftarium, taking: Taking): Tool {
  const { lesson } = raftarium.store.getState().subject ?? {};
  const here = () => stepNow(raftarium);
  return {
    name: 'lesson',
    taking,
    choice(digit) {
      const now = here();
      if (now === null || now.phase === 'away' || digit > (now.step.answers?.length ?? 0))
        return null;
      // A number key pressed after the answer must not select a node.
      return () => {
        if (now.phase === 'asks') answer(raftarium, digit - 1);
      };
    },
    stopAt(moment): Stop {
      const now = stepNow(raftarium, moment);
      const { events } = moment.world;
      if (now === null || now.phase === 'away') return null;
      const { acts, ends } = now.stretch;
      if (now.phase === 'asks' || events === ends || events + 1 === acts) return 'before';
      return events + 1 === ends ? 'after' : null;
    },
    goOn(how) {
      const now = here();
      const state = raftarium.store.getState();
      const { subject, playing } = state;
      if (now === null || subject === null || now.phase === 'away') return false;
      if (isCovered(raftarium) && (now.phase !== 'runs' || playing)) uncover(raftarium);
      else if (how === 'play' && awaitsAnswer(state)) toAnswers();
      else if (now.phase === 'asks') answer(raftarium, null);
      else if (isDue(now) || (now.phase === 'acts' && playing)) act(raftarium);
      else if (now.phase === 'over') void turnTo(raftarium, subject, taking.step + 1);
      // Continuing early skips to the end of the step.
      else if (now.phase === 'runs' && playing) goTo(raftarium, taking.path, now.stretch.ends);
      else return false;
      return true;
    },
    goBack() {
      const now = here();
      const { subject } = raftarium.store.getState();
      if (now === null || subject === null || now.phase === 'away') return false;
      if (isCovered(raftarium)) {
        uncover(raftarium);
        return true;
      }
      const back = isBegun(now) ? taking.step : taking.step - 1;
      if (canGoBack(now)) void turnTo(raftarium, subject, back);
      return true;
    },
    // Pressing an element must not open a part of the page that is not explained yet.
    ...(lesson &&
      unexplainedAt(lesson, taking.step).includes('details') && {
        node: (id: string) => raftarium.select({ kind: 'node', id }),
        message: () => {},
        link: () => {},
      }),
    command(command) {
      const now = here();
      if (now?.phase !== 'acts' || !comesToTheSame(raftarium, now, command)) return false;
      act(raftarium);
      return true;
    },
    comeBack() {
      raftarium.turnTo('subject');
      goOn(raftarium);
    },
  };
}

/** A world without the last event and the planned commands. */
const stateOf = (world: World) => JSON.stringify({ ...world, agenda: null, event: null });

/** True if a command has the same effect as the one that the step waits for. */
function comesToTheSame(
  raftarium: Raftarium,
  { stretch, taking }: Here,
  command: Command,
): boolean {
  if (stretch.acts === null) return false;
  const run = raftarium.run();
  let before = run.at(
    taking.path,
    Math.min(stretch.acts - 1, run.branch(taking.path).tip.world.events),
  );
  while (before.world.events < stretch.acts - 1) before = run.peek(taking.path, before);
  const after = run.peek(taking.path, before);
  const { event, time } = after.world;
  if (event.kind !== 'command') return false;
  const [theirs, yours] = [event.command, command].map((one) =>
    stateOf(apply(before.world, { at: time, command: one })),
  );
  return theirs === yours;
}
