import { closeSync, fstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { crc32c } from './crc32c.js';
import { Damaged, Fields } from './protobuf.js';

/** A `raftpb.Entry`, whose data has not been interpreted. */
export interface RawEntry {
  readonly index: number;
  readonly term: number;
  readonly type: number;
  readonly data: Uint8Array;
}

const entryIn = (fields: Fields): RawEntry => ({
  type: fields.number(1),
  term: fields.number(2),
  index: fields.number(3),
  data: fields.bytes(4),
});

/** A record of the write-ahead log. An entry replaces the one with its index and all after it. */
export type WalRecord =
  | { readonly kind: 'identity'; readonly member: string; readonly cluster: string }
  | ({ readonly kind: 'entry' } & RawEntry)
  | {
      readonly kind: 'state';
      readonly term: number;
      readonly vote: string;
      readonly commit: number;
    }
  | { readonly kind: 'snapshot'; readonly index: number; readonly term: number };

/** Types of `walpb.Record`. */
const RECORDS: Readonly<Record<number, (data: Fields) => WalRecord>> = {
  1: (data) => ({ kind: 'identity', member: data.id(1), cluster: data.id(2) }),
  2: (data) => ({ kind: 'entry', ...entryIn(data) }),
  3: (data) => ({ kind: 'state', term: data.number(1), vote: data.id(2), commit: data.number(3) }),
  5: (data) => ({ kind: 'snapshot', index: data.number(1), term: data.number(2) }),
};
const CHECKSUM = 4;

const NAME = /^[\da-f]{16}-[\da-f]{16}\.wal$/;

/** Each record starts with its length. */
const HEAD = 8;

/**
 * Reads a member's write-ahead log, also while the member writes it. Files are filled with zeros first, and a record
 * may be incomplete, so each one is only used if its checksum is right; otherwise it is read again later.
 */
export class WalReader {
  /** True if the last reading ended at a record that is damaged or incomplete. */
  isStuck = false;
  readonly #folder: string;
  #file: { readonly name: string; readonly descriptor: number } | null = null;
  #offset = 0;
  #checksum = 0;

  /** `folder` is the member's data directory. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** All records since the last call. */
  *read(): Generator<WalRecord> {
    for (;;) {
      // A file is complete once the next one exists, so that must be known before its end is read.
      const name = filesIn(this.#folder).find((one) => one > (this.#file?.name ?? ''));
      if (this.#file !== null) yield* this.#rest(this.#file.descriptor);
      if (name === undefined || this.isStuck) return;
      this.close();
      this.#file = { name, descriptor: openSync(join(walIn(this.#folder), name), 'r') };
      this.#offset = 0;
    }
  }

  close(): void {
    if (this.#file !== null) closeSync(this.#file.descriptor);
    this.#file = null;
  }

  *#rest(file: number): Generator<WalRecord> {
    for (;;) {
      const length = bytesOf(file, this.#offset, HEAD).readBigUInt64LE();
      this.isStuck = length !== 0n;
      if (length === 0n) return;
      // The top byte has its first bit set if padding follows, whose length is in the last three.
      const size = Number(BigInt.asUintN(56, length));
      const padding = length >> 63n === 1n ? Number((length >> 56n) & 7n) : 0;
      if (this.#offset + HEAD + size > fstatSync(file).size) return;
      const records = this.#check(bytesOf(file, this.#offset + HEAD, size));
      if (records === null) return;
      this.#offset += HEAD + size + padding;
      yield* records;
    }
  }

  /** The record in these bytes, unless it only holds a checksum; null if they are wrong. */
  #check(bytes: Uint8Array): readonly WalRecord[] | null {
    try {
      const fields = new Fields(bytes);
      const [type, told, data] = [fields.number(1), fields.number(2), fields.bytes(3)];
      const record = RECORDS[type]?.(new Fields(data));
      const isRight = record ? crc32c(this.#checksum, data) === told : type === CHECKSUM;
      if (!isRight) return null;
      this.#checksum = told;
      return record ? [record] : [];
    } catch (error) {
      if (error instanceof Damaged) return null;
      throw error;
    }
  }
}

/** A part of a file, with zeros after its end. */
function bytesOf(file: number, from: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  readSync(file, bytes, 0, length, from);
  return bytes;
}

const walIn = (folder: string) => join(folder, 'member', 'wal');

/** The names of the files in a member's data directory, in their order; none if it does not exist yet. */
export function filesIn(folder: string): readonly string[] {
  try {
    return readdirSync(walIn(folder))
      .filter((name) => NAME.test(name))
      .toSorted();
  } catch {
    return [];
  }
}
