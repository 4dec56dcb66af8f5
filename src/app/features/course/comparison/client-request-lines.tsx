import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { CROSS_PATH, QUESTION_MARK_PATH } from '../../../ui/sign-paths.js';
import { layOutClientRequests } from './client-request-layout.js';
import type { ComparisonChartLayout } from './comparison-chart-layout.js';
import type { ChartClientRequest } from './comparison-chart-data.js';

interface Props {
  readonly calls: readonly ChartClientRequest[];
  readonly layout: ComparisonChartLayout;
}

/** Each call of a client as a line from request to answer. */
export function ClientRequestLines({ calls, layout }: Props) {
  const words = useLocalizedCatalog(capabilityWords);
  const { callsY: middle, em } = layout;
  if (middle === null) return null;
  return (
    <>
      <text y={middle}>{words.client}</text>
      {layOutClientRequests(calls, layout, words).map(
        ({ left, right, state, isRaised, label }, i) => {
          const y = isRaised ? middle - 0.45 * em : middle;
          return (
            <g key={i} className={`call ${state}`}>
              {left < right && <path className="wait" d={`M${left},${y - 4}v8m0,-4H${right}`} />}
              {state === 'answered' && <circle cx={right} cy={y} r={0.27 * em} />}
              {state === 'stale' && <path d={`M${right - 5},${y}l5,-5l5,5l-5,5Z`} />}
              {(state === 'refused' || state === 'unanswered') && (
                <path
                  className="sign"
                  d={state === 'refused' ? CROSS_PATH : QUESTION_MARK_PATH}
                  transform={`translate(${right},${y}) scale(0.8)`}
                />
              )}
              {label && (
                <text x={label.x + label.width / 2} y={middle + label.y * 0.95 * em}>
                  {label.text}
                </text>
              )}
            </g>
          );
        },
      )}
    </>
  );
}
