import type { ValidationResult } from '../../core/history/validation.js';
import { decodeIfEncoded } from '../../formats/decode-if-encoded.js';
import { readStreamUpTo } from '../../formats/deflate-base64url.js';

/** A file from the user, or something that can be read like one. */
export interface InputFile {
  readonly name: string;
  /** Set if the file was fetched. */
  readonly url?: string;
  readonly size: number;
  readonly arrayBuffer: () => Promise<ArrayBuffer>;
}

/** Fetches a file without credentials or a referrer. The download stops as soon as it exceeds `maxBytes`. */
export async function fetchFile(
  url: string,
  maxBytes: number,
): Promise<ValidationResult<InputFile>> {
  const notFetched = { ok: false, problems: [{ kind: 'not-fetched', address: url }] } as const;
  try {
    const response = await fetch(url, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      // Revalidate the cache, so that an author's corrections take effect at once.
      cache: 'no-cache',
    });
    if (!response.ok || response.body === null) return notFetched;
    const bytes = await readStreamUpTo(maxBytes, response.body);
    if (bytes === null) return { ok: false, problems: [{ kind: 'too-large', most: maxBytes }] };
    const name = decodeIfEncoded(url.split(/[?#]/)[0]?.split('/').at(-1) ?? url);
    const arrayBuffer = () => Promise.resolve(bytes);
    return { ok: true, value: { name, url, size: bytes.byteLength, arrayBuffer } };
  } catch {
    return notFetched;
  }
}
