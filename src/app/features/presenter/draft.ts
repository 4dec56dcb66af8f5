const KEY = 'raftarium.class';

/** The playlist that the lecturer last edited, as the names of its items. */
export function draft(): readonly string[] {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(KEY) ?? '[]');
    return Array.isArray(kept) ? kept.filter((name) => typeof name === 'string') : [];
  } catch {
    return [];
  }
}

export function keepDraft(names: readonly string[]): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(names));
  } catch {
    // If the browser forbids storage, the link still holds the playlist.
  }
}
