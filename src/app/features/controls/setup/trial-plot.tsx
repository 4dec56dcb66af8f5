import { leastIndex, pointer } from 'd3';
import { useEffect, useState, type KeyboardEvent, type PointerEvent } from 'react';
import type { Origin } from '../../../../core/simulation/world.js';
import { formatMs } from '../../../../i18n/format-ms.js';
import type { CrashTrial } from '../../../../teaching/timeouts/crash-trials.js';
import { useApp } from '../../../ui/app-context.js';
import { useElementSize } from '../../../ui/use-element-size.js';
import { useClusterSetupWords } from './number-field.js';
import { layOutTrialDots } from './place-dots.js';
import { SELECTED_TRIAL_DRAFT_KEY } from './setup-draft.js';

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

/** The approximate distance between the axis's ticks, in px. */
const TICK_DISTANCE = 90;

interface TrialPlotProps {
  /** The trials to plot, fastest first. */
  readonly trials: readonly CrashTrial[];
  /** The cluster that the trials have in common. */
  readonly origin: Origin;
  /** True while the plot still shows results for earlier settings. */
  readonly isStale: boolean;
  readonly summaryId: string;
  readonly onWatch: (trial: CrashTrial, position: number) => void;
}

/** Plots a dot for each trial. Dots are too small to tap, so a press anywhere on the plot selects the nearest dot. */
export function TrialPlot({ trials, origin, isStale, summaryId, onWatch }: TrialPlotProps) {
  const words = useClusterSetupWords().newLeader;
  const [plot, size] = useElementSize<HTMLDivElement>();
  const { drafts } = useApp().raftarium;
  const [watched] = useState(() => drafts.read(SELECTED_TRIAL_DRAFT_KEY));
  const [wanted, setWanted] = useState(watched ?? 0);
  useEffect(() => {
    drafts.write(SELECTED_TRIAL_DRAFT_KEY, undefined);
    // When the user returns from watching a trial, focus the plot again, unless the focus has moved elsewhere.
    if (watched !== undefined && plot.current?.closest('.sheet')?.matches(':focus') === true)
      plot.current.focus();
  }, [drafts, plot, watched]);

  const { dots, radius, scale, axisY, axisRight, longerX } = layOutTrialDots(trials, origin, size);
  const clamp = (position: number) => Math.max(0, Math.min(dots.length - 1, position));
  const position = clamp(wanted);
  const chosen = dots[position];
  if (chosen === undefined) return null;
  const split = chosen.trial.hasSplitVote ? words.withSplit : words.withoutSplit;
  const chosenText = words.dot(words.outcome(chosen.trial), split);
  const watch = () => onWatch(chosen.trial, position);

  function chooseNearest(event: PointerEvent): void {
    const [x, y] = pointer(event, event.currentTarget.firstElementChild);
    setWanted(leastIndex(dots, (dot) => Math.hypot(dot.x - x, dot.y - y)) ?? 0);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const step = STEP_BY_KEY[event.key];
    if (step !== undefined) setWanted(clamp(position + step));
    else if (event.key === 'Enter' || event.key === ' ') watch();
    else return;
    event.preventDefault();
  }

  return (
    <figure inert={isStale}>
      <p className="trial-key" aria-hidden="true">
        <span>{words.withoutSplit}</span> <span className="split">{words.withSplit}</span>
      </p>
      <div
        ref={plot}
        className="trial-plot"
        role="slider"
        tabIndex={0}
        aria-label={words.plot}
        aria-describedby={summaryId}
        aria-valuemin={1}
        aria-valuemax={dots.length}
        aria-valuenow={position + 1}
        aria-valuetext={chosenText}
        onPointerDown={chooseNearest}
        onPointerMove={chooseNearest}
        onClick={watch}
        onKeyDown={onKeyDown}
      >
        <svg aria-hidden="true">
          <path d={`M${scale(0)} ${axisY}H${axisRight}`} />
          {scale.ticks(Math.max(2, axisRight / TICK_DISTANCE)).map((ms) => (
            <g key={ms} transform={`translate(${scale(ms)} ${axisY})`}>
              <path d="M0 0v4" />
              <text y="1.4em">{formatMs(ms)}</text>
            </g>
          ))}
          {dots.some(({ x }) => x > axisRight + 2 * radius) && (
            <text x={longerX} y={axisY} dy="1.4em">
              {words.longer}
            </text>
          )}
          {dots.map(({ trial, x, y }) => (
            <circle
              key={trial.origin.seed}
              className={trial.hasSplitVote ? 'dot split' : 'dot'}
              cx={x}
              cy={y}
              r={radius}
            />
          ))}
          <circle className="chosen" cx={chosen.x} cy={chosen.y} r={radius + 3} />
        </svg>
      </div>
      <figcaption>
        <span>{words.axis}</span>
        <b aria-hidden="true">{chosenText}</b>
      </figcaption>
    </figure>
  );
}
