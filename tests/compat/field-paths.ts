/** Objects whose keys are data, such as node names, and not field names. */
const MAPS = new Set([
  'addresses',
  'edits',
  'heardAt',
  'heardRound',
  'machine',
  'matchIndex',
  'nextIndex',
  'peers',
  'sessions',
]);

/**
 * Lists the fields that occur in JSON values, with one sorted line for each path: `state.log: entries from length`.
 * Objects with a `kind` get a line for each kind: `facts[]<elected>: …`. The contents of the fields in `skip` are left out.
 */
export function listFieldPaths(values: readonly unknown[], skip: readonly string[] = []): string {
  const fieldsByPath = new Map<string, Set<string>>();
  const visit = (value: unknown, path: string, field: string): void => {
    if (typeof value !== 'object' || value === null || skip.includes(field)) return;
    if (Array.isArray(value)) {
      for (const item of value) visit(item, `${path}[]`, '');
    } else if (MAPS.has(field)) {
      for (const item of Object.values(value)) visit(item, `${path}.*`, '');
    } else {
      const ownPath = 'kind' in value ? `${path}<${String(value.kind)}>` : path;
      const fields = fieldsByPath.get(ownPath) ?? new Set();
      fieldsByPath.set(ownPath, fields);
      // Facts are the same in every kind of event.
      for (const [key, item] of Object.entries(value)) {
        fields.add(key);
        visit(item, `${key === 'facts' ? path : ownPath}.${key}`, key);
      }
    }
  };
  for (const value of values) visit(value, '$', '');
  return Array.from(
    fieldsByPath,
    ([path, fields]) => `${path}: ${[...fields].toSorted().join(' ')}\n`,
  )
    .toSorted()
    .join('');
}
