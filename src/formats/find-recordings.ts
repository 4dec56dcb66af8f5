import { containsTrace } from '../external/traces/parse-trace.js';
import { decodeTextFile, isGzip } from './decode-text-file.js';

/** A file in a folder. */
interface FolderFile {
  readonly name: string;
  readonly size: number;
}

/** Reads the first bytes of a file. */
type ReadStart<File> = (file: File, length: number) => Promise<ArrayBuffer>;

/** False for the subfolders in which tools keep many files of their own. */
export const mayHoldRecordings = (folderName: string): boolean =>
  folderName !== '.git' && folderName !== 'node_modules';

/** This many bytes are enough to recognize most recordings, and binary files. */
const HEAD_BYTES = 256_000;

/**
 * Selects a folder's recordings by their content, sorted by name. A file that cannot be read or unpacked is selected
 * too, so that opening it reports the error. No file that is larger than `maxBytes` is read beyond its beginning.
 */
export async function findRecordings<File extends FolderFile>(
  files: readonly File[],
  readStart: ReadStart<File>,
  maxBytes: number,
): Promise<readonly File[]> {
  const recordings: File[] = [];
  for (const file of files) {
    if (await mayBeRecording(file, readStart, maxBytes).catch(() => true)) recordings.push(file);
  }
  return recordings.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}

async function mayBeRecording<File extends FolderFile>(
  file: File,
  readStart: ReadStart<File>,
  maxBytes: number,
): Promise<boolean> {
  const head = new Uint8Array(await readStart(file, HEAD_BYTES));
  if (!isGzip(head)) {
    const decoded = await decodeTextFile(head, HEAD_BYTES);
    if (!('text' in decoded) || containsTrace(decoded.text)) return true;
    if (file.size <= HEAD_BYTES || decoded.text.includes('\0')) return false;
  }
  if (file.size > maxBytes) return isGzip(head);
  // A program can print any amount of text before its first record.
  const whole = await decodeTextFile(new Uint8Array(await readStart(file, file.size)), maxBytes);
  return !('text' in whole) || containsTrace(whole.text);
}
