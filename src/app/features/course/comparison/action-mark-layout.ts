import type { ActionMark } from '../../../../teaching/comparison/action-marks.js';
import { CollisionMap } from '../../../diagrams/space-time/collision-map.js';
import { SMALL_TEXT_EM, textWidth } from '../../../ui/text-width.js';
import type { ComparisonChartData } from './comparison-chart-data.js';
import type { ComparisonChartLayout } from './comparison-chart-layout.js';
import { thinOut } from './thin-out.js';

export interface PlacedActionMark {
  readonly x: number;
  readonly isNoted: boolean;
  readonly text: string;
  /** The left end of the label in px, or null if there is no room for it. */
  readonly labelX: number | null;
}

const LABEL_GAP_EM = 0.45;

/**
 * Places the marks of the actions and their labels. Labels with a note are placed first, and may cover the marks of
 * other actions.
 */
export function layOutActionMarks(
  { marks, offset }: ComparisonChartData,
  layout: ComparisonChartLayout,
  describe: (mark: ActionMark) => string,
): readonly PlacedActionMark[] {
  const { x, em, window } = layout;
  const shown = thinOut(marks, ({ at, note }) => [x(at + offset), `${note === null}`]);
  const collisions = new CollisionMap({ ...layout, x: 0, y: 0 });
  collisions.addBox({ x: 0, y: 0, width: x(window[0]), height: 1 });
  const gap = LABEL_GAP_EM * em;
  function place(mark: ActionMark): PlacedActionMark {
    const [at, text, isNoted] = [x(mark.at + offset), describe(mark), mark.note !== null];
    const width = textWidth(text, SMALL_TEXT_EM * em, isNoted ? 'bold' : undefined) + gap / 2;
    const starts = [at + gap, at - gap - width, ...(isNoted ? [layout.width - width] : [])];
    const box = collisions.claimFirstFree(
      starts.map((left) => ({ x: left, y: 0, width, height: 1 })),
    );
    return { x: at, isNoted, text, labelX: box?.x ?? null };
  }
  const noted = shown.filter(({ note }) => note !== null).map(place);
  for (const { at } of shown)
    collisions.addBox({ x: x(at + offset) - gap / 2, y: 0, width: gap, height: 1 });
  return [...shown.filter(({ note }) => note === null).map(place), ...noted];
}
