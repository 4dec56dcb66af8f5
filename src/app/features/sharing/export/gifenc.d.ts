/** The used part of gifenc, which has no types of its own. */
declare module 'gifenc' {
  /** Red, green and blue, each from 0 to 255. */
  type Palette = [number, number, number][];

  interface Frame {
    /** The colour palette. If given with the first frame, it applies to all frames. */
    readonly palette?: Palette;
    /** How long the frame is shown, in ms. */
    readonly delay: number;
    readonly transparent?: boolean;
    readonly transparentIndex?: number;
    /** The GIF disposal method. 1 keeps this frame under the next frame. */
    readonly dispose?: number;
  }

  export function GIFEncoder(): {
    writeFrame(pixels: Uint8Array, width: number, height: number, frame: Frame): void;
    finish(): void;
    bytes(): Uint8Array<ArrayBuffer>;
  };
  export function quantize(rgba: Uint8ClampedArray, maxColors: number): Palette;
  export function applyPalette(rgba: Uint8ClampedArray, palette: Palette): Uint8Array;
}
