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
import { Complaint } from './options.js';
import { words } from './words.js';

/**
 * A file of JSON records, one per line, each after its checksum. Every record is synced before the next is written, so a
 * crash can only tear the last one, on which nothing has relied yet.
 */
export class Records {
  readonly path: string;
  #appending: number | null = null;

  constructor(path: string) {
    this.path = path;
  }

  /** Returns all records, or none if there is no file. Removes a torn last line, and throws for any other damage. */
  recover(warn: (sentence: string) => void): readonly unknown[] {
    if (!existsSync(this.path)) return [];
    const bytes = readFileSync(this.path);
    const records: unknown[] = [];
    let start = 0;
    do {
      const end = bytes.indexOf('\n', start) + 1 || bytes.length;
      const line = bytes.toString('utf8', start, end);
      const json = line.slice(DIGITS + 1, -1);
      if (json !== '' && line === lineOf(json)) records.push(JSON.parse(json));
      // The first line is never torn, because `replace` has written it.
      else if (start === 0 || end < bytes.length) {
        throw new Complaint(words.disk.damaged(this.path, records.length + 1));
      } else {
        truncateSync(this.path, start);
        warn(words.disk.torn(this.path));
      }
      start = end;
    } while (start < bytes.length);
    // The previous process may have been killed between a write and its sync.
    sync(this.path, 'r+');
    syncFolder(dirname(this.path));
    return records;
  }

  append(record: object): void {
    this.#appending ??= openSync(this.path, 'a');
    writeFileSync(this.#appending, lineOf(JSON.stringify(record)));
    fdatasyncSync(this.#appending);
  }

  /** Replaces all records with one. A crash leaves either the old file or the new one (D§5.1.3). */
  replace(record: object): void {
    const draft = `${this.path}.new`;
    writeFileSync(draft, lineOf(JSON.stringify(record)));
    sync(draft, 'r+');
    this.close();
    renameSync(draft, this.path);
    syncFolder(dirname(this.path));
  }

  close(): void {
    if (this.#appending !== null) closeSync(this.#appending);
    this.#appending = null;
  }
}

const DIGITS = 8;

const lineOf = (json: string): string =>
  `${crc32(json).toString(16).padStart(DIGITS, '0')} ${json}\n`;

/** Makes a folder's entries durable. Windows cannot sync folders. */
export function syncFolder(path: string): void {
  if (process.platform !== 'win32') sync(path, 'r');
}

function sync(path: string, flags: 'r' | 'r+'): void {
  const file = openSync(path, flags);
  fsyncSync(file);
  closeSync(file);
}
