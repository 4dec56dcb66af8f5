/** The recordings among a folder's files, by name. A process that recorded nothing may have left an empty file. */
export function selectRecordings<File extends { readonly name: string; readonly size: number }>(
  files: readonly File[],
): readonly File[] {
  return files
    .filter(({ name, size }) => size > 0 && /^[^.].*\.(?:ndjson|jsonl|log)(?:\.gz)?$/.test(name))
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}
