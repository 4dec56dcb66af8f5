import {
  closeSync,
  constants,
  existsSync,
  fdatasyncSync,
  fstatSync,
  openSync,
  readFileSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import { UsageError } from '../terminal/usage-error.js';
import { fsyncFolder, fsyncPath, replaceFileDurably, writeAndSyncFile } from './durable-files.js';
import { httpNodeTexts } from './user-facing-texts.js';

/**
 * A file with one JSON record per line, each prefixed with its checksum. Every record is synced before the next is
 * written, so a crash can leave only the last record incomplete. Dropping that record is safe, because the node has not
 * acted on it yet.
 */
export class ChecksummedJsonLinesFile {
  readonly path: string;
  #appendFd: number | null = null;

  constructor(path: string) {
    this.path = path;
  }

  /**
   * Reads all records and any partially written last line (`torn`), without modifying the file. Returns no records if
   * there is no file, and throws for any other damage.
   */
  read(): { readonly records: readonly unknown[]; readonly torn: Buffer } {
    const records: unknown[] = [];
    if (!existsSync(this.path)) return { records, torn: Buffer.alloc(0) };
    const bytes = readFileSync(this.path);
    let start = 0;
    do {
      const end = bytes.indexOf('\n', start) + 1 || bytes.length;
      const line = bytes.toString('utf8', start, end);
      const json = line.slice(CHECKSUM_DIGITS + 1, -1);
      if (json === '' || line !== formatRecordLine(json)) {
        // The first line is never torn, because `replace` writes it atomically.
        if (start > 0 && end === bytes.length && isTorn(line)) break;
        throw new UsageError(httpNodeTexts.disk.damaged(this.path, records.length + 1));
      }
      records.push(JSON.parse(json));
      start = end;
    } while (start < bytes.length);
    return { records, torn: bytes.subarray(start) };
  }

  /** Prepares the file for `append`. Moves the torn end that `read` has found to a file of its own. */
  recover(torn: Buffer, warn: (message: string) => void): void {
    if (torn.length > 0) {
      let number = 1;
      while (existsSync(`${this.path}.removed-${number}`)) number++;
      const copy = `${this.path}.removed-${number}`;
      writeAndSyncFile(copy, torn);
      fsyncFolder(dirname(this.path));
      truncateSync(this.path, statSync(this.path).size - torn.length);
      warn(httpNodeTexts.disk.torn(this.path, torn.length, copy));
    }
    // Sync the file now, because the previous process may have been killed between a write and its sync.
    fsyncPath(this.path, 'r+');
    fsyncFolder(dirname(this.path));
    this.#open();
  }

  append(record: object): void {
    const fd = this.#open();
    writeFileSync(fd, formatRecordLine(JSON.stringify(record)));
    fdatasyncSync(fd);
    this.#checkStillAtPath();
  }

  /** Replaces all records with one. A crash leaves either the old file or the new one (D§5.1.3). */
  replace(record: object): void {
    this.#checkStillAtPath();
    this.close();
    replaceFileDurably(this.path, formatRecordLine(JSON.stringify(record)));
    this.#open();
  }

  close(): void {
    if (this.#appendFd !== null) closeSync(this.#appendFd);
    this.#appendFd = null;
  }

  #open(): number {
    this.#appendFd ??= openSync(this.path, constants.O_WRONLY | constants.O_APPEND);
    return this.#appendFd;
  }

  /**
   * Throws if the open file was deleted or replaced. Writes to it would still succeed, but a restart would not find
   * them.
   */
  #checkStillAtPath(): void {
    if (this.#appendFd === null) return;
    const atPath = statSync(this.path, { throwIfNoEntry: false });
    if (atPath?.ino !== fstatSync(this.#appendFd).ino)
      throw new Error(httpNodeTexts.disk.fileGone(this.path));
  }
}

const CHECKSUM_DIGITS = 8;

const formatRecordLine = (json: string): string =>
  `${crc32(json).toString(16).padStart(CHECKSUM_DIGITS, '0')} ${json}\n`;

/**
 * Returns true if an interrupted write can explain a last line that fails its checksum. Such a write stops before the
 * line break, or leaves zeros where the disk was not written. A blank line counts too, because it holds no record.
 */
function isTorn(line: string): boolean {
  const isComplete = line.endsWith('\n') && !line.includes('\0') && line.trim() !== '';
  return !isComplete && !continuesAfterRecord(line.endsWith('\0') ? line.slice(0, -1) : line);
}

/** Returns true if a text starts with a complete record, and has further data where its line break should be. */
function continuesAfterRecord(line: string): boolean {
  const expected = Number.parseInt(line.slice(0, CHECKSUM_DIGITS), 16);
  let checksum = 0;
  // Test the checksum at each closing brace, because a record can end only there.
  for (const part of line.slice(CHECKSUM_DIGITS + 1, -1).split(/(?<=\})/)) {
    checksum = crc32(part, checksum);
    if (part.endsWith('}') && checksum === expected) return true;
  }
  return false;
}
