/** The parts of the page, in the order in which the course explains them. */
export const PAGE_PARTS_IN_COURSE_ORDER = [
  'servers',
  'elections',
  'terms',
  'log',
  'commit',
  'acts',
  'time',
  'next',
  'details',
] as const;

export type PagePart = (typeof PAGE_PARTS_IN_COURSE_ORDER)[number];

/** The fields of a lesson that control visibility. */
interface LessonVisibility {
  readonly parts: readonly { readonly steps: readonly { readonly shows?: PagePart }[] }[];
}

/**
 * Returns the page parts hidden at a lesson step: those that come after the most recent `shows` in course order.
 * Nothing is hidden until a step sets `shows`.
 */
export function hiddenPagePartsAt({ parts }: LessonVisibility, step: number): readonly PagePart[] {
  const steps = parts.flatMap((part) => part.steps).slice(0, step + 1);
  const last = steps.findLast(({ shows }) => shows !== undefined)?.shows;
  return last === undefined
    ? []
    : PAGE_PARTS_IN_COURSE_ORDER.slice(PAGE_PARTS_IN_COURSE_ORDER.indexOf(last) + 1);
}

/** Returns the parts that a step adds to the page. The first step adds none: it shows what learners already know. */
export function pagePartsIntroducedAt(lesson: LessonVisibility, step: number): readonly PagePart[] {
  const hidden = hiddenPagePartsAt(lesson, step);
  return hiddenPagePartsAt(lesson, step - 1).filter((part) => !hidden.includes(part));
}
