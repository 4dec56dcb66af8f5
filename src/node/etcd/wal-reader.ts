import { closeSync, existsSync, fstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import crc32c from 'crc-32/crc32c.js';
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

  /** `folder` is the member's data directory, or its `--wal-dir`. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** All records since the last call. */
  *read(): Generator<WalRecord> {
    for (;;) {
      // Look for the next file before reading this one to its end, because a file is complete only once the next
      // exists.
      const name = this.#findNextFile();
      if (this.#file !== null) yield* this.#readRecords(this.#file.descriptor);
      if (name === undefined || this.isStuck) return;
      this.close();
      this.#file = { name, descriptor: openSync(join(findWalFolder(this.#folder), name), 'r') };
      this.#offset = 0;
    }
  }

  close(): void {
    if (this.#file !== null) closeSync(this.#file.descriptor);
    this.#file = null;
  }

  /**
   * Returns true if the last reading ended at damage. It returns false at the end of the log, and at a last record that
   * was not finished, which is normal after a crash or while the member runs. Do not call `read` afterwards.
   */
  endsAtDamage(): boolean {
    if (this.#file === null) return false;
    const { descriptor } = this.#file;
    const length = Math.max(0, fstatSync(descriptor).size - this.#offset);
    const rest = readBytes(descriptor, this.#offset, length);
    const isDamaged =
      (this.isStuck && this.#findNextFile() !== undefined) || !isUnfinished(rest, this.#offset);
    // A running member may have written more since the last reading, in which case there is a record to read now.
    return isDamaged && this.read().next().done === true;
  }

  #findNextFile(): string | undefined {
    return listWalFiles(this.#folder).find((name) => name > (this.#file?.name ?? ''));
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
      // Each file begins with the last checksum of the file before it, which reveals missing records.
      const isValid = record
        ? crc32c.buf(data, this.#checksum) >>> 0 === storedChecksum
        : type === CHECKSUM_RECORD && [0, storedChecksum].includes(this.#checksum);
      if (!isValid) return null;
      this.#checksum = storedChecksum;
      return record ? [record] : [];
    } catch (error) {
      if (error instanceof ProtobufError) return null;
      throw error;
    }
  }
}

/** The most bytes that a record's type, checksum and data length take. */
const MAX_PREFIX_BYTES = 14;

/** No record is longer than the size at which etcd starts a new file. */
const MAX_RECORD_BYTES = 64_000_000;

/** The smallest unit that a disk writes. After a power loss, any sector of the last write may still be empty. */
const SECTOR_BYTES = 512;

/**
 * Returns true if the rest of a file, which starts at `offset`, has only zeros, or one partly written record followed
 * by zeros. Such a record lacks its end or a sector.
 */
function isUnfinished(rest: Buffer, offset: number): boolean {
  const writtenBytes = lengthWithoutZeros(rest) - HEADER_BYTES;
  if (writtenBytes <= 0) return true;
  const size = Number(BigInt.asUintN(56, rest.readBigUInt64LE()));
  if (writtenBytes > size || size > MAX_RECORD_BYTES) return false;
  const written = rest.subarray(HEADER_BYTES, HEADER_BYTES + writtenBytes);
  const intactBytes = lengthBeforeEmptySector(written, offset + HEADER_BYTES);
  if (intactBytes === size) return false;
  if (intactBytes <= MAX_PREFIX_BYTES) return true;
  // A damaged size can reach beyond all later records too. The length of the record's data then disagrees with it.
  try {
    const record = new ProtobufFields(Buffer.concat([written], size));
    return size - record.bytes(3).length <= MAX_PREFIX_BYTES;
  } catch (error) {
    if (error instanceof ProtobufError) return false;
    throw error;
  }
}

/** Returns the number of bytes before the first sector that has only zeros. `offset` is their position in the file. */
function lengthBeforeEmptySector(bytes: Buffer, offset: number): number {
  for (let next = -(offset % SECTOR_BYTES); next < bytes.length; next += SECTOR_BYTES) {
    const start = Math.max(0, next);
    if (bytes.subarray(start, next + SECTOR_BYTES).every((byte) => byte === 0)) return start;
  }
  return bytes.length;
}

/** Returns the number of bytes before the zeros at the end. It skips whole blocks, because there can be 64 MB. */
function lengthWithoutZeros(bytes: Buffer): number {
  const zeros = Buffer.alloc(4096);
  let end = bytes.length;
  while (end >= zeros.length && zeros.equals(bytes.subarray(end - zeros.length, end)))
    end -= zeros.length;
  return bytes.subarray(0, end).findLastIndex((byte) => byte !== 0) + 1;
}

/** Reads part of a file, padded with zeros past the end of the file. */
function readBytes(file: number, from: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  readSync(file, bytes, 0, length, from);
  return bytes;
}

export const walFolderOf = (folder: string) => join(folder, 'member', 'wal');

/** Returns the log's folder inside a data directory. Without one, `folder` itself may be a member's `--wal-dir`. */
const findWalFolder = (folder: string): string =>
  existsSync(walFolderOf(folder)) ? walFolderOf(folder) : folder;

/** Returns the sorted names of the WAL files in a data directory or `--wal-dir`, or none if it does not exist yet. */
export function listWalFiles(folder: string): readonly string[] {
  try {
    return readdirSync(findWalFolder(folder))
      .filter((name) => WAL_FILE_NAME.test(name))
      .toSorted();
  } catch {
    return [];
  }
}
