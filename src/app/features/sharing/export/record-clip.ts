import type { Raftarium } from '../../../store/store.js';
import type { ClipFrame } from './clip-timing.js';
import type { ClipEncoderFactory, VideoClipEncoder } from './video-clip-encoder-types.js';
import { openOffscreenPage, type PictureOptions } from './offscreen-page.js';

/** For each format: frames per second, width in px, file extension, and its encoder, which is loaded on demand. */
export const CLIP_FORMATS = {
  // GIF delays are in hundredths of a second, and some programs slow down anything above 20 frames per second.
  gif: {
    rate: 20,
    width: 960,
    extension: 'gif',
    load: async () => (await import('./gif-encoder.js')).createGifEncoder,
  },
  video: {
    rate: 30,
    width: 1280,
    extension: 'mp4',
    load: async () => (await import('./video-encoder.js')).createVideoEncoder,
  },
} satisfies Record<
  string,
  { rate: number; width: number; extension: string; load: () => Promise<ClipEncoderFactory> }
>;

export type ClipFormat = keyof typeof CLIP_FORMATS;

export interface ClipRecordingControl {
  readonly signal: AbortSignal;
  /** Called with the finished fraction, from 0 to 1. */
  readonly onProgress?: (fraction: number) => void;
}

/** Records the run frame by frame, each at its exact time. If it is aborted, it throws the signal's reason. */
export async function recordClip(
  raftarium: Raftarium,
  options: PictureOptions,
  frames: readonly ClipFrame[],
  format: ClipFormat,
  { signal, onProgress }: ClipRecordingControl,
): Promise<Blob> {
  const { width, rate, load } = CLIP_FORMATS[format];
  const createEncoder = await load();
  const page = await openOffscreenPage(raftarium, { ...options, isClip: true });
  let encoder: VideoClipEncoder | undefined;
  try {
    const { canvas, draw } = page.createCanvas(width);
    encoder = await createEncoder(canvas, rate);
    for (const [i, frame] of frames.entries()) {
      // A repeated frame needs no drawing, but yield to the browser anyway, so that the page stays responsive.
      if (frame === frames[i - 1]) await new Promise((resolve) => setTimeout(resolve));
      else draw(await page.capture(frame));
      signal.throwIfAborted();
      await encoder.add();
      onProgress?.((i + 1) / frames.length);
    }
    return await encoder.finish();
  } catch (error) {
    await encoder?.cancel?.();
    throw error;
  } finally {
    page.close();
  }
}

const SAMPLE_COUNT = 12;

/** Estimates a clip's file size by encoding a few evenly spaced pairs of frames. */
export async function estimateClipBytes(
  raftarium: Raftarium,
  options: PictureOptions,
  frames: readonly ClipFrame[],
  format: ClipFormat,
  signal: AbortSignal,
): Promise<number> {
  const bytesOf = async (part: readonly ClipFrame[]) =>
    (await recordClip(raftarium, options, part, format, { signal })).size;
  const sampleIndexes = Array.from({ length: SAMPLE_COUNT }, (_, i) =>
    Math.floor((i / SAMPLE_COUNT) * (frames.length - 1)),
  );
  const singlesBytes = await bytesOf(sampleIndexes.flatMap((i) => frames[i] ?? []));
  const pairsBytes = await bytesOf(sampleIndexes.flatMap((i) => frames.slice(i, i + 2)));
  const firstFrameBytes = await bytesOf(frames.slice(0, 1));
  return firstFrameBytes + ((pairsBytes - singlesBytes) / SAMPLE_COUNT) * (frames.length - 1);
}
