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
 * Decodes UTF-8, or UTF-16 as PowerShell writes it, with or without a byte order mark, and unpacks gzip. `maxBytes`
 * limits the unpacked size.
 */
export async function decodeTextFile(
  bytes: Uint8Array<ArrayBuffer>,
  maxBytes: number,
): Promise<{ readonly text: string } | { readonly why: TextFileDecodeFailure }> {
  if (bytes.length > maxBytes) return { why: 'too-large' };
  if (!isGzip(bytes)) return { text: decodeText(bytes) };
  const decompressed = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  try {
    const unpacked = await readStreamUpTo(maxBytes, decompressed);
    return unpacked === null
      ? { why: 'too-large' }
      : { text: decodeText(new Uint8Array(unpacked)) };
  } catch {
    return { why: 'packed' };
  }
}

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

const decodeText = (bytes: Uint8Array) => new TextDecoder(detectEncoding(bytes)).decode(bytes);

/** Detects UTF-16 by its byte order mark or the zero byte of its first character, and otherwise returns UTF-8. */
function detectEncoding([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}
