import type { InstallSnapshot } from '../../core/raft/messages.js';
import { state } from './fields.js';
import { read, type Read } from './schemas.js';
import { words } from './words.js';

/** A chunk fits into a request body even if each character takes six bytes in JSON. */
const PIECE = 128 * 1024;

const MOST = 512 * PIECE;

/** Figure 13: `data` is the part of the snapshot's JSON text that starts at the character `offset`. */
export interface Piece extends InstallSnapshot {
  readonly data: string;
  readonly offset: number;
  readonly done: boolean;
}

/** A small snapshot is sent unchanged. */
export function piecesOf(request: InstallSnapshot): readonly InstallSnapshot[] {
  const text = JSON.stringify(request.data);
  if (text.length <= PIECE) return [request];
  return Array.from({ length: Math.ceil(text.length / PIECE) }, (_, i): Piece => {
    const [offset, end] = [i * PIECE, (i + 1) * PIECE];
    return { ...request, offset, data: text.slice(offset, end), done: end >= text.length };
  });
}

/** Joins the chunks of one snapshot at a time (Figure 13, steps 2 to 4). */
export class Assembly {
  #about = '';
  #text = '';

  /** Returns the whole request after its last chunk, and null before. */
  add({ offset, data, done, ...rest }: Piece): Read<InstallSnapshot | null> {
    const about = JSON.stringify(rest);
    if (offset === 0) [this.#about, this.#text] = [about, ''];
    const expected = about === this.#about ? this.#text.length : 0;
    if (offset !== expected)
      return { ok: false, error: words.wrong('offset', `${expected}`, false) };
    if (offset + data.length > MOST) return { ok: false, error: words.hugeSnapshot(MOST) };
    this.#text += data;
    if (!done) return { ok: true, value: null };
    const joined = read(state, this.#text);
    this.#text = '';
    return joined.ok
      ? { ok: true, value: { ...rest, data: joined.value } }
      : { ok: false, error: words.badPieces };
  }
}
