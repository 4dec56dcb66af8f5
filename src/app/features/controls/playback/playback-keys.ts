/** Something that plays: the page's run, or both runs of a comparison. */
export interface PlaybackTarget {
  readonly toggle: () => void;
  readonly step: (direction: 1 | -1) => void;
  /** Handles a presentation clicker's keys. It defaults to `step`. */
  readonly stepByStop?: (direction: 1 | -1) => void;
  readonly toStart: () => void;
  readonly toEnd: () => void;
}

/** The action of a playback key, or null for any other key. */
export function playbackActionForKey(
  player: PlaybackTarget,
  key: string,
  presenting: boolean,
): (() => void) | null {
  const { stepByStop = player.step } = player;
  switch (key) {
    case ' ':
      return player.toggle;
    case 'ArrowRight':
      return () => player.step(1);
    case 'ArrowLeft':
      return () => player.step(-1);
    case 'PageDown':
      return () => stepByStop(1);
    case 'PageUp':
      return () => stepByStop(-1);
    // Some clickers send these keys. Outside a class, they scroll.
    case 'ArrowDown':
    case 'ArrowUp':
      return presenting ? () => stepByStop(key === 'ArrowDown' ? 1 : -1) : null;
    case 'Home':
      return player.toStart;
    case 'End':
      return player.toEnd;
    default:
      return null;
  }
}
