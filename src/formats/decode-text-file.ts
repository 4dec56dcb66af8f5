import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js';
import type { ValidationProblem } from '../core/history/validation-problem.js';
import { readStreamUpTo } from './deflate-base64url.js';

/** Why a file cannot be decoded. `packed` means that its gzip data is damaged. */
export type TextFileDecodeFailure = 'too-large' | 'packed';

export const toDecodeProblem = (
  why: TextFileDecodeFailure,
  file: string,
  maxBytes: number,
): ValidationProblem =>
  why === 'packed' ? { kind: 'no-trace', file, why } : { kind: 'too-large', most: maxBytes };

/**
 * Unpacks gzip, and decodes the text as the Encoding Standard says: as UTF-8, unless a byte order mark names UTF-16.
 * `maxBytes` limits the unpacked size.
 */
export async function decodeTextFile(
  bytes: Uint8Array<ArrayBuffer>,
  maxBytes: number,
): Promise<{ readonly text: string } | { readonly why: TextFileDecodeFailure }> {
  if (bytes.length > maxBytes) return { why: 'too-large' };
  if (!isGzip(bytes)) return { text: legacyHookDecode(bytes) };
  const decompressed = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  try {
    const unpacked = await readStreamUpTo(maxBytes, decompressed);
    return unpacked === null
      ? { why: 'too-large' }
      : { text: legacyHookDecode(new Uint8Array(unpacked)) };
  } catch {
    return { why: 'packed' };
  }
}

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;
