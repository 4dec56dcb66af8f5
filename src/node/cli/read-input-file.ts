import { createReadStream, fstatSync, statSync } from 'node:fs';
import { stdin } from 'node:process';
import { ReadableStream } from 'node:stream/web';
import { fileProblemWords } from '../../i18n/catalogs/file-problems.js';
import { decodeTextFile } from '../../formats/decode-text-file.js';
import { readStreamUpTo } from '../../formats/deflate-base64url.js';

/** A file's text and its size in bytes, or a sentence that explains why it cannot be read. */
export type InputFileResult =
  | { readonly text: string; readonly size: number }
  | { readonly error: string };

export const STDIN_FILE_NAME = '-';

/** The most bytes that a command reads from a file, also after unpacking it, and the sentence that refuses more. */
export interface InputLimit {
  readonly maxBytes: number;
  readonly refusal: string;
}

/** Reads a file given by the user, or standard input. */
export async function readInputFile(
  name: string,
  { maxBytes, refusal }: InputLimit,
): Promise<InputFileResult> {
  try {
    const bytes = await readBytesUpTo(maxBytes, name);
    if (bytes === null) return { error: refusal };
    const decoded = await decodeTextFile(new Uint8Array(bytes), maxBytes);
    if ('text' in decoded) return { text: decoded.text, size: bytes.byteLength };
    return { error: decoded.why === 'packed' ? fileProblemWords.en.unreadable.packed : refusal };
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    return { error: OPEN_ERRORS[code] ?? 'this file cannot be opened.' };
  }
}

/** Returns null for more than `maxBytes`. A pipe has no size, so it is read until it passes the limit. */
async function readBytesUpTo(maxBytes: number, name: string): Promise<ArrayBuffer | null> {
  const isStdin = name === STDIN_FILE_NAME;
  if ((isStdin ? fstatSync(0) : statSync(name)).size > maxBytes) return null;
  return readStreamUpTo(maxBytes, ReadableStream.from(isStdin ? stdin : createReadStream(name)));
}

const OPEN_ERRORS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file.',
  EISDIR: 'this is a folder. Name the files in it.',
  EACCES: 'this file may not be read.',
};
