import { constants } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { env, stdin } from 'node:process';
import { problemWords } from '../../i18n/catalogs/problems.js';
import { decode } from '../../formats/text-encoding.js';

/** A file's text and its size in bytes, or a sentence that explains why it cannot be read. */
export type Opened = { readonly text: string; readonly size: number } | { readonly error: string };

export const STANDARD_INPUT = '-';

/** npm starts programs in the folder of package.json, but file names are relative to the user's folder. */
export const placeOf = (name: string): string => resolve(env['INIT_CWD'] ?? '', name);

/** Reads a file given by the user, or standard input. */
export async function open(name: string): Promise<Opened> {
  try {
    const bytes = name === STANDARD_INPUT ? await input() : readFileSync(placeOf(name));
    const decoded = await decode(new Uint8Array(bytes), constants.MAX_STRING_LENGTH);
    if ('text' in decoded) return { text: decoded.text, size: bytes.length };
    return { error: decoded.why === 'packed' ? problemWords.en.unreadable.packed : TOO_LARGE };
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    return { error: UNOPENED[code] ?? 'this file cannot be opened.' };
  }
}

async function input(): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of stdin) pieces.push(Buffer.from(piece as Buffer));
  return Buffer.concat(pieces);
}

const TOO_LARGE =
  'this file is too large: at most half a gigabyte can be read. Record a shorter run, or cut it where it went wrong.';

const UNOPENED: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file.',
  EISDIR: 'this is a folder. Name the files in it.',
  EACCES: 'this file may not be read.',
  ERR_STRING_TOO_LONG: TOO_LARGE,
  ERR_FS_FILE_TOO_LARGE: TOO_LARGE,
};
