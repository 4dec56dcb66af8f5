import { useAppState, useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';

/** Says that the run is paused, if a title asks what will happen. The user would otherwise wait for the answer. */
export function PausedTag({ title }: { readonly title: string }): Markup {
  const { paused } = useWords().playback;
  const isPaused = useAppState(({ playing }) => !playing);
  return isPaused && /[?？]$/.test(title) ? <span className="paused-tag">{paused}</span> : null;
}
