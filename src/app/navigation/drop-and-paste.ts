import type { Raftarium } from '../store/store.js';
import {
  MAX_OPENED_BYTES,
  openPastedText,
  openUserFiles,
} from '../features/explore/open-files/open-files.js';

/** Opens files and folders that are dropped on the page, and text that is pasted outside a text field. */
export function listenForDropAndPaste(raftarium: Raftarium): void {
  window.addEventListener('dragover', (event) => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  });
  window.addEventListener('drop', (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    // Get the file system entries synchronously, because they are available only during the drop event.
    const entries = [...(event.dataTransfer?.items ?? [])]
      .filter(({ kind }) => kind === 'file')
      .map((item) => item.webkitGetAsEntry());
    void openDropped(raftarium, files, entries);
  });
  window.addEventListener('paste', ({ target, clipboardData }) => {
    if (clipboardData === null || isTextInput(target)) return;
    const files = [...clipboardData.files];
    const text = clipboardData.getData('text/plain');
    if (files.length > 0) void openUserFiles(raftarium, files);
    else if (text.trim() !== '') void openPastedText(raftarium, text);
  });
}

async function openDropped(
  raftarium: Raftarium,
  files: readonly File[],
  entries: readonly (FileSystemEntry | null)[],
): Promise<void> {
  const lists = await Promise.all(
    files.map(async (file, i) => {
      const entry = entries[i];
      if (entry?.isDirectory !== true) return [file];
      const { findRecordings, mayHoldRecordings } =
        await import('../../formats/find-recordings.js');
      const recordings = await findRecordings(
        await readFolder(entry as FileSystemDirectoryEntry, '', mayHoldRecordings).catch(() => []),
        (one, length) => one.slice(0, length).arrayBuffer(),
        MAX_OPENED_BYTES,
      );
      // A folder without recordings is reported like an empty file.
      return recordings.length > 0 ? recordings : [new File([], file.name)];
    }),
  );
  await openUserFiles(raftarium, lists.flat());
}

/** Lists the files of a folder and of the chosen subfolders. Each file's name is its path, which begins with `prefix`. */
async function readFolder(
  folder: FileSystemDirectoryEntry,
  prefix: string,
  isChosen: (name: string) => boolean,
): Promise<readonly File[]> {
  const reader = folder.createReader();
  const entries: FileSystemEntry[] = [];
  // Read until a batch is empty, because Chrome returns only 100 entries at a time.
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject);
    });
    if (batch.length === 0) break;
    entries.push(...batch);
  }
  const lists = entries.map(async (entry) => {
    const path = prefix + entry.name;
    if (entry.isFile) return [new File([await readFile(entry)], path)];
    return isChosen(entry.name)
      ? readFolder(entry as FileSystemDirectoryEntry, `${path}/`, isChosen)
      : [];
  });
  return (await Promise.all(lists)).flat();
}

const readFile = (entry: FileSystemEntry): Promise<File> =>
  new Promise((resolve, reject) => {
    (entry as FileSystemFileEntry).file(resolve, reject);
  });

const isTextInput = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && target.closest('input, textarea, select') !== null;
