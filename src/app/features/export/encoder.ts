/** Takes pictures in order, and returns a file. */
export interface Encoder {
  readonly add: (picture: HTMLCanvasElement) => void | Promise<void>;
  readonly finish: () => Promise<Blob>;
}

/** Starts a file for pictures drawn on a canvas. `look` draws any of them, by its position in the clip from 0 to 1. */
export type Begin = (
  canvas: HTMLCanvasElement,
  rate: number,
  look: (share: number) => Promise<void>,
) => Promise<Encoder>;
