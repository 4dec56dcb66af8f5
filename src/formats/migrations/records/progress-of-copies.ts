/*
 * A teacher's copy of a built-in lesson once saved its answers under that lesson's key, without their questions. So an
 * answer there may belong to the built-in question or to the teacher's.
 */
import { lessonVersionKey } from '../../../teaching/scenarios/lesson-versions.js';
import { textInFirstLanguage } from '../../../teaching/scenarios/localized-text.js';
import releasedQuestions from './released-questions.json';
import type { StoredProgress } from '../../lesson-progress.js';
import { resultChecksum } from '../../lesson-result.js';
import type { OpenedLesson } from './progress-records.js';

/** For each version of a built-in lesson, the checksums of the wordings that each question has had. */
const RELEASED: Readonly<Record<string, Readonly<Record<string, string>>>> = releasedQuestions;

/**
 * Returns the version of the built-in lesson that was copied. A corrected copy states the version of its results
 * instead: `2-k3f9` for a copy of version 2, and `1-k3f9` for a copy of the first version, which has no label.
 */
export function copiedVersionOf({ version }: OpenedLesson): string | undefined {
  const copied = /^(\d+)-\w{4}$/.exec(version ?? '')?.[1];
  return copied === '1' ? undefined : (copied ?? version);
}

interface AskedQuestion {
  readonly step: number;
  /** The id of a multiple-choice question, or null for a written one. */
  readonly id: number | null;
  /** Its place in `RELEASED`. */
  readonly key: string;
  readonly checksum: string;
}

export function listAskedQuestions({
  steps,
  questions,
}: Pick<OpenedLesson, 'steps' | 'questions'>): readonly AskedQuestion[] {
  return steps.flatMap(({ ask = '', figure, points }, step) => {
    const question = questions.find((one) => one.step === step);
    if (question === undefined && points === undefined) return [];
    const answers = question?.answers.map(({ id, say }) => [id, textInFirstLanguage(say)]);
    const checksum = resultChecksum(JSON.stringify([textInFirstLanguage(ask), figure, answers]));
    const key = question === undefined ? `step ${step}` : `${question.id}`;
    return { step, id: question?.id ?? null, key, checksum: checksum.slice(0, 4) };
  });
}

/**
 * Takes from a built-in lesson's progress the answers to the questions that a copy has left unchanged, or has added. The
 * learner continues at the first question that they may not have seen.
 */
export function progressForCopy(
  { step, began, done, restarts, ...saved }: StoredProgress,
  lesson: OpenedLesson,
): StoredProgress {
  const wordings = RELEASED[lessonVersionKey(lesson.id, lesson.version)];
  const questions = listAskedQuestions(lesson);
  const same = questions.filter(
    (one) =>
      wordings !== undefined && (wordings[one.key]?.split(' ').includes(one.checksum) ?? true),
  );
  const keep = <Value>(record: Readonly<Record<number, Value>> = {}, field: 'id' | 'step') =>
    Object.fromEntries(
      Object.entries(record).filter(([at]) => same.some((one) => one[field] === Number(at))),
    );
  const answers = keep(saved.answers, 'id');
  const open = questions.find((one) =>
    one.id === null
      ? !same.includes(one)
      : !(one.id in answers) && (done || one.id in saved.answers),
  );
  return {
    step: Math.min(step, open?.step ?? lesson.steps.length - 1),
    began,
    isSeparate: true,
    done: done && open === undefined,
    answers,
    wrote: keep(saved.wrote, 'step'),
    compared: keep(saved.compared, 'step'),
    ...(restarts !== undefined && { restarts }),
  };
}
