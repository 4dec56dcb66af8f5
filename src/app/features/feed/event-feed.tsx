import { memo, useState } from 'react';
import { newestFeedLines, type FeedFilter } from '../../../teaching/explain/feed-filter.js';
import type { TimedFact } from '../../../core/history/moment.js';
import { formatFact } from '../../../i18n/headlines.js';
import { PAPER_SECTION_BY_RULE } from '../../../core/raft/facts.js';
import { feedWords } from '../../../i18n/catalogs/feed.js';
import { useApp, useWords, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { EventFeedFilters } from './feed-filters.js';
import { formatMs } from '../../ui/formatting.js';
import { loadCauses } from '../causes/lazy.js';

const LINES_PER_PAGE = 60;
/** Per page of lines. A long run has too many facts to scan while it plays. */
export const MAX_FEED_FACTS_SCANNED = 5000;

/** Higher counts are shown as "> 99", because the scan may end before it has found all repetitions. */
const MAX_REPEAT_COUNT = 99;

/** Kept while the page is open, even if the feed is hidden. */
let lastFilter: FeedFilter = { node: null, topic: null };

/** All events, the newest first, each as a sentence with its time and rule. Clicking one jumps to it. */
export function EventFeed() {
  const words = useCatalogWords(feedWords);
  const feed = useAppState((state) => state.moment.feed);
  const nodeCount = useAppState((state) => state.moment.world.servers.length);
  const [pickedFilter, setPickedFilter] = useState(lastFilter);
  const [pages, setPages] = useState(1);
  // The filter may name a node that does not exist in a new, smaller run.
  const isNodeGone = pickedFilter.node !== null && Number(pickedFilter.node.slice(1)) > nodeCount;
  const filter = isNodeGone ? { ...pickedFilter, node: null } : pickedFilter;
  const { lines, rest } = newestFeedLines(
    feed,
    filter,
    pages * LINES_PER_PAGE,
    pages * MAX_FEED_FACTS_SCANNED,
  );

  function changeFilter(next: FeedFilter): void {
    lastFilter = next;
    setPickedFilter(next);
    setPages(1);
  }

  return (
    <section className="feed" aria-label={words.title}>
      <h2>
        {words.title} <span className="note">{words.order}</span>
      </h2>
      <EventFeedFilters filter={filter} onChange={changeFilter} />
      {feed.length === 0 ? (
        <p className="empty">{words.empty}</p>
      ) : (
        <div
          className="feed-lines"
          role="log"
          tabIndex={0}
          // Screen readers hear each event once, with the headline.
          aria-live="off"
          aria-label={words.title}
        >
          {lines.length === 0 && <p className="empty">{words.none(feed.length - rest)}</p>}
          <ol>
            {lines.map(({ position, ...line }) => (
              <EventFeedLine key={position} {...line} />
            ))}
          </ol>
          {rest > 0 && (
            <button type="button" className="older" onClick={() => setPages(pages + 1)}>
              {words.older}
            </button>
          )}
        </div>
      )}
    </section>
  );
}

/** A sentence with its time and rule. Clicking it jumps to the event and shows its causes. */
export const EventFeedLine = memo(function EventFeedLine({
  timedFact,
  times,
  tabIndex,
}: {
  readonly timedFact: TimedFact;
  readonly times: number;
  readonly tabIndex?: number;
}) {
  const { at, event, fact } = timedFact;
  const { facts, cited } = useWords();
  const words = useCatalogWords(feedWords);
  const { raftarium } = useApp();
  const seekAndExplain = () => {
    raftarium.seekEvent(event);
    void loadCauses().then(({ explainEvent }) => explainEvent(raftarium, event, fact.kind));
  };
  return (
    <li>
      <button
        type="button"
        className={`feed-line ${fact.kind === 'panicked' ? 'panicked' : ''}`}
        title={words.goThere}
        tabIndex={tabIndex}
        onClick={seekAndExplain}
      >
        <time>{formatMs(at)}</time>
        <span>
          {formatFact(facts, fact).title}{' '}
          {'rule' in fact && (
            <span className="cite">
              {cited(words.rules[fact.rule], PAPER_SECTION_BY_RULE[fact.rule])}
            </span>
          )}
          {times > 1 && (
            <span className="note">
              {' '}
              {times > MAX_REPEAT_COUNT ? `> ${MAX_REPEAT_COUNT}` : times}×
            </span>
          )}
        </span>
      </button>
    </li>
  );
});
