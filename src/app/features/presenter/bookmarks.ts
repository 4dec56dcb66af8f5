import type { ScenarioWords } from '../../../i18n/en/scenarios.js';
import { currentBookmark, activeBookmarks } from '../../store/view-actions.js';
import type { AppState } from '../../store/app-state.js';

/** The headline of the bookmark at which the run is paused, as on the projector; null if there is none. */
export function currentBookmarkCaption(
  state: AppState,
  { captions }: ScenarioWords,
): string | null {
  const [name, bookmark] = [state.subject?.name, currentBookmark(state)];
  const caption = name == null || bookmark === null ? undefined : captions[name]?.[bookmark];
  return caption === undefined ? null : `(${bookmark}) ${caption.title}`;
}

/** The letter of the first bookmark after a time in ms; null if there is none at which the run would pause. */
export function nextBookmarkAfter(
  { subject, branch, tool }: AppState,
  time: number,
): string | null {
  if (subject?.name == null || tool !== null) return null;
  const ahead = activeBookmarks(subject, branch).filter(([, at]) => at > time);
  return ahead.toSorted((a, b) => a[1] - b[1])[0]?.[0] ?? null;
}
