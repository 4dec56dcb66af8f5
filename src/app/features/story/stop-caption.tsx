import { scenarioWords } from '../../../i18n/catalogs/scenarios.js';
import { withoutFullStop } from '../../../i18n/format-story-event.js';
import type { StoryPausePoint } from '../../../teaching/story/story-items.js';
import { useAppState, useCatalogWords } from '../../ui/app-context.js';

/** A stop's letter and, in a scenario of the library, its sentence. */
export function StopCaption({ stop }: { readonly stop: StoryPausePoint }): string {
  const { captions } = useCatalogWords(scenarioWords);
  const scenario = useAppState((state) => state.subject?.name ?? null);
  const title = scenario === null ? undefined : captions[scenario]?.[stop.name]?.title;
  return `(${stop.name}) ${withoutFullStop(title ?? '')}`;
}
