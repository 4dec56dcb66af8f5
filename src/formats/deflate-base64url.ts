import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js';

/** Compresses text and encodes it as base64url. Returns null if the result would exceed `maxChars` characters. */
export async function deflateToBase64Url(text: string, maxChars: number): Promise<string | null> {
  const compressed = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  // Four characters encode three bytes.
  const bytes = await readStreamUpTo(Math.floor((maxChars * 3) / 4), compressed);
  return bytes && toBase64url(new Uint8Array(bytes));
}

/**
 * Decodes and decompresses base64url text. Returns null if the result exceeds `maxBytes`, and rejects if the input is
 * invalid.
 */
export async function inflateFromBase64Url(
  encoded: string,
  maxBytes: number,
): Promise<string | null> {
  const decompressed = new Blob([fromBase64url(encoded)])
    .stream()
    .pipeThrough(new DecompressionStream('deflate-raw'));
  const bytes = await readStreamUpTo(maxBytes, decompressed);
  return bytes && new TextDecoder('utf-8', { fatal: true }).decode(bytes);
}

/** Reads a whole stream. If it exceeds `maxBytes`, cancels it and returns null. */
export async function readStreamUpTo(
  maxBytes: number,
  stream: ReadableStream<Uint8Array<ArrayBuffer>>,
): Promise<ArrayBuffer | null> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  for (const reader = stream.getReader(); ;) {
    const { done, value } = await reader.read();
    if (done) return new Blob(chunks).arrayBuffer();
    chunks.push(value);
    length += value.length;
    if (length > maxBytes) {
      await reader.cancel();
      return null;
    }
  }
}
