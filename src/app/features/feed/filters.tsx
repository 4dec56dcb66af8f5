import type { Wanted } from '../../../teaching/explain/topics.js';
import type { Topic } from '../../../core/history/fact-traits.js';
import { feedWords } from '../../../i18n/catalogs/feed.js';
import { useIds, useWordsOf } from '../../ui/app-context.js';

const TOPICS: readonly Topic[] = ['elections', 'log', 'clients', 'faults'];

interface Props {
  readonly wanted: Wanted;
  readonly onChange: (wanted: Wanted) => void;
}

/** Filters the feed by node and topic. */
export function Filters({ wanted, onChange }: Props) {
  const feed = useWordsOf(feedWords);
  const ids = useIds();
  return (
    <div className="feed-filters">
      <select
        aria-label={feed.node}
        value={wanted.node ?? ''}
        onChange={({ target }) => onChange({ ...wanted, node: target.value || null })}
      >
        <option value="">{feed.allNodes}</option>
        {ids.map((id) => (
          <option key={id}>{id}</option>
        ))}
      </select>
      <select
        aria-label={feed.topic}
        value={wanted.topic ?? ''}
        onChange={({ target }) =>
          onChange({ ...wanted, topic: TOPICS.find((topic) => topic === target.value) ?? null })
        }
      >
        <option value="">{feed.allTopics}</option>
        {TOPICS.map((topic) => (
          <option key={topic} value={topic}>
            {feed.topics[topic]}
          </option>
        ))}
      </select>
    </div>
  );
}
