export class MemoryStorage extends Map<string, string> {
  /** The number of characters that fit. */
  quota = Infinity;

  get length(): number {
    return this.size;
  }

  key(index: number): string | null {
    return [...this.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    const others = [...this].filter(([other]) => other !== key).flat();
    if ([...others, key, value].reduce((sum, text) => sum + text.length, 0) > this.quota)
      throw new DOMException('The storage is full.', 'QuotaExceededError');
    this.set(key, value);
  }

  removeItem(key: string): void {
    this.delete(key);
  }

  parse(key: string): unknown {
    return JSON.parse(this.getItem(key) ?? 'null');
  }
}
