import { decodeIfEncoded } from '../../formats/decode-if-encoded.js';

/** A file from the user, or something that can be read like one. */
export interface InputFile {
  readonly name: string;
  /** Set if the file was fetched. */
  readonly url?: string;
  readonly size: number;
  readonly arrayBuffer: () => Promise<ArrayBuffer>;
}

/** Fetches a file without credentials or a referrer. Returns null if the request fails. */
export async function fetchFile(url: string): Promise<InputFile | null> {
  try {
    const response = await fetch(url, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      // Revalidate the cache, so that an author's corrections take effect at once.
      cache: 'no-cache',
    });
    if (!response.ok) return null;
    const blob = await response.blob();
    const name = decodeIfEncoded(url.split(/[?#]/)[0]?.split('/').at(-1) ?? url);
    return { name, url, size: blob.size, arrayBuffer: () => blob.arrayBuffer() };
  } catch {
    return null;
  }
}
