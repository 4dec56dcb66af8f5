/** The parts of the page, in the order in which the course explains them. */
export const PARTS = [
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

export type PagePart = (typeof PARTS)[number];

/** The fields of a lesson that control visibility. */
interface Showing {
  readonly parts: readonly { readonly steps: readonly { readonly shows?: PagePart }[] }[];
}

/** The parts that are hidden at a step: all after the last one shown. None if no step uses `shows`. */
export function unexplainedAt({ parts }: Showing, step: number): readonly PagePart[] {
  const steps = parts.flatMap((part) => part.steps).slice(0, step + 1);
  const last = steps.findLast(({ shows }) => shows !== undefined)?.shows;
  return last === undefined ? [] : PARTS.slice(PARTS.indexOf(last) + 1);
}
