export class MemoryStorage extends Map<string, string> {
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
    this.set(key, value);
  }

  removeItem(key: string): void {
    this.delete(key);
  }

  parse(key: string): unknown {
    return JSON.parse(this.getItem(key) ?? 'null');
  }
}
