/**
 * Selects a folder's recordings by file extension, sorted by name. Skips empty files, which a process that recorded
 * nothing may leave.
 */
export function selectRecordings<File extends { readonly name: string; readonly size: number }>(
  files: readonly File[],
): readonly File[] {
  return files
    .filter(({ name, size }) => size > 0 && /^[^.].*\.(?:ndjson|jsonl|log)(?:\.gz)?$/.test(name))
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}
