import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  Quality,
} from 'mediabunny';
import type { Begin } from './encoder.js';

/** A clip for slides and players: H.264 if the browser can encode it, because everything plays that. */
export const beginVideo: Begin = async (canvas, rate) => {
  const { width, height } = canvas;
  // WebKit on Linux only initialises its encoders when asked about playback, and crashes without that.
  document.createElement('video').canPlayType('video/mp4');
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'av1', 'vp8'], {
    width,
    height,
  });
  if (codec === null) throw new Error('no encoder');
  const target = new BufferTarget();
  const output = new Output({ format: new Mp4OutputFormat(), target });
  const source = new CanvasSource(canvas, { codec, quality: new Quality('high') });
  output.addVideoTrack(source, { frameRate: rate });
  await output.start();
  let added = 0;
  return {
    add: () => source.add(added++ / rate, 1 / rate),
    async finish() {
      await output.finalize();
      return new Blob([target.buffer ?? new ArrayBuffer()], { type: 'video/mp4' });
    },
  };
};
