import { newestOf } from '../../../teaching/explain/topics.js';
import { feedWords } from '../../../i18n/catalogs/feed.js';
import { useSlice, useWordsOf } from '../../ui/app-context.js';
import { Line, LOOK } from './feed.js';

/** Maximum number of lines for any page size. */
const LINES = 12;
const ALL = { node: null, topic: null };

/** The latest events, the newest first, as far as whole lines fit. Keyboard users find all of them in the panel. */
export function Lately() {
  const words = useWordsOf(feedWords);
  const feed = useSlice((state) => state.moment.feed);
  const { lines } = newestOf(feed, ALL, LINES, LOOK);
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
            <Line key={position} {...line} tabIndex={-1} />
          ))}
        </ol>
      )}
    </section>
  );
}
