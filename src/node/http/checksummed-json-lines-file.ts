import {
  closeSync,
  existsSync,
  fdatasyncSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import { UsageError } from './cli-options.js';
import { httpNodeTexts } from './user-facing-texts.js';

/**
 * A file of JSON records, one per line, each after its checksum. Every record is synced before the next is written, so a
 * crash can only tear the last one, on which nothing has relied yet.
 */
export class ChecksummedJsonLinesFile {
  readonly path: string;
  #appendFd: number | null = null;

  constructor(path: string) {
    this.path = path;
  }

  /** Returns all records, or none if there is no file. Removes a torn last line, and throws for any other damage. */
  recover(warn: (message: string) => void): readonly unknown[] {
    if (!existsSync(this.path)) return [];
    const bytes = readFileSync(this.path);
    const records: unknown[] = [];
    let start = 0;
    do {
      const end = bytes.indexOf('\n', start) + 1 || bytes.length;
      const line = bytes.toString('utf8', start, end);
      const json = line.slice(CHECKSUM_DIGITS + 1, -1);
      if (json !== '' && line === formatRecordLine(json)) records.push(JSON.parse(json));
      // The first line is never torn, because `replace` has written it.
      else if (start === 0 || end < bytes.length) {
        throw new UsageError(httpNodeTexts.disk.damaged(this.path, records.length + 1));
      } else {
        truncateSync(this.path, start);
        warn(httpNodeTexts.disk.torn(this.path));
      }
      start = end;
    } while (start < bytes.length);
    // The previous process may have been killed between a write and its sync.
    fsyncPath(this.path, 'r+');
    fsyncFolder(dirname(this.path));
    return records;
  }

  append(record: object): void {
    this.#appendFd ??= openSync(this.path, 'a');
    writeFileSync(this.#appendFd, formatRecordLine(JSON.stringify(record)));
    fdatasyncSync(this.#appendFd);
  }

  /** Replaces all records with one. A crash leaves either the old file or the new one (D§5.1.3). */
  replace(record: object): void {
    const tempPath = `${this.path}.new`;
    writeFileSync(tempPath, formatRecordLine(JSON.stringify(record)));
    fsyncPath(tempPath, 'r+');
    this.close();
    renameSync(tempPath, this.path);
    fsyncFolder(dirname(this.path));
  }

  close(): void {
    if (this.#appendFd !== null) closeSync(this.#appendFd);
    this.#appendFd = null;
  }
}

const CHECKSUM_DIGITS = 8;

const formatRecordLine = (json: string): string =>
  `${crc32(json).toString(16).padStart(CHECKSUM_DIGITS, '0')} ${json}\n`;

/** Makes a folder's entries durable. Windows cannot sync folders. */
export function fsyncFolder(path: string): void {
  if (process.platform !== 'win32') fsyncPath(path, 'r');
}

function fsyncPath(path: string, flags: 'r' | 'r+'): void {
  const fd = openSync(path, flags);
  fsyncSync(fd);
  closeSync(fd);
}
