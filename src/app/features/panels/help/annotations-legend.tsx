import type { ReactNode } from 'react';
import type { HelpWords } from '../../../../i18n/en/help.js';
import type { CheckSymbolBadge } from '../../../diagrams/log/annotation-geometry.js';
import { CheckSymbolBadgeShape } from '../../../diagrams/log/annotation-layers.js';

type AnnotationWords = HelpWords['legend']['annotations'];

/** The middles of three rows in a figure, and the right edge of their cells. */
const [ROWS, EDGE] = [[18, 40, 62], 62] as const;

/** The distance from the middle of a cell to its top, where a tick or a cross is drawn. */
const TOP = -9;

function Cell({ y, isCommitted = false }: { readonly y: number; readonly isCommitted?: boolean }) {
  const className = isCommitted ? 'sample-cell committed' : 'sample-cell';
  return <rect className={className} x={8} y={y + TOP} width={EDGE - 11} height={18} rx={4} />;
}

/** Three copies of an entry, with a sign beside some of them. */
function Rows({ signs }: { readonly signs: readonly (CheckSymbolBadge['sign'] | null)[] }) {
  const signYs = ROWS.map((y, i) => (signs[i] === 'dot' ? y : y + TOP));
  const signed = signYs.filter((_, i) => signs[i] !== null);
  return (
    <>
      {ROWS.map((y) => (
        <Cell key={y} y={y} />
      ))}
      <path className="sample-line" d={`M${EDGE},${signed[0]}V${signed.at(-1)}`} />
      {signYs.map((y, i) => {
        const sign = signs[i];
        return (
          sign && (
            <CheckSymbolBadgeShape
              key={y}
              x={EDGE}
              y={y}
              sign={sign}
              radius={sign === 'dot' ? 3 : 8}
            />
          )
        );
      })}
    </>
  );
}

const FIGURES: Readonly<Record<keyof AnnotationWords['items'], ReactNode>> = {
  spot: (
    <>
      <rect className="sample-spot" x={3} y={22} width={EDGE - 1} height={28} rx={8} />
      <Cell y={36} />
    </>
  ),
  compare: <Rows signs={['tick', 'cross', 'dot']} />,
  check: (
    <>
      {[ROWS[0], ROWS[2]].map((y) => (
        <g key={y}>
          <Cell y={y} />
          <rect className="checked-frame" x={7} y={y - 10} width={EDGE - 9} height={20} rx={3} />
        </g>
      ))}
      <Cell y={ROWS[1]} />
      <CheckSymbolBadgeShape x={EDGE} y={ROWS[2] + TOP} sign="tick" radius={8} />
    </>
  ),
  count: <Rows signs={['tick', null, 'tick']} />,
  hollow: <Rows signs={['hollow', 'hollow', null]} />,
  fill: (
    <>
      <Cell y={24} />
      <Cell y={48} isCommitted />
    </>
  ),
  strike: (
    <>
      <Cell y={36} />
      <path className="sample-line struck-line" d={`M10,43L${EDGE - 5},29`} />
    </>
  ),
};

/** The legend's section for the annotations on the logs. */
export function AnnotationsLegend({ words }: { readonly words: AnnotationWords }) {
  return (
    <section className="wide">
      <h3>{words.title}</h3>
      <ul className="legend-row muted legend-roles">
        {Object.entries(FIGURES).map(([name, figure]) => (
          <li key={name}>
            <svg
              className="t1"
              viewBox="0 0 74 72"
              width="5.3rem"
              height="5.1rem"
              aria-hidden="true"
            >
              {figure}
            </svg>
            {words.items[name as keyof typeof FIGURES]}
          </li>
        ))}
      </ul>
      <p className="note">{words.note}</p>
    </section>
  );
}
