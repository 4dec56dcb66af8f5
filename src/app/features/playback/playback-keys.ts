/** Something that plays: the page's run, or both runs of a comparison. */
export interface PlaybackTarget {
  readonly toggle: () => void;
  readonly step: (direction: 1 | -1) => void;
  readonly toStart: () => void;
  readonly toEnd: () => void;
}

/** The action of a playback key, or null for any other key. */
export function playbackActionForKey(
  player: PlaybackTarget,
  key: string,
  presenting: boolean,
): (() => void) | null {
  switch (key) {
    case ' ':
      return player.toggle;
    case 'ArrowRight':
    case 'PageDown':
      return () => player.step(1);
    case 'ArrowLeft':
    case 'PageUp':
      return () => player.step(-1);
    // Some clickers send these keys. Outside a lecture, they scroll.
    case 'ArrowDown':
    case 'ArrowUp':
      return presenting ? () => player.step(key === 'ArrowDown' ? 1 : -1) : null;
    case 'Home':
      return player.toStart;
    case 'End':
      return player.toEnd;
    default:
      return null;
  }
}
