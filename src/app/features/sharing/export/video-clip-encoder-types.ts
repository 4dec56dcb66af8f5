/** Takes frames in order, and returns a file. */
export interface VideoClipEncoder {
  /** Adds the frame that is on the canvas. */
  readonly add: () => void | Promise<void>;
  readonly finish: () => Promise<Blob>;
  /** Releases the browser's encoder, if it uses one, when the clip will not be finished. */
  readonly cancel?: () => Promise<void>;
}

/** Creates an encoder for frames drawn on a canvas. */
export type ClipEncoderFactory = (
  canvas: HTMLCanvasElement,
  framesPerSecond: number,
) => Promise<VideoClipEncoder>;
