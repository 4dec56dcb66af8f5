/** Paths of objects whose keys are data, such as node ids or a client's keys, and not field names. */
const DICTIONARY =
  /\.(nextIndex|matchIndex|sent|heardAt|heardRound|rememberedMatch|machine|sessions|edits|links|clocks|mistakes)$/;

/** Collects the field names of values, to pin a published shape without pinning its data. */
export class FieldNames {
  readonly #byPath = new Map<string, Set<string>>();

  /** Adds the fields of a value and of everything nested in it. Functions count as fields. */
  add(path: string, value: unknown): this {
    if (typeof value !== 'object' || value === null) return this;
    if (Symbol.iterator in value) {
      for (const item of value as Iterable<unknown>) this.add(`${path}[]`, item);
    }
    if (Array.isArray(value)) return this;
    for (const [key, field] of Object.entries(value)) {
      if (field === undefined) continue;
      const name = DICTIONARY.test(path) || /^S\d$/.test(key) ? '*' : key;
      this.#byPath.set(path, (this.#byPath.get(path) ?? new Set<string>()).add(name));
      this.add(`${path}.${name}`, field);
    }
    return this;
  }

  /** One sorted line for each object: its path, then its fields. */
  toString(): string {
    return [...this.#byPath]
      .map(([path, names]) => `${path}: ${[...names].toSorted().join(' ')}\n`)
      .toSorted()
      .join('');
  }
}
