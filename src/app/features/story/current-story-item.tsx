import { storyWords } from '../../../i18n/catalogs/story.js';
import type { StoryStop } from '../../../teaching/story/story-items.js';
import { useCatalogWords, useWords } from '../../ui/app-context.js';
import { useMainEvents, useScenarioStops } from '../../ui/use-story-items.js';
import { StoryItemText } from './story-row.js';
import { useReachedItemCount } from './use-reached-item-count.js';

/** The Story in one line: the last stop and the next one, or else the last main event. */
export function CurrentStoryItem() {
  const words = useCatalogWords(storyWords);
  const { tabs, playback } = useWords();
  const [stops, events] = [useScenarioStops(), useMainEvents()];
  const [stopCount, eventCount] = [useReachedItemCount(stops), useReachedItemCount(events)];
  const last = stops[stopCount - 1];
  const item = last === undefined ? events[eventCount - 1] : stops[stopCount];
  const count = stops.filter(({ place }) => place === 'between').length;
  const nameOf = ({ place, number }: StoryStop) =>
    place === 'between' ? words.stopOf(number, count) : playback.marks[place];
  return (
    <>
      <b>{last === undefined ? tabs.story : nameOf(last)}</b>{' '}
      {item !== undefined && (
        <span>
          {item.kind === 'stop' && words.upNext}
          <StoryItemText item={item} />
        </span>
      )}
    </>
  );
}
