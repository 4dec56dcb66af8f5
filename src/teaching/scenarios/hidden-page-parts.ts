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

/** The parts that are hidden at a step: all after the last one shown. None if no step uses `shows`. */
export function hiddenPagePartsAt({ parts }: LessonVisibility, step: number): readonly PagePart[] {
  const steps = parts.flatMap((part) => part.steps).slice(0, step + 1);
  const last = steps.findLast(({ shows }) => shows !== undefined)?.shows;
  return last === undefined
    ? []
    : PAGE_PARTS_IN_COURSE_ORDER.slice(PAGE_PARTS_IN_COURSE_ORDER.indexOf(last) + 1);
}
