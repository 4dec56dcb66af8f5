import { newestFeedLines } from '../../../teaching/explain/feed-filter.js';
import { feedWords } from '../../../i18n/catalogs/feed.js';
import { useAppState, useCatalogWords } from '../../ui/app-context.js';
import { EventFeedLine, MAX_FEED_FACTS_SCANNED } from './event-feed.js';

/** Maximum number of lines for any page size. */
const MAX_LINES = 12;
const NO_FILTER = { node: null, topic: null };

/** The latest events, the newest first, as far as whole lines fit. Keyboard users find all of them in the panel. */
export function RecentEventsList() {
  const words = useCatalogWords(feedWords);
  const feed = useAppState((state) => state.moment.feed);
  const { lines } = newestFeedLines(feed, NO_FILTER, MAX_LINES, MAX_FEED_FACTS_SCANNED);
  return (
    <section className="lately" aria-label={words.title}>
      <h2>
        {words.title} <span className="note">{words.order}</span>
      </h2>
      {lines.length === 0 ? (
        <p className="empty">{words.empty}</p>
      ) : (
        <ol>
          {lines.map(({ position, ...line }) => (
            <EventFeedLine key={position} {...line} tabIndex={-1} />
          ))}
        </ol>
      )}
    </section>
  );
}
