import {
  restartsOf,
  type CarriedAnswer,
  type StepIdentity,
  type StoredProgress,
} from '../../../../formats/lesson-progress.js';
import { hasOtherCorrectAnswer, hasOtherText } from './changed-question.js';
import { findCurrentAnswerId, pairSteps, questionOf, type Edition } from './matching-steps.js';

/** The learner's progress in one edition of a teacher's lesson. */
export interface EditionProgress {
  readonly edition: Edition;
  readonly progress: StoredProgress;
  /** True for the edition that is open. */
  readonly isOwn: boolean;
}

/**
 * Combines the progress in the open edition of a lesson with the answers to the same questions in other editions.
 * Returns undefined if the learner has seen none of its steps.
 */
export function carryOverProgress(
  open: Edition,
  editions: readonly EditionProgress[],
): StoredProgress | undefined {
  const saved = editions.find(({ isOwn }) => isOwn);
  const own = saved && hasOutdatedAnswer(saved, open) ? translate(saved, open) : saved?.progress;
  const related = editions.flatMap((one) => (one.isOwn ? [] : (translate(one, open) ?? [])));
  // Starting over ends an attempt, so answers are shared only between editions with the same number of restarts.
  const attempt = own === undefined ? Math.max(...related.map(restartsOf)) : restartsOf(own);
  const others = related.filter((one) => restartsOf(one) === attempt);
  const base = own ?? others.toSorted((a, b) => a.step - b.step).at(-1);
  if (base === undefined) return undefined;
  // Inherited answers that the learner has not confirmed go only to an edition that will ask for confirmation.
  const sources = others.filter(
    ({ inherited }) => inherited !== 'unconfirmed' || base.inherited === 'unconfirmed',
  );
  return sources.reduce(
    (merged, other) => ({
      ...merged,
      answers: { ...other.answers, ...merged.answers },
      carried: {
        ...Object.fromEntries(
          Object.entries(other.carried ?? {}).filter(([id]) => !(id in merged.answers)),
        ),
        ...merged.carried,
      },
      wrote: { ...other.wrote, ...merged.wrote },
      compared: { ...other.compared, ...merged.compared },
    }),
    base,
  );
}

/** True if an answer was given to an earlier text of its question, and the correct answer has changed since. */
function isOutdated(now: StepIdentity, before: StepIdentity, { carried }: StoredProgress): boolean {
  const seen = before.id === null ? undefined : carried?.[before.id];
  return (
    seen !== undefined &&
    hasOtherText(seen.ask, questionOf(now)) &&
    hasOtherCorrectAnswer(now, before)
  );
}

/** Editions that differ only in their correct answers share one record, which may therefore be out of date. */
const hasOutdatedAnswer = ({ edition, progress }: EditionProgress, open: Edition): boolean =>
  edition.steps.some((before, i) => isOutdated(open.steps[i] ?? before, before, progress));

/** Returns the id of the answer to a step. A question that a finished attempt has passed over counts as skipped. */
function answerTo({ id }: StepIdentity, progress: StoredProgress): number | null | undefined {
  if (id === null) return undefined;
  return progress.sawResult ? (progress.answers[id] ?? null) : progress.answers[id];
}

/**
 * Renumbers the progress in another edition for the current steps. The learner continues where they stopped, or at the
 * first step that is new to them. Returns undefined if the editions have no step in common.
 */
function translate(
  { edition, progress }: EditionProgress,
  open: Edition,
): StoredProgress | undefined {
  const [steps, earlier] = [open.steps, edition.steps];
  const { began, finishedAt, restarts, inherited } = progress;
  const indexes = pairSteps(open, edition);
  if (indexes.every((index) => index === -1)) return undefined;
  const answers: Record<number, number | null> = {};
  const carried: Record<number, CarriedAnswer> = {};
  const wrote: Record<number, string> = {};
  const compared: Record<number, true> = {};
  const furthest = Math.max(progress.step, progress.reached ?? 0);
  let firstOpen = steps.length;
  for (const [i, now] of steps.entries()) {
    const index = indexes[i] ?? -1;
    const before = earlier[index];
    const chosen =
      before && !isOutdated(now, before, progress) ? answerTo(before, progress) : undefined;
    const answer = before && chosen != null ? findCurrentAnswerId(now, before, chosen) : chosen;
    const text = progress.wrote?.[index];
    if (now.id !== null && before?.id != null && answer !== undefined) {
      answers[now.id] = answer;
      carried[now.id] = {
        ask: questionOf(before),
        answer: before.answers.find(({ id }) => id === chosen)?.text ?? '',
        ...progress.carried?.[before.id],
        ...(progress.sawResult && { isFinal: true }),
      };
    }
    if (text !== undefined) wrote[i] = text;
    if (progress.compared?.[index]) compared[i] = true;
    const isOpen = now.id === null ? index === -1 || index > furthest : answer === undefined;
    if (isOpen) firstOpen = Math.min(firstOpen, i);
  }
  const reached = Math.min(firstOpen, steps.length - 1);
  const stoppedAt = indexes.indexOf(progress.step);
  const done = progress.done && firstOpen === steps.length;
  // A learner who had finished continues at a step that was added at the end.
  const step = stoppedAt === -1 || progress.sawResult ? reached : Math.min(stoppedAt, reached);
  return {
    step,
    reached,
    began,
    done,
    answers,
    carried,
    wrote,
    compared,
    sawResult: done && progress.sawResult === true,
    ...(finishedAt !== undefined && { finishedAt }),
    ...(restarts !== undefined && { restarts }),
    ...(inherited !== undefined && { inherited }),
  };
}
