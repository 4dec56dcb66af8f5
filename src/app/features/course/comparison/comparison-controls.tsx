import { Clock } from 'lucide-react';
import { memo, useEffect } from 'react';
import { useStore } from 'zustand';
import type { Words } from '../../../../i18n/en/words.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { presentedClass } from '../../../store/modes/class-item.js';
import type { ScreenReaderAnnouncer } from '../../../ui/screen-reader-announcer.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { formatMs, termColorClass } from '../../../ui/formatting.js';
import { headlineForMoment } from '../../../diagrams/headline/headline-content.js';
import { roleRangesInWindow } from '../../../diagrams/space-time/node-lanes.js';
import { PlaybackButtons } from '../../controls/playback/playback-buttons.js';
import { PlaybackBarContainer } from '../../controls/playback/playback-frame.js';
import { interceptComparisonKeys, isScreenBlack } from './comparison-shortcuts.js';
import { createAnimationLoop } from '../../../ui/animation-loop.js';
import type { ComparisonText } from './comparison-text.js';
import type { PairedRuns } from './paired-runs.js';
import { COMPARISON_SIDES, type ComparisonSide } from '../../../../teaching/comparison/run-pair.js';
import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import { isSameComparison } from '../../../store/modes/comparison-mode.js';

/** Controls the shared clock of both runs, with the same buttons and keys as the page's playback bar. */
export function ComparisonPlaybackControls({
  runs,
  text,
}: {
  readonly runs: PairedRuns;
  readonly text: ComparisonText;
}) {
  const pageWords = useWords();
  const { playback } = pageWords;
  const words = useLocalizedCatalog(capabilityWords);
  const { twoClocks } = useLocalizedCatalog(setupComparisonWords);
  const { offset } = runs.compared.with;
  const playing = useStore(runs.clock, (state) => state.playing);
  const time = useStore(runs.clock, (state) => Math.floor(state.time));
  useEffect(() => (playing ? startFrameLoop(runs) : undefined), [runs, playing]);
  const presenterWindow = useAppState((state) => state.presenterWindow);
  const activeClass = useAppState((state) =>
    isSameComparison(state.activeClass?.comparison, state.comparison)
      ? presentedClass(state)
      : null,
  );
  const { raftarium, announcer } = useApp();
  useEffect(
    () => announceSteps(runs, announcer, pageWords, text),
    [runs, announcer, pageWords, text],
  );
  useEffect(
    () => interceptComparisonKeys(runs, raftarium, presenterWindow),
    [runs, raftarium, presenterWindow],
  );
  return (
    <PlaybackBarContainer className="comparison-controls">
      <PlaybackButtons
        playing={playing}
        toStart={runs.toStart}
        toggle={runs.toggle}
        step={runs.step}
      />
      <p role="timer" aria-label={playback.time} title={offset === 0 ? undefined : twoClocks}>
        {[...new Set([time, time + offset])].map((ms, i) => (
          <span key={i}>
            {offset !== 0 && <Clock size="0.9em" aria-hidden="true" />} <b>{formatMs(ms)}</b> ms
          </span>
        ))}
      </p>
      <div className="both-runs">
        {COMPARISON_SIDES.map((side) => (
          <LeaderBar key={side} runs={runs} side={side} name={text[side].shortName} />
        ))}
        <input
          type="range"
          aria-label={words.twice}
          aria-valuetext={`${formatMs(time)} ms`}
          min={runs.from}
          max={runs.to}
          value={time}
          onChange={(event) => runs.seek(event.target.valueAsNumber)}
        />
      </div>
      {activeClass && (
        <button type="button" className="primary" onClick={() => activeClass.stepToItem(1)}>
          {pageWords.top.nextInClass}
        </button>
      )}
    </PlaybackBarContainer>
  );
}

/** Announces the headlines of both runs wherever the user seeks to. */
function announceSteps(
  runs: PairedRuns,
  announcer: ScreenReaderAnnouncer,
  pageWords: Words,
  text: ComparisonText,
): () => void {
  return runs.clock.subscribe(({ time, playing }, before) => {
    // Cancel any pending announcement, because the comparison opens paused and then plays immediately.
    if (playing) announcer.announceNow('', 'moment');
    // At a stop, the headline announces its own text.
    const isAtStop = COMPARISON_SIDES.some((side) => runs.sides[side].stopTimes.includes(time));
    if (playing || before.playing || isAtStop) return;
    const headlines = COMPARISON_SIDES.map((side) => {
      const { moment } = runs.sides[side].raftarium.playhead();
      return text[side].inRun(headlineForMoment(moment, pageWords).title);
    });
    announcer.announceNow(pageWords.headline.at(formatMs(Math.floor(time)), headlines), 'moment');
  });
}

/** Draws a bar along the time axis. Wherever the run has a leader, the bar has the colour of that leader's term. */
const LeaderBar = memo(function LeaderBar({
  runs,
  side,
  name,
}: {
  readonly runs: PairedRuns;
  readonly side: ComparisonSide;
  readonly name: string;
}) {
  const percent = (ms: number) => `${(100 * ms) / (runs.to - runs.from)}%`;
  const { lastMoment, window } = runs.sides[side].chartData;
  const leaderRanges = lastMoment.timeline.lanes
    .flatMap((lane) => roleRangesInWindow(lane, window))
    .filter(({ role }) => role === 'leader')
    .toSorted((a, b) => a.term - b.term);
  return (
    <>
      <small className="caption" aria-hidden="true">
        {name}
      </small>
      <span>
        {leaderRanges.map(({ from, to, term }) => (
          <i
            key={`${term} ${from}`}
            className={termColorClass(term)}
            style={{ left: percent(from - window[0]), width: percent(to - from) }}
          />
        ))}
      </span>
    </>
  );
});

function startFrameLoop(runs: PairedRuns): () => void {
  const loop = createAnimationLoop(
    () => runs.clock.getState().playing,
    (elapsedMs) => {
      if (!isScreenBlack()) runs.tick(elapsedMs);
    },
  );
  loop.request();
  return loop.cancel;
}
