import { closeSync, fstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { crc32c } from './crc32c.js';
import { ProtobufError, ProtobufFields } from './protobuf.js';

/** A `raftpb.Entry`, whose data has not been interpreted. */
export interface RawEtcdEntry {
  readonly index: number;
  readonly term: number;
  readonly type: number;
  readonly data: Uint8Array;
}

const decodeEntry = (fields: ProtobufFields): RawEtcdEntry => ({
  type: fields.number(1),
  term: fields.number(2),
  index: fields.number(3),
  data: fields.bytes(4),
});

/** A record of the write-ahead log. An entry replaces the one with its index and all after it. */
export type WalRecord =
  | { readonly kind: 'identity'; readonly member: string; readonly cluster: string }
  | ({ readonly kind: 'entry' } & RawEtcdEntry)
  | {
      readonly kind: 'state';
      readonly term: number;
      readonly vote: string;
      readonly commit: number;
    }
  | { readonly kind: 'snapshot'; readonly index: number; readonly term: number };

/** Types of `walpb.Record`. */
const RECORD_DECODERS: Readonly<Record<number, (data: ProtobufFields) => WalRecord>> = {
  1: (data) => ({ kind: 'identity', member: data.id(1), cluster: data.id(2) }),
  2: (data) => ({ kind: 'entry', ...decodeEntry(data) }),
  3: (data) => ({ kind: 'state', term: data.number(1), vote: data.id(2), commit: data.number(3) }),
  5: (data) => ({ kind: 'snapshot', index: data.number(1), term: data.number(2) }),
};
const CHECKSUM_RECORD = 4;

const WAL_FILE_NAME = /^[\da-f]{16}-[\da-f]{16}\.wal$/;

/** The size of the length field at the start of each record. */
const HEADER_BYTES = 8;

/**
 * Reads a member's write-ahead log, even while the member writes it. Files are preallocated with zeros and a record may
 * be incomplete, so a record with a wrong checksum is read again later.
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
      // Look for the next file before reading this one to its end, because a file is complete only once the next
      // exists.
      const name = listWalFiles(this.#folder).find(
        (fileName) => fileName > (this.#file?.name ?? ''),
      );
      if (this.#file !== null) yield* this.#readRecords(this.#file.descriptor);
      if (name === undefined || this.isStuck) return;
      this.close();
      this.#file = { name, descriptor: openSync(join(walFolderOf(this.#folder), name), 'r') };
      this.#offset = 0;
    }
  }

  close(): void {
    if (this.#file !== null) closeSync(this.#file.descriptor);
    this.#file = null;
  }

  *#readRecords(file: number): Generator<WalRecord> {
    for (;;) {
      const length = readBytes(file, this.#offset, HEADER_BYTES).readBigUInt64LE();
      this.isStuck = length !== 0n;
      if (length === 0n) return;
      // If the highest bit is set, padding follows. Its length is in the low three bits of the top byte.
      const size = Number(BigInt.asUintN(56, length));
      const padding = length >> 63n === 1n ? Number((length >> 56n) & 7n) : 0;
      if (this.#offset + HEADER_BYTES + size > fstatSync(file).size) return;
      const records = this.#decodeAndVerify(readBytes(file, this.#offset + HEADER_BYTES, size));
      if (records === null) return;
      this.#offset += HEADER_BYTES + size + padding;
      yield* records;
    }
  }

  /**
   * Decodes a record and verifies its checksum. Returns an empty list for a checksum-only record, and null for invalid
   * bytes.
   */
  #decodeAndVerify(bytes: Uint8Array): readonly WalRecord[] | null {
    try {
      const fields = new ProtobufFields(bytes);
      const [type, storedChecksum, data] = [fields.number(1), fields.number(2), fields.bytes(3)];
      const record = RECORD_DECODERS[type]?.(new ProtobufFields(data));
      const isValid = record
        ? crc32c(this.#checksum, data) === storedChecksum
        : type === CHECKSUM_RECORD;
      if (!isValid) return null;
      this.#checksum = storedChecksum;
      return record ? [record] : [];
    } catch (error) {
      if (error instanceof ProtobufError) return null;
      throw error;
    }
  }
}

/** Reads part of a file, padded with zeros past the end of the file. */
function readBytes(file: number, from: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  readSync(file, bytes, 0, length, from);
  return bytes;
}

const walFolderOf = (folder: string) => join(folder, 'member', 'wal');

/** Returns the sorted names of the WAL files in a member's data directory, or none if it does not exist yet. */
export function listWalFiles(folder: string): readonly string[] {
  try {
    return readdirSync(walFolderOf(folder))
      .filter((name) => WAL_FILE_NAME.test(name))
      .toSorted();
  } catch {
    return [];
  }
}
