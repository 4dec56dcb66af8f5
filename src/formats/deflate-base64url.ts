/** Compresses text and encodes it as base64url. Returns null if the result would exceed `maxChars` characters. */
export async function deflateToBase64Url(text: string, maxChars: number): Promise<string | null> {
  const compressed = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  // Four characters encode three bytes.
  const bytes = await readStreamUpTo(Math.floor((maxChars * 3) / 4), compressed);
  return bytes && toBase64Url(new Uint8Array(bytes));
}

/**
 * Decodes and decompresses base64url text. Returns null if the result exceeds `maxBytes`, and rejects if the input is
 * invalid.
 */
export async function inflateFromBase64Url(
  encoded: string,
  maxBytes: number,
): Promise<string | null> {
  const decompressed = new Blob([fromBase64Url(encoded)])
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

/** Number of arguments that a function accepts in every browser. */
const MAX_ARGUMENTS = 8192;

export function toBase64Url(bytes: Uint8Array): string {
  let binary = '';
  for (let offset = 0; offset < bytes.length; offset += MAX_ARGUMENTS) {
    binary += String.fromCharCode(...bytes.subarray(offset, offset + MAX_ARGUMENTS));
  }
  const base64 = btoa(binary);
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Decodes base64url to bytes. Throws if the text is invalid. */
export function fromBase64Url(text: string): Uint8Array<ArrayBuffer> {
  if (!/^[\w-]+$/.test(text)) throw new RangeError('not base64url');
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (character) => character.charCodeAt(0));
}
