import { max, nice, sort } from 'd3';
import { useMemo } from 'react';
import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import { formatMs } from '../../../../i18n/format-ms.js';
import type { SetupComparison } from '../../../../teaching/comparison/compare-setups.js';
import { figureOf, type Measurement } from '../../../../teaching/comparison/measurements.js';
import { COMPARISON_SIDES } from '../../../../teaching/comparison/run-pair.js';
import {
  isSafetyFigure,
  judgeTrials,
  type TrialOutcome,
} from '../../../../teaching/comparison/trial-verdict.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import type { TrialSeries } from '../../controls/trials/place-dots.js';
import { ShownMarker, TrialPlot } from '../../controls/trials/trial-plot.js';
import { labelsOf } from './describe-rows.js';

interface Props {
  /** The pair that the rows show. */
  readonly comparison: SetupComparison;
  /** It is null while the trials are played. */
  readonly trials: TrialOutcome | null;
}

/** Plots the trials of both setups on one axis. Its room is kept free until they are known. */
export function ComparisonTrialPlot({ comparison, trials }: Props): Markup {
  const { raftarium } = useApp();
  const { backToOwnPair, plot } = useLocalizedCatalog(setupComparisonWords);
  const verdict = useMemo(() => trials && judgeTrials(trials), [trials]);
  if (verdict === null) return <div className="compared-trials" aria-busy="true" />;
  if (!('main' in verdict)) return null;
  return (
    <div className="compared-trials">
      <MeasurementPlot comparison={comparison} measurement={verdict.main} />
      <p className="shown-key">
        <svg viewBox="0 0 12 10" aria-hidden="true">
          <ShownMarker x={6} y={2} em={16} />
        </svg>
        <span aria-hidden="true">
          {comparison.seed === null ? plot.shown : plot.shownSeed(comparison.seed)}
        </span>
        {comparison.seed !== null && (
          <button
            type="button"
            className="plain"
            onClick={() => raftarium.setComparison(comparison.change)}
          >
            {backToOwnPair}
          </button>
        )}
      </p>
    </div>
  );
}

function MeasurementPlot({
  comparison,
  measurement: { figure, pairs, median },
}: Pick<Props, 'comparison'> & { readonly measurement: Measurement }): Markup {
  const { raftarium } = useApp();
  const language = useAppState(({ preferences }) => preferences.language);
  const { plot: words } = setupComparisonWords[language];
  const labels = labelsOf(comparison, language);
  const series = COMPARISON_SIDES.map((side): TrialSeries => {
    const dots = pairs.map((pair) => ({ seed: pair.seed, value: pair[side] }));
    const result = isSafetyFigure(figure)
      ? words.share(dots.filter(({ value }) => value > 0).length, dots.length)
      : words.median(figure, median[side]);
    const names = side === 'with' ? [labels.with, ...words.setups.with] : words.setups.without;
    return {
      dots: sort(dots, ({ value }) => value),
      headings: names.map((name) => words.heading(name, result)),
      shown: figureOf(figure, comparison[side].summary),
    };
  });
  const highest = max(series, ({ dots, shown }) => Math.max(dots.at(-1)!.value, shown ?? 0))!;
  const [, end] = nice(0, Math.max(1, highest), 5);
  function describe(seed: number): string {
    const pair = pairs.find((one) => one.seed === seed)!;
    return words.pair(seed, figure, pair.with, pair.without);
  }
  return (
    <TrialPlot
      series={series}
      axis={{ end, formatTick: figure === 'violation' ? words.yesOrNo : formatMs }}
      label={words.label}
      caption={
        <>
          {words.axis(figure)} <span className="choice-hint">{words.choose}</span>
        </>
      }
      describe={describe}
      initialSeed={comparison.seed ?? undefined}
      onChoose={(seed) => raftarium.setComparison({ ...comparison.change, seed })}
    />
  );
}
