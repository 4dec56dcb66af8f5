import { atMost } from './deflate.js';

/** `packed` means that the gzip data is damaged. */
export type Undecoded = 'too-large' | 'packed';

/**
 * Decodes UTF-8, or UTF-16 as PowerShell writes it, with or without a byte order mark, and unpacks gzip. `maxBytes`
 * limits the unpacked size.
 */
export async function decode(
  bytes: Uint8Array<ArrayBuffer>,
  most: number,
): Promise<{ readonly text: string } | { readonly why: Undecoded }> {
  if (bytes.length > most) return { why: 'too-large' };
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return { text: textOf(bytes) };
  const unpacking = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  try {
    const unpacked = await atMost(most, unpacking);
    return unpacked === null ? { why: 'too-large' } : { text: textOf(new Uint8Array(unpacked)) };
  } catch {
    return { why: 'packed' };
  }
}

const textOf = (bytes: Uint8Array) => new TextDecoder(encodingOf(bytes)).decode(bytes);

/** Without a byte order mark, UTF-16 is recognised by the zero byte of its first letter. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}
