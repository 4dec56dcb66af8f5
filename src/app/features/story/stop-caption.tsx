import { scenarioWords } from '../../../i18n/catalogs/scenarios.js';
import { withoutFullStop } from '../../../i18n/format-story-event.js';
import type { StoryPausePoint } from '../../../teaching/story/story-items.js';
import { useAppState, useCatalogWords } from '../../ui/app-context.js';
import { withNonBreakingPhrases } from '../../ui/non-breaking-phrases.js';

/** A stop's letter and, in a scenario of the library, its sentence. */
export function StopCaption({ stop }: { readonly stop: StoryPausePoint }) {
  const { captions } = useCatalogWords(scenarioWords);
  const scenario = useAppState((state) => state.subject?.name ?? null);
  const title = scenario === null ? undefined : captions[scenario]?.[stop.name]?.title;
  return withNonBreakingPhrases(`(${stop.name}) ${withoutFullStop(title ?? '')}`);
}
