import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  Quality,
} from 'mediabunny';
import type { ClipEncoderFactory } from './video-clip-encoder-types.js';

/** Creates a video encoder. It prefers H.264, which all slide programs and players support. */
export const createVideoEncoder: ClipEncoderFactory = async (canvas, framesPerSecond) => {
  const { width, height } = canvas;
  // Call `canPlayType` first, because WebKit on Linux initialises its encoders only then, and otherwise crashes.
  document.createElement('video').canPlayType('video/mp4');
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'av1', 'vp8'], {
    width,
    height,
  });
  if (codec === null) throw new Error('no encoder');
  const target = new BufferTarget();
  const output = new Output({ format: new Mp4OutputFormat(), target });
  const source = new CanvasSource(canvas, { codec, quality: new Quality('high') });
  output.addVideoTrack(source, { frameRate: framesPerSecond });
  await output.start();
  let frameCount = 0;
  return {
    add: () => source.add(frameCount++ / framesPerSecond, 1 / framesPerSecond),
    async finish() {
      await output.finalize();
      return new Blob([target.buffer ?? new ArrayBuffer()], { type: 'video/mp4' });
    },
    cancel: () => output.cancel(),
  };
};
