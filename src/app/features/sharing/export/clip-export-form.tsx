import { Clapperboard, Square } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { pictureExportWords } from '../../../../i18n/catalogs/picture-export.js';
import { PLAYBACK_SPEEDS } from '../../../store/state/playback-speeds.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { branchEndPosition, playheadPosition } from '../../../diagrams/timeline/time-window.js';
import { choiceDraftKey } from '../../../store/state/drafts.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { SelectField } from './select-field.js';
import { recordClip, CLIP_FORMATS, estimateClipBytes, type ClipFormat } from './record-clip.js';
import {
  clipFrames,
  clipRangeAround,
  MAX_CLIP_SECONDS,
  rangeBetweenStops,
  stopsAtRangeEnds,
  withStillEnds,
  type ClipFrame,
} from './clip-timing.js';
import type { PictureOptions } from './offscreen-page.js';
import { exportFileName } from './render-picture-file.js';
import { downloadFile } from '../../../ui/download-file.js';
import { axisOf } from '../../../../core/history/run-axis.js';
import { describeClipRange } from './describe-clip-range.js';
import { rangeMadeByHand } from './range-by-hand.js';
import { rangeOfLatestAction } from './range-of-latest-action.js';

const FORMAT_NAMES = Object.keys(CLIP_FORMATS) as readonly ClipFormat[];

/** Exports a clip of the range selected on the timeline or, by default, of what led to the playhead. */
export function ClipExportForm({ options }: { readonly options: PictureOptions }) {
  const { clip: words, saved, failed } = useLocalizedCatalog(pictureExportWords);
  const { raftarium } = useApp();
  const pageWords = useWords();
  const { playback } = pageWords;
  const speedOfRun = useAppState((state) => state.speed);
  const [speed = speedOfRun, setSpeed] = usePersistedDraft(
    choiceDraftKey<number>('clip.speed', PLAYBACK_SPEEDS),
  );
  const [format = 'gif', setFormat] = usePersistedDraft(
    choiceDraftKey('clip.format', FORMAT_NAMES),
  );
  const { rate, extension } = CLIP_FORMATS[format];
  const [progress, setProgress] = useState<number | null>(null);
  const [status, setStatus] = useState('');
  const abortController = useRef<AbortController>(null);
  useEffect(() => () => abortController.current?.abort(), []);

  const window = useAppState((state) => state.timeWindow);
  // Render again when the playhead moves, because the available time range depends on it.
  useAppState((state) => state.moment);
  useAppState((state) => state.lastStop);
  const end = branchEndPosition(raftarium);
  const axis = axisOf(raftarium.branch());
  const position = playheadPosition(raftarium);
  const [first, last] =
    window ??
    rangeBetweenStops(raftarium.store.getState(), position) ??
    rangeMadeByHand(axis, position) ??
    rangeOfLatestAction(raftarium.store.getState(), speed) ??
    clipRangeAround(position, end, speed);
  const from = Math.round(first);
  const to = Math.round(Math.min(end, last));
  const { subject, language } = options;
  const { fromStop, toStop } = stopsAtRangeEnds(raftarium.store.getState(), [from, to], position);
  const range = useMemo(
    () => ({ from, to, speed, fromStop, toStop }),
    [from, fromStop, speed, to, toStop],
  );
  const frames = useMemo(() => {
    const played = clipFrames(raftarium, range, rate, { subject, language });
    return withStillEnds(played, axisOf(raftarium.branch()), range, rate);
  }, [language, raftarium, range, rate, subject]);
  const description = useMemo(
    () => describeClipRange(raftarium, range, words, pageWords),
    [pageWords, raftarium, range, words],
  );
  const seconds = frames.length / rate;
  const tooLong = seconds > MAX_CLIP_SECONDS;
  const size = useEstimatedSize(tooLong || progress !== null ? null : frames, options, format);

  async function exportClip(): Promise<void> {
    const controller = new AbortController();
    abortController.current = controller;
    setStatus('');
    setProgress(0);
    try {
      const { signal } = controller;
      const file = await recordClip(raftarium, options, frames, format, {
        signal,
        onProgress: setProgress,
      });
      const name = exportFileName(options, axis.pointAt(from).at, extension);
      downloadFile(file, name);
      setStatus(saved(name));
    } catch {
      if (!controller.signal.aborted) setStatus(failed);
    } finally {
      setProgress(null);
    }
  }

  const here = () => Math.round(playheadPosition(raftarium));
  return (
    <section className="stack">
      <p>{description}</p>
      <div className="row">
        <button
          type="button"
          disabled={here() >= to}
          onClick={() => raftarium.setTimeWindow([here(), to])}
        >
          {words.from}
        </button>
        <button
          type="button"
          disabled={here() <= from}
          onClick={() => raftarium.setTimeWindow([from, here()])}
        >
          {words.to}
        </button>
        {(from > 0 || to < Math.floor(end)) && (
          <button type="button" onClick={() => raftarium.setTimeWindow([0, end])}>
            {words.wholeRun}
          </button>
        )}
      </div>
      <div className="row">
        <SelectField
          label={playback.speed}
          value={`${speed}`}
          options={PLAYBACK_SPEEDS.map((one) => [`${one}`, playback.speedName(one)])}
          onChange={(one) => setSpeed(Number(one))}
        />
        <SelectField
          label={words.format}
          value={format}
          options={FORMAT_NAMES.filter((one) => one === 'gif' || 'VideoEncoder' in globalThis).map(
            (one) => [one, words.formats[one]],
          )}
          onChange={setFormat}
        />
        {progress === null ? (
          <button type="button" disabled={tooLong} onClick={() => void exportClip()}>
            <Clapperboard size={16} /> {words.make}
          </button>
        ) : (
          <>
            <button type="button" onClick={() => abortController.current?.abort()}>
              <Square size={16} /> {words.stop}
            </button>
            <progress value={progress} aria-label={words.make} />
          </>
        )}
      </div>
      <p className="note" role="status">
        {status ||
          (tooLong ? words.tooLong(MAX_CLIP_SECONDS) : words.length(seconds.toFixed(1), size))}
      </p>
    </section>
  );
}

/** The size is estimated once the options have not changed for this long. */
const ESTIMATE_DELAY_MS = 500;

/** The estimated size of a clip in MB; null until it is known. */
function useEstimatedSize(
  frames: readonly ClipFrame[] | null,
  options: PictureOptions,
  format: ClipFormat,
): string | null {
  const { raftarium } = useApp();
  const playing = useAppState((state) => state.playing);
  const [estimate, setEstimate] = useState<{ readonly of: unknown; readonly size: string }>();
  const { subject, theme, language, layers } = options;
  // This object changes only when the clip does, so it serves as the key of the estimate.
  const clip = useMemo(
    () => frames && { frames, format, options: { subject, theme, language, layers } },
    [format, language, layers, subject, theme, frames],
  );
  useEffect(() => {
    if (clip === null || playing) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const { options, frames, format } = clip;
    const updateEstimate = async () => {
      const bytes = await estimateClipBytes(raftarium, options, frames, format, signal);
      if (!signal.aborted) setEstimate({ of: clip, size: (bytes / 1e6).toFixed(1) });
    };
    const timer = setTimeout(() => void updateEstimate().catch(() => {}), ESTIMATE_DELAY_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [clip, playing, raftarium]);
  return estimate?.of === clip ? estimate.size : null;
}
