import type { Subject } from '../../../teaching/scenarios/document.js';
import { firstText } from '../../../teaching/scenarios/steps.js';
import { questionsIn, type Question } from '../../../teaching/scenarios/questions.js';
import { formerOf, lastingName, type Former } from './legacy-progress.js';
import { stepsIn } from './places.js';

const KEY = 'raftarium.lessons';

interface Progress {
  /** The step at which the learner stopped, from 0. */
  readonly step: number;
  /** The time at which the learner started the lesson, in ms since 1970. */
  readonly began: number;
  /** True if the learner has reached the last step. */
  readonly done: boolean;
  /** The id of the counted answer for each question id. Null means that the answer was revealed. */
  readonly answers: Answers;
  /** The furthest step that the learner has reached, if it is not the current one. */
  readonly reached?: number;
  /** The sentences that the learner wrote, by the number of their step. */
  readonly wrote?: Readonly<Record<number, string>>;
  /** The number of times that the learner cleared their answers; missing if never. */
  readonly restarts?: number;
}

type Answers = Readonly<Record<number, number | null>>;

/** The old format of saved progress, with answers by position under the number of their step. */
interface Saved extends Pick<Progress, 'step' | 'began'> {
  readonly first: Answers;
}

type Stored = Readonly<Record<string, Progress | Saved>>;

/** The only copy if the browser forbids storage. It lasts as long as the tab. */
let known: Stored | null = null;

let isLastSaved = true;

/** False if the browser refused to save the latest progress, as in a sandboxed frame. */
export const isSaved = (): boolean => isLastSaved;

function all(): Stored {
  if (known !== null) return known;
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(KEY) ?? '{}');
    const entries = typeof stored === 'object' && stored !== null ? Object.entries(stored) : [];
    known = Object.fromEntries(entries.filter(([, one]) => isStored(one)));
  } catch {
    known = {};
  }
  return known;
}

function isStored(value: unknown): value is Progress | Saved {
  const { step, began, answers, first } = (value ?? {}) as Partial<Progress & Saved>;
  const said = answers ?? first;
  return (
    Number.isInteger(step) && Number.isFinite(began) && typeof said === 'object' && said !== null
  );
}

/** The stable name of a lesson or, if it has none, its title in its first language. */
export function nameOf({ title, lesson }: Subject): string {
  return lesson?.name ?? lastingName(firstText(title ?? ''));
}

export function hasBegun(): boolean {
  return Object.keys(all()).length > 0;
}

export function progressIn(subject: Subject): Progress {
  const name = nameOf(subject);
  const former = formerOf(name);
  const stored = all()[name] ?? (former && all()[former.title]);
  if (stored === undefined) return { step: 0, began: Date.now(), done: false, answers: {} };
  return 'answers' in stored ? stored : renewed(stored, former ?? builtNow(subject));
}

const builtNow = ({ lesson }: Subject): Former => ({
  steps: lesson === undefined ? 0 : stepsIn(lesson),
  asked: lesson === undefined ? [] : questionsIn(lesson).map(({ step }) => step),
});

/** Questions and answers get their old positions as ids. */
function renewed({ step, began, first }: Saved, { steps, asked }: Former): Progress {
  const answers = asked.flatMap((at, id) => (at in first ? [[id, first[at] ?? null]] : []));
  const done = steps > 0 && (step >= steps - 1 || steps - 1 in first);
  return { step, began, done, answers: Object.fromEntries(answers) as Answers };
}

export function rememberStep(subject: Subject, step: number): void {
  const progress = progressIn(subject);
  const { lesson } = subject;
  const done = progress.done || (lesson !== undefined && step >= stepsIn(lesson) - 1);
  remember(subject, { ...progress, step, done, reached: Math.max(reachedIn(subject), step) });
}

/** Going back does not change it. */
export function reachedIn(subject: Subject): number {
  const { step, reached = 0 } = progressIn(subject);
  return Math.max(step, reached);
}

/** Called while the learner types. */
export function rememberText(subject: Subject, step: number, text: string): void {
  const progress = progressIn(subject);
  remember(subject, { ...progress, wrote: { ...progress.wrote, [step]: text } });
}

/** Saves an answer. In a lesson, the first one counts; in a test, the last one before the end. */
export function rememberAnswer(subject: Subject, step: number, said: number | null): void {
  const { lesson } = subject;
  const questions = lesson === undefined ? [] : questionsIn(lesson);
  const question = questions.find((one) => one.step === step);
  if (question === undefined) return;
  const progress = progressIn(subject);
  const isOpen = lesson?.test === true && !((questions.at(-1)?.id ?? -1) in progress.answers);
  if (question.id in progress.answers && !isOpen) return;
  const answer = said === null ? null : (question.answers[said]?.id ?? null);
  remember(subject, { ...progress, answers: { ...progress.answers, [question.id]: answer } });
}

/** A question with the id of its counted answer: null if the answer was revealed, undefined if there is none yet. */
export interface Answered extends Question {
  readonly said: number | null | undefined;
}

export function answeredIn(subject: Subject): readonly Answered[] {
  const { answers } = progressIn(subject);
  const questions = subject.lesson === undefined ? [] : questionsIn(subject.lesson);
  return questions.map((question) => ({ ...question, said: answers[question.id] }));
}

/** Restarts are counted, because the learner now knows the correct answers. */
export function forget(subject: Subject): void {
  const { answers, wrote = {}, restarts: before = 0 } = progressIn(subject);
  const restarts = before + Number(Object.keys({ ...answers, ...wrote }).length > 0);
  const cleared = { step: 0, began: Date.now(), done: false, answers: {} };
  remember(subject, restarts > 0 ? { ...cleared, restarts } : cleared);
}

function remember(subject: Subject, progress: Progress): void {
  known = { ...all(), [nameOf(subject)]: progress };
  try {
    localStorage.setItem(KEY, JSON.stringify(known));
    isLastSaved = true;
  } catch {
    // The copy in memory remains.
    isLastSaved = false;
  }
}
