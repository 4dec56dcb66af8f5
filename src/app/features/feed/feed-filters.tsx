import type { FeedFilter } from '../../../teaching/explain/feed-filter.js';
import type { FactTopic } from '../../../core/history/fact-traits.js';
import { feedWords } from '../../../i18n/catalogs/feed.js';
import { useNodeIds, useCatalogWords } from '../../ui/app-context.js';

const TOPICS: readonly FactTopic[] = ['elections', 'log', 'clients', 'faults'];

interface Props {
  readonly filter: FeedFilter;
  readonly onChange: (filter: FeedFilter) => void;
}

/** Filters the feed by node and topic. */
export function EventFeedFilters({ filter, onChange }: Props) {
  const words = useCatalogWords(feedWords);
  const ids = useNodeIds();
  return (
    <div className="feed-filters">
      <select
        aria-label={words.node}
        value={filter.node ?? ''}
        onChange={({ target }) => onChange({ ...filter, node: target.value || null })}
      >
        <option value="">{words.allNodes}</option>
        {ids.map((id) => (
          <option key={id}>{id}</option>
        ))}
      </select>
      <select
        aria-label={words.topic}
        value={filter.topic ?? ''}
        onChange={({ target }) =>
          onChange({ ...filter, topic: TOPICS.find((topic) => topic === target.value) ?? null })
        }
      >
        <option value="">{words.allTopics}</option>
        {TOPICS.map((topic) => (
          <option key={topic} value={topic}>
            {words.topics[topic]}
          </option>
        ))}
      </select>
    </div>
  );
}
