const STORAGE_KEY = 'raftarium.class';

/** The playlist that the lecturer last edited, as the names of its items. */
export function loadDraftPlaylist(): readonly string[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '[]');
    return Array.isArray(stored) ? stored.filter((name) => typeof name === 'string') : [];
  } catch {
    return [];
  }
}

export function saveDraftPlaylist(names: readonly string[]): void {
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify(names));
  } catch {
    // If the browser forbids storage, the link still holds the playlist.
  }
}
