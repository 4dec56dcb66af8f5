import type { NodeId } from '../../core/raft/node.js';
import type { EtcdMemberNameResolver } from './member-name-resolver.js';
import { lastIndexOfEtcdMessage, decodeEtcdMessage, type EtcdMessage } from './decode-messages.js';

/** A part of a stream that must be passed on as a whole. `message` is null if it only keeps the connection alive. */
export interface RaftHttpFrame {
  readonly bytes: Buffer;
  readonly message: EtcdMessage | null;
}

/** The two kinds of streams between members, by the last part of their path. */
export type RaftHttpStreamKind = 'message' | 'msgapp';

/** Limit in bytes for one frame, as in etcd. */
export const MAX_FRAME_BYTES = 512 * 1024 * 1024;

/** The frame types of a `msgapp` stream, identified by their first byte. */
const FRAME_KEEP_ALIVE = 0;
const FRAME_ENTRIES = 1;

interface Ends {
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * Splits a stream of etcd's `rafthttp` into frames. Most append messages omit the term and the previous index, so the
 * reader derives them from the preceding frame.
 */
export class RaftHttpFrameReader {
  readonly #kind: RaftHttpStreamKind;
  readonly #ends: Ends;
  readonly #names: EtcdMemberNameResolver;
  #rest: Buffer = Buffer.alloc(0);
  #term = 0;
  #index = 0;

  constructor(kind: RaftHttpStreamKind, ends: Ends, names: EtcdMemberNameResolver) {
    this.#kind = kind;
    this.#ends = ends;
    this.#names = names;
  }

  /** Buffers `data` and yields every frame that is now complete. */
  *push(data: Buffer): Generator<RaftHttpFrame> {
    this.#rest = this.#rest.length === 0 ? data : Buffer.concat([this.#rest, data]);
    for (;;) {
      const cursor = new Cursor(this.#rest);
      const message =
        this.#kind === 'message' ? this.#readMessage(cursor) : this.#readAppend(cursor);
      if (message === undefined) return;
      yield { bytes: this.#rest.subarray(0, cursor.at), message };
      this.#rest = this.#rest.subarray(cursor.at);
    }
  }

  /**
   * Reads a length-prefixed message. Returns undefined if the frame is incomplete, and null if it holds no Raft message
   * from the stream's sender.
   */
  #readMessage(cursor: Cursor): EtcdMessage | null | undefined {
    const bytes = cursor.block();
    if (bytes === undefined) return undefined;
    const message = decodeEtcdMessage(bytes, this.#names);
    return message?.from === this.#ends.from ? message : null;
  }

  #readAppend(cursor: Cursor): EtcdMessage | null | undefined {
    const type = cursor.byte();
    if (type === undefined) return undefined;
    if (type === FRAME_KEEP_ALIVE) return null;
    if (type === FRAME_ENTRIES) return this.#readEntries(cursor);
    const message = this.#readMessage(cursor);
    if (message) {
      this.#term = message.term;
      this.#index = lastIndexOfEtcdMessage(message);
    }
    return message;
  }

  #readEntries(cursor: Cursor): EtcdMessage | undefined {
    const count = cursor.number();
    if (count === undefined) return undefined;
    for (let i = 0; i < count; i++) if (cursor.block() === undefined) return undefined;
    const commit = cursor.number();
    if (commit === undefined) return undefined;
    const index = this.#index;
    this.#index += count;
    const term = this.#term;
    return {
      type: 'App',
      ...this.#ends,
      term,
      logTerm: term,
      index,
      entries: count,
      commit,
      reject: false,
      rejectHint: 0,
    };
  }
}

/** Reads values from a buffer in sequence. Each method returns undefined if the buffer ends too early. */
class Cursor {
  at = 0;
  readonly #data: Buffer;

  constructor(data: Buffer) {
    this.#data = data;
  }

  byte(): number | undefined {
    return this.#data[this.at++];
  }

  /** Reads an 8-byte big-endian integer. */
  number(): number | undefined {
    this.at += 8;
    return this.at > this.#data.length
      ? undefined
      : Number(this.#data.readBigUInt64BE(this.at - 8));
  }

  /** Reads a length-prefixed block of bytes. */
  block(): Buffer | undefined {
    const length = this.number();
    if (length === undefined) return undefined;
    if (length > MAX_FRAME_BYTES) throw new RangeError(`a frame of ${length} bytes`);
    this.at += length;
    return this.at > this.#data.length ? undefined : this.#data.subarray(this.at - length, this.at);
  }
}
