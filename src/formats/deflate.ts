/** Null if the result would have more than `maxChars` characters. */
export async function deflate(text: string, most: number): Promise<string | null> {
  const deflating = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  // Four characters encode three bytes.
  const bytes = await atMost(Math.floor((most * 3) / 4), deflating);
  return bytes && toBase64Url(new Uint8Array(bytes));
}

/** Null if the text has more than `maxBytes` bytes. Rejects if the input is invalid. */
export async function inflate(letters: string, most: number): Promise<string | null> {
  const inflating = new Blob([fromBase64Url(letters)])
    .stream()
    .pipeThrough(new DecompressionStream('deflate-raw'));
  const bytes = await atMost(most, inflating);
  return bytes && new TextDecoder('utf-8', { fatal: true }).decode(bytes);
}

/** Returns null, and cancels the stream, if it has more than `maxBytes` bytes. */
export async function atMost(
  most: number,
  stream: ReadableStream<Uint8Array<ArrayBuffer>>,
): Promise<ArrayBuffer | null> {
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  for (const reader = stream.getReader(); ;) {
    const { done, value } = await reader.read();
    if (done) return new Blob(pieces).arrayBuffer();
    pieces.push(value);
    length += value.length;
    if (length > most) {
      await reader.cancel();
      return null;
    }
  }
}

/** Number of arguments that a function accepts in every browser. */
const PORTION = 8192;

export function toBase64Url(bytes: Uint8Array): string {
  let binary = '';
  for (let at = 0; at < bytes.length; at += PORTION) {
    binary += String.fromCharCode(...bytes.subarray(at, at + PORTION));
  }
  const base64 = btoa(binary);
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Throws if the text is invalid. */
export function fromBase64Url(text: string): Uint8Array<ArrayBuffer> {
  if (!/^[\w-]+$/.test(text)) throw new RangeError('not base64url');
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (character) => character.charCodeAt(0));
}
