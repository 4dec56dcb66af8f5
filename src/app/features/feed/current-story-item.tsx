import { feedWords } from '../../../i18n/catalogs/feed.js';
import { useCatalogWords, useWords } from '../../ui/app-context.js';
import { useMainEvents, useStops } from '../../ui/use-story-items.js';
import { ItemText } from './story-row.js';
import { useReachedCount } from './use-reached-count.js';

/** The Story in one line: the last stop and the next one, or else the last main event. */
export function CurrentStoryItem() {
  const words = useCatalogWords(feedWords);
  const { tabs } = useWords();
  const [stops, events] = [useStops(), useMainEvents()];
  const [stopCount, eventCount] = [useReachedCount(stops), useReachedCount(events)];
  const item = stopCount > 0 ? stops[stopCount] : events[eventCount - 1];
  return (
    <>
      <b>{stopCount > 0 ? words.stopOf(stopCount, stops.length) : tabs.story}</b>{' '}
      {item !== undefined && (
        <span>
          {item.kind === 'stop' && words.upNext}
          <ItemText item={item} />
        </span>
      )}
    </>
  );
}
