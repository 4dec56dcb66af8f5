import { storyWords } from '../../../i18n/catalogs/story.js';
import { useCatalogWords, useWords } from '../../ui/app-context.js';
import { useMainEvents, useScenarioStops } from '../../ui/use-story-items.js';
import { StoryItemText } from './story-row.js';
import { useReachedItemCount } from './use-reached-item-count.js';

/** The Story in one line: the last stop and the next one, or else the last main event. */
export function CurrentStoryItem() {
  const words = useCatalogWords(storyWords);
  const { tabs } = useWords();
  const [stops, events] = [useScenarioStops(), useMainEvents()];
  const [stopCount, eventCount] = [useReachedItemCount(stops), useReachedItemCount(events)];
  const item = stopCount > 0 ? stops[stopCount] : events[eventCount - 1];
  return (
    <>
      <b>{stopCount > 0 ? words.stopOf(stopCount, stops.length) : tabs.story}</b>{' '}
      {item !== undefined && (
        <span>
          {item.kind === 'stop' && words.upNext}
          <StoryItemText item={item} />
        </span>
      )}
    </>
  );
}
