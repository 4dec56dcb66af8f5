/** The used part of gifenc, which has no types of its own. */
declare module 'gifenc' {
  /** Red, green and blue, each from 0 to 255. */
  type Palette = [number, number, number][];

  interface Frame {
    /** The frame's own colours. */
    readonly palette: Palette;
    /** The number of bits in an index into the palette, from 2 to 8. */
    readonly colorDepth: number;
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
}
