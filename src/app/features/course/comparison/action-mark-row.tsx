import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import { describeActionMark } from './describe-rows.js';
import { useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { layOutActionMarks } from './action-mark-layout.js';
import type { ComparisonChartData } from './comparison-chart-data.js';
import type { ComparisonChartLayout } from './comparison-chart-layout.js';

/** The user's actions above the lanes. An action that differs from the user's is emphasized, and its label says how. */
export function ActionMarkRow({
  data,
  layout,
}: {
  readonly data: ComparisonChartData;
  readonly layout: ComparisonChartLayout;
}): Markup {
  const words = useLocalizedCatalog(setupComparisonWords);
  const page = useWords();
  const { marksY: y, em } = layout;
  if (y === null) return null;
  const marks = layOutActionMarks(data, layout, (mark) => describeActionMark(mark, words, page));
  return (
    <>
      <text y={y - 0.2 * em}>{words.marks.row}</text>
      {marks.map(({ x, isNoted, text, labelX, hasStem }, i) => (
        <g key={i} className={isNoted ? 'action-mark has-note' : 'action-mark'}>
          <title>{text}</title>
          <path d={`M${x},${y + 0.75 * em}l${-0.25 * em},${-0.4 * em}h${0.5 * em}Z`} />
          {hasStem && <rect x={x - 0.5} y={y - 0.6 * em} width={1} height={em} />}
          {labelX !== null && (
            <text x={labelX} y={y - 0.2 * em}>
              {text}
            </text>
          )}
        </g>
      ))}
    </>
  );
}
