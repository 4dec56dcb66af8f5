import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import crc32c from 'crc-32/crc32c.js';

const varint = (value: number): readonly number[] =>
  value < 128 ? [value] : [128 + (value % 128), ...varint(Math.floor(value / 128))];

/** A protobuf message with these fields. */
export function message(fields: Readonly<Record<number, number | string | Buffer>>): Buffer {
  return Buffer.from(
    Object.entries(fields).flatMap(([field, value]) => {
      if (typeof value === 'number') return [...varint(8 * Number(field)), ...varint(value)];
      const bytes = Buffer.from(value);
      return [...varint(8 * Number(field) + 2), ...varint(bytes.length), ...bytes];
    }),
  );
}

export type EncodedWalRecord = readonly [type: number, data: Buffer];

export const identityRecord = (member: number, cluster = 1): EncodedWalRecord => [
  1,
  message({ 1: member, 2: cluster }),
];
export const putRecord = (index: number, term: number, value: string): EncodedWalRecord => [
  2,
  message({ 2: term, 3: index, 4: message({ 4: message({ 1: 'x', 2: value }) }) }),
];
/** An entry that adds or removes a member. Its name is S and its ID. */
export const confChangeRecord = (
  index: number,
  term: number,
  member: number,
  isIn: boolean,
): EncodedWalRecord => {
  const about = JSON.stringify({ name: `S${member}`, peerURLs: [`url ${member}`] });
  return [
    2,
    message({ 1: 1, 2: term, 3: index, 4: message({ 2: isIn ? 0 : 1, 3: member, 4: about }) }),
  ];
};
export const stateRecord = (term: number, commit: number, vote = 0): EncodedWalRecord => [
  3,
  message({ 1: term, ...(vote > 0 && { 2: vote }), 3: commit }),
];
export const snapshotRecord = (index: number, term: number): EncodedWalRecord => [
  5,
  message({ 1: index, 2: term }),
];

/** Writes a data directory as etcd does. Returns the name of its log file. */
export function writeWal(folder: string, records: readonly EncodedWalRecord[]): string {
  let checksum = 0;
  const parts = records.flatMap(([type, data]) => {
    checksum = crc32c.buf(data, checksum) >>> 0;
    const record = message({ 1: type, 2: checksum, 3: data });
    const padding = -record.length & 7;
    const head = Buffer.alloc(8);
    head.writeUInt32LE(record.length);
    head[7] = padding === 0 ? 0 : 128 + padding;
    return [head, record, Buffer.alloc(padding)];
  });
  const wal = join(folder, 'member', 'wal');
  mkdirSync(wal, { recursive: true });
  const file = join(wal, '0000000000000000-0000000000000000.wal');
  writeFileSync(file, Buffer.concat([...parts, Buffer.alloc(64)]));
  return file;
}
