import type { Raftarium } from '../../store/store.js';
import type { Begin } from './encoder.js';
import { openStudio, type Wanted } from './offscreen-page.js';

/** For each format: frames per second, width in px, file extension, and its encoder, which is loaded on demand. */
export const FORMATS = {
  // GIF delays are in hundredths of a second, and some programs slow down anything above 20 frames per second.
  gif: {
    rate: 20,
    width: 960,
    ending: 'gif',
    load: async () => (await import('./gif.js')).beginGif,
  },
  video: {
    rate: 30,
    width: 1280,
    ending: 'mp4',
    load: async () => (await import('./video.js')).beginVideo,
  },
} satisfies Record<
  string,
  { rate: number; width: number; ending: string; load: () => Promise<Begin> }
>;

export type Kind = keyof typeof FORMATS;

export interface Making {
  readonly signal: AbortSignal;
  /** Called with the finished fraction, from 0 to 1. */
  readonly onProgress?: (share: number) => void;
}

/** Records the run frame by frame, each at its exact time. If it is aborted, it throws the signal's reason. */
export async function film(
  raftarium: Raftarium,
  wanted: Wanted,
  times: readonly number[],
  kind: Kind,
  { signal, onProgress }: Making,
): Promise<Blob> {
  const { width, rate, load } = FORMATS[kind];
  const begin = await load();
  const studio = await openStudio(raftarium, wanted);
  try {
    const { canvas, draw } = studio.canvas(width);
    const show = async (time: number) => {
      signal.throwIfAborted();
      draw(await studio.at(time));
    };
    const encoder = await begin(canvas, rate, (share) =>
      show(times[Math.round(share * (times.length - 1))] ?? 0),
    );
    for (const [i, time] of times.entries()) {
      await show(time);
      await encoder.add(canvas);
      onProgress?.((i + 1) / times.length);
    }
    return await encoder.finish();
  } finally {
    studio.close();
  }
}

const PLACES = 12;

/** Extrapolates from the encoded size of a few evenly spaced pairs of frames. */
export async function weigh(
  raftarium: Raftarium,
  wanted: Wanted,
  times: readonly number[],
  kind: Kind,
  signal: AbortSignal,
): Promise<number> {
  const size = async (part: readonly number[]) =>
    (await film(raftarium, wanted, part, kind, { signal })).size;
  const places = Array.from({ length: PLACES }, (_, i) =>
    Math.floor((i / PLACES) * (times.length - 1)),
  );
  const alone = await size(places.map((i) => times[i] ?? 0));
  const inPairs = await size(places.flatMap((i) => times.slice(i, i + 2)));
  const first = await size(times.slice(0, 1));
  return first + ((inPairs - alone) / PLACES) * (times.length - 1);
}
