import { least, pointer } from 'd3';
import { useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { SMALL_TEXT_EM, textWidth } from '../../../ui/text-width.js';
import { useElementSize } from '../../../ui/use-element-size.js';
import { useRootFontSizePx } from '../../../ui/use-root-font-size.js';
import { layOutTrialDots, type TrialAxis, type TrialSeries } from './place-dots.js';
import './trial-plot.css';

const STEP_BY_KEY: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
  Home: -Infinity,
  End: Infinity,
};

/** The approximate distance between the axis's ticks. */
const TICK_DISTANCE_EM = 4.5;

interface TrialPlotProps {
  /** Each series has a dot for every seed. The keys move through the dots of the last series. */
  readonly series: readonly TrialSeries[];
  readonly axis: TrialAxis;
  /** The name for screen readers. */
  readonly label: string;
  readonly summaryId?: string;
  /** The text below the axis. While the user points at a dot, its description takes that place. */
  readonly caption: ReactNode;
  readonly describe: (seed: number) => string;
  /** The seed at which the keys start. */
  readonly initialSeed?: number | undefined;
  readonly onChoose: (seed: number) => void;
}

/** Plots a dot for each trial. Dots are too small to tap, so a press anywhere on the plot chooses the nearest dot. */
export function TrialPlot({
  series,
  axis,
  label,
  summaryId,
  caption,
  describe,
  initialSeed,
  onChoose,
}: TrialPlotProps): Markup {
  const [plot, size] = useElementSize<HTMLDivElement>();
  const em = useRootFontSizePx();
  const [wanted, setWanted] = useState(initialSeed);
  const { strips, radius, scale, overflowX } = layOutTrialDots(series, axis, size, em);
  const { dots: ordered, baseline } = strips.at(-1)!;
  const allDots = strips.flatMap(({ dots }) => dots);
  const position = Math.max(
    0,
    ordered.findIndex((dot) => dot.seed === wanted),
  );
  const { seed } = ordered[position]!;
  const [left = 0, right = 0] = scale.range();

  function pointAtNearest(event: PointerEvent): void {
    const [x, y] = pointer(event, event.currentTarget.firstElementChild);
    setWanted(least(allDots, (dot) => Math.hypot(dot.x - x, dot.y - y))?.seed);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const step = STEP_BY_KEY[event.key];
    if (step !== undefined)
      setWanted(ordered[Math.max(0, Math.min(ordered.length - 1, position + step))]?.seed);
    else if (event.key === 'Enter' || event.key === ' ') onChoose(seed);
    else return;
    event.preventDefault();
  }

  const ticks = scale.ticks(Math.max(2, (right - left) / (TICK_DISTANCE_EM * em)));
  return (
    <figure className="trial-figure">
      <div
        ref={plot}
        className="trial-plot"
        role="slider"
        tabIndex={0}
        aria-label={label}
        aria-describedby={summaryId}
        aria-valuemin={1}
        aria-valuemax={ordered.length}
        aria-valuenow={position + 1}
        aria-valuetext={describe(seed)}
        onPointerDown={pointAtNearest}
        onPointerMove={pointAtNearest}
        // A click leaves the focus where it is, so that a presenter's keys still step through the run.
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => onChoose(seed)}
        onKeyDown={onKeyDown}
      >
        <svg aria-hidden="true" width={size.width} height={size.height}>
          {strips.map((strip, i) => {
            const { headings = [], shown = null } = series[i]!;
            const fits = (text: string): boolean =>
              textWidth(text, SMALL_TEXT_EM * em, 'bold') <= size.width;
            return (
              <g key={i} className="trial-strip">
                <text className="trial-heading" y={strip.top + 0.85 * em}>
                  {headings.find(fits) ?? headings.at(-1)}
                </text>
                <path d={`M${left} ${strip.baseline}H${right}`} />
                {strip.dots.map((dot) => (
                  <circle
                    key={dot.seed}
                    className={dot.isHollow === true ? 'dot hollow' : 'dot'}
                    cx={dot.x}
                    cy={dot.y}
                    r={radius}
                  />
                ))}
                {shown !== null && (
                  <ShownMarker
                    x={shown > axis.end ? overflowX : scale(shown)}
                    y={strip.baseline}
                    em={em}
                  />
                )}
              </g>
            );
          })}
          {ticks.filter(Number.isInteger).map((value) => (
            <g key={value} transform={`translate(${scale(value)} ${baseline})`}>
              <path d="M0 0v4" />
              <text y={1.25 * em}>{axis.formatTick(value)}</text>
            </g>
          ))}
          {[...allDots.map(({ value }) => value), ...series.map(({ shown }) => shown ?? 0)].some(
            (value) => value > axis.end,
          ) && (
            <text x={overflowX} y={baseline + 1.25 * em}>
              {axis.overflow}
            </text>
          )}
          {allDots
            .filter((dot) => dot.seed === seed)
            .map(({ x, y }) => (
              <circle key={y} className="pointed" cx={x} cy={y} r={radius + 3} />
            ))}
        </svg>
      </div>
      <figcaption>
        <span>{caption}</span>
        <b aria-hidden="true">{describe(seed)}</b>
      </figcaption>
    </figure>
  );
}

/** A triangle below an axis, whose tip is at a value. */
export function ShownMarker({
  x,
  y,
  em,
}: {
  readonly x: number;
  readonly y: number;
  readonly em: number;
}): Markup {
  return (
    <path
      className="shown-marker"
      d={`M${x},${y - 0.1 * em}l${0.36 * em},${0.55 * em}h${-0.72 * em}Z`}
    />
  );
}
