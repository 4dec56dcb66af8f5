import { formatMs } from '../../../../i18n/format-ms.js';
import type { NodePlacement, StageGeometry } from '../../../diagrams/stage/geometry.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { SMALL_TEXT_EM, textWidth } from '../../../ui/text-width.js';
import type { RingDrag } from './ring-drag.js';

/** A server's place on the stage, and the time left on its election timer. */
export interface PlacedTimer extends NodePlacement {
  readonly ms: number;
}

interface Props {
  readonly timers: readonly PlacedTimer[];
  readonly dragged: PlacedTimer;
}

/** Draws the dragged ring, and every timer's number. The numbers cover the discs, where any cluster has room for them. */
export function TimerPreview({
  geometry: { width, height, disc, ring, ringWidth, em },
  timers,
  dragged,
  turns,
}: Props & { readonly geometry: StageGeometry; readonly turns: number }): Markup {
  const fontSize = Math.max(SMALL_TEXT_EM * em, 0.42 * disc);
  const hasUnit = timers.every(
    ({ ms }) => textWidth(`${formatMs(ms)} ms`, fontSize, 'bold') < 1.7 * disc,
  );
  const circumference = 2 * Math.PI * ring;
  return (
    <svg className="timer-preview" aria-hidden="true" {...{ width, height, fontSize }}>
      <g
        transform={`translate(${dragged.x},${dragged.y}) rotate(-90)`}
        fill="none"
        strokeWidth={ringWidth + 2}
      >
        <circle className="timer-track" r={ring} />
        <circle
          className="timer-arc"
          r={ring}
          strokeDasharray={`${turns * circumference} ${circumference}`}
        />
      </g>
      {timers.map(({ id, x, y, ms }) => (
        <g
          key={id}
          className={`timer-face ${id === dragged.id ? 'dragged' : ''}`}
          transform={`translate(${x},${y})`}
        >
          <circle r={Math.max(disc, 1.15 * fontSize)} />
          <text y="-0.25em">{id}</text>
          <text className="timer-number" y="0.75em">
            {hasUnit ? `${formatMs(ms)} ms` : formatMs(ms)}
          </text>
        </g>
      ))}
    </svg>
  );
}

/** How far a thumb reaches beyond the point that it touches, in px. */
const THUMB_REACH = 40;

/** Repeats the numbers above the stage and the thumb, because a hand hides the discs. */
export function TouchReadout({
  timers,
  dragged,
  drag,
}: Props & { readonly drag: RingDrag }): Markup {
  const stageTop = drag.centre.y - dragged.y;
  const height = Math.max(0, Math.min(stageTop, drag.pointer.y - THUMB_REACH));
  return (
    <div className="timer-readout" aria-hidden="true" translate="no" style={{ minHeight: height }}>
      <p className="popup">
        {timers.map(({ id, ms }) => (
          <span key={id} className={id === dragged.id ? 'dragged' : undefined}>
            {id} <b>{`${formatMs(ms)} ms`}</b>
          </span>
        ))}
      </p>
    </div>
  );
}
