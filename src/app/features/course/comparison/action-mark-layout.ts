import { max, sort } from 'd3';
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
  /** True if the label is beside the mark. A label with a note can also lie across it. */
  readonly hasStem: boolean;
}

const LABEL_GAP_EM = 0.3;

/** If room is short, faults keep their labels longer than clients' requests, and among each, the marks with a note do. */
const priorityOf = ({ note, command }: ActionMark): number =>
  (command.do === 'request' || command.do === 'stream' ? 0 : 2) + Number(note !== null);

/** Places the marks of the actions, and above them as many labels as fit. */
export function layOutActionMarks(
  { marks, offset }: ComparisonChartData,
  layout: ComparisonChartLayout,
  describe: (mark: ActionMark) => string,
): readonly PlacedActionMark[] {
  const { x, em, window } = layout;
  const collisions = new CollisionMap({ ...layout, x: 0, y: 0 });
  collisions.addBox({ x: 0, y: 0, width: x(window[0]) - em, height: 1 });
  const gap = LABEL_GAP_EM * em;
  const byPriority = marks.toSorted((a, b) => priorityOf(b) - priorityOf(a));
  const marked = thinOut(byPriority, ({ at }) => [x(at + offset), '']);
  return marked.map((mark) => {
    const [at, text, isNoted] = [x(mark.at + offset), describe(mark), mark.note !== null];
    const width = textWidth(text, SMALL_TEXT_EM * em, isNoted ? 'bold' : undefined) + 2 * gap;
    const starts = [at, at - width, ...(isNoted ? [layout.width - width] : [])];
    // A label above another action's mark would seem to name that action.
    const highestCovered = (left: number): number =>
      max(marked, (other) => {
        const otherX = x(other.at + offset);
        return other !== mark && left < otherX && otherX < left + width ? priorityOf(other) : -1;
      })!;
    const boxes = sort(starts, highestCovered)
      .filter((left) => highestCovered(left) <= priorityOf(mark))
      .map((left) => ({ x: left, y: 0, width, height: 1 }));
    const box = collisions.claimFirstFree(boxes);
    const hasStem = box?.x === at || box?.x === at - width;
    return { x: at, isNoted, text, labelX: box ? box.x + gap : null, hasStem };
  });
}
