import type { InstallSnapshot } from '../../core/raft/messages.js';
import { snapshotDataSchema } from './field-schemas.js';
import { parseJsonBody, type ParsedJsonBody } from './schemas.js';
import { httpNodeTexts } from './user-facing-texts.js';

/** The chunk size, which fits into a request body even if each character takes six bytes in JSON. */
const CHUNK_CHARS = 128 * 1024;

const MAX_SNAPSHOT_CHARS = 512 * CHUNK_CHARS;

/** Figure 13: `data` is the part of the snapshot's JSON text that starts at the character `offset`. */
export interface SnapshotChunk extends InstallSnapshot {
  readonly data: string;
  readonly offset: number;
  readonly done: boolean;
}

/** Splits an InstallSnapshot request into chunks. A small snapshot is returned unchanged. */
export function splitSnapshotIntoChunks(request: InstallSnapshot): readonly InstallSnapshot[] {
  const text = JSON.stringify(request.data);
  if (text.length <= CHUNK_CHARS) return [request];
  return Array.from({ length: Math.ceil(text.length / CHUNK_CHARS) }, (_, i): SnapshotChunk => {
    const [offset, end] = [i * CHUNK_CHARS, (i + 1) * CHUNK_CHARS];
    return { ...request, offset, data: text.slice(offset, end), done: end >= text.length };
  });
}

/** Joins the chunks of one snapshot at a time (Figure 13, steps 2 to 4). */
export class SnapshotAssembler {
  #header = '';
  #text = '';

  /** Adds a chunk. The result holds the complete request after the last chunk, and null before that. */
  add({ offset, data, done, ...rest }: SnapshotChunk): ParsedJsonBody<InstallSnapshot | null> {
    const header = JSON.stringify(rest);
    if (offset === 0) [this.#header, this.#text] = [header, ''];
    const expected = header === this.#header ? this.#text.length : 0;
    if (offset !== expected)
      return { ok: false, error: httpNodeTexts.invalidField('offset', `${expected}`, false) };
    if (offset + data.length > MAX_SNAPSHOT_CHARS)
      return { ok: false, error: httpNodeTexts.hugeSnapshot(MAX_SNAPSHOT_CHARS) };
    this.#text += data;
    if (!done) return { ok: true, value: null };
    const parsed = parseJsonBody(snapshotDataSchema, this.#text);
    this.#text = '';
    return parsed.ok
      ? { ok: true, value: { ...rest, data: parsed.value } }
      : { ok: false, error: httpNodeTexts.badChunks };
  }
}
