import { Clapperboard, Square } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { pictureWords } from '../../../i18n/catalogs/picture.js';
import { formatSpeed, SPEEDS } from '../../store/speeds.js';
import { useApp, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import { endOf } from '../../diagrams/timeline/window.js';
import { Choice } from './choice.js';
import { film, FORMATS, weigh, type Kind } from './record-clip.js';
import { around, timesOf } from './stretch.js';
import type { Wanted } from './offscreen-page.js';
import { nameOf, save } from './take.js';

const KINDS = Object.keys(FORMATS) as readonly Kind[];

const LONGEST = 60;

/** Exports a clip of the range selected on the timeline or, by default, of the time around the playhead. */
export function ClipFields({ wanted }: { readonly wanted: Wanted }) {
  const { clip: words, saved, failed } = useWordsOf(pictureWords);
  const { raftarium } = useApp();
  const { speed: speedWord, speedValue } = useMessages().transport;
  const [speed, setSpeed] = useState(() => raftarium.store.getState().speed);
  const [kind, setKind] = useState<Kind>('gif');
  const { rate, ending } = FORMATS[kind];
  const [share, setShare] = useState<number | null>(null);
  const [said, setSaid] = useState('');
  const making = useRef<AbortController>(null);
  useEffect(() => () => making.current?.abort(), []);

  const window = useSlice((state) => state.window);
  // The available part depends on the playhead.
  useSlice((state) => state.moment);
  const end = endOf(raftarium);
  const [first, last] = window ?? around(raftarium.playhead().time, end, speed);
  const from = Math.round(first);
  const to = Math.round(Math.min(end, last));
  const times = useMemo(() => timesOf({ from, to, speed }, rate), [from, rate, speed, to]);
  const seconds = times.length / rate;
  const tooLong = seconds > LONGEST;
  const size = useSize(tooLong || share !== null ? null : times, wanted, kind);

  async function make(): Promise<void> {
    const controller = new AbortController();
    making.current = controller;
    setSaid('');
    setShare(0);
    try {
      const { signal } = controller;
      const file = await film(raftarium, wanted, times, kind, { signal, onProgress: setShare });
      const name = nameOf(wanted, from, ending);
      save(file, name);
      setSaid(saved(name));
    } catch {
      if (!controller.signal.aborted) setSaid(failed);
    } finally {
      setShare(null);
    }
  }

  const here = () => Math.round(raftarium.playhead().time);
  return (
    <section>
      <p>{words.stretch(formatMs(from), formatMs(to))}</p>
      <div className="row">
        <button type="button" disabled={here() >= to} onClick={() => raftarium.look([here(), to])}>
          {words.from}
        </button>
        <button
          type="button"
          disabled={here() <= from}
          onClick={() => raftarium.look([from, here()])}
        >
          {words.to}
        </button>
        {(from > 0 || to < Math.floor(end)) && (
          <button type="button" onClick={() => raftarium.look([0, end])}>
            {words.whole}
          </button>
        )}
      </div>
      <div className="row">
        <Choice
          label={speedWord}
          value={`${speed}`}
          options={SPEEDS.map((one) => [`${one}`, speedValue(formatSpeed(one))])}
          onChange={(one) => setSpeed(Number(one))}
        />
        <Choice
          label={words.format}
          value={kind}
          options={KINDS.filter((one) => one === 'gif' || 'VideoEncoder' in globalThis).map(
            (one) => [one, words.formats[one]],
          )}
          onChange={setKind}
        />
        {share === null ? (
          <button type="button" disabled={tooLong} onClick={() => void make()}>
            <Clapperboard size={16} /> {words.make}
          </button>
        ) : (
          <>
            <button type="button" onClick={() => making.current?.abort()}>
              <Square size={16} /> {words.stop}
            </button>
            <progress value={share} aria-label={words.make} />
          </>
        )}
      </div>
      <p className="note" role="status">
        {said || (tooLong ? words.tooLong(LONGEST) : words.length(seconds.toFixed(1), size))}
      </p>
    </section>
  );
}

/** The size is estimated once the options have not changed for this long. */
const CHOSEN_AFTER = 500;

/** The estimated size of a clip in MB; null until it is known. */
function useSize(times: readonly number[] | null, wanted: Wanted, kind: Kind): string | null {
  const { raftarium } = useApp();
  const playing = useSlice((state) => state.playing);
  const [known, setKnown] = useState<{ readonly of: unknown; readonly size: string }>();
  const { subject, theme, language } = wanted;
  // The identity changes with each different clip.
  const clip = useMemo(
    () => times && { times, kind, wanted: { subject, theme, language } },
    [kind, language, subject, theme, times],
  );
  useEffect(() => {
    if (clip === null || playing) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const tell = async () => {
      const bytes = await weigh(raftarium, clip.wanted, clip.times, clip.kind, signal);
      if (!signal.aborted) setKnown({ of: clip, size: (bytes / 1e6).toFixed(1) });
    };
    const timer = setTimeout(() => void tell().catch(() => {}), CHOSEN_AFTER);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [clip, playing, raftarium]);
  return known?.of === clip ? known.size : null;
}
