import { memo, useState } from 'react';
import { newestOf, type Wanted } from '../../../teaching/explain/topics.js';
import type { Told } from '../../../core/history/moment.js';
import { tell } from '../../../i18n/facts.js';
import { RULES } from '../../../core/raft/facts.js';
import { feedWords } from '../../../i18n/catalogs/feed.js';
import { useApp, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { Filters } from './filters.js';
import { formatMs } from '../../ui/terms.js';
import { loadCauses } from '../causes/lazy.js';

const LINES = 60;
/** Per page of lines. A long run has too many facts to scan while it plays. */
export const LOOK = 5000;

/** Higher counts are shown as "> 99", because the scan may end before it has found all repetitions. */
const MOST = 99;

/** Kept while the page is open, even if the feed is hidden. */
let chosen: Wanted = { node: null, topic: null };

/** All events, the newest first, each as a sentence with its time and rule. Clicking one jumps to it. */
export function Feed() {
  const words = useWordsOf(feedWords);
  const feed = useSlice((state) => state.moment.feed);
  const nodes = useSlice((state) => state.moment.world.servers.length);
  const [picked, setPicked] = useState(chosen);
  const [pages, setPages] = useState(1);
  // The filter may name a node that does not exist in a new, smaller run.
  const gone = picked.node !== null && Number(picked.node.slice(1)) > nodes;
  const wanted = gone ? { ...picked, node: null } : picked;
  const { lines, rest } = newestOf(feed, wanted, pages * LINES, pages * LOOK);

  function pick(next: Wanted): void {
    chosen = next;
    setPicked(next);
    setPages(1);
  }

  return (
    <section className="feed" aria-label={words.title}>
      <h2>
        {words.title} <span className="note">{words.order}</span>
      </h2>
      <Filters wanted={wanted} onChange={pick} />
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
              <Line key={position} {...line} />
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
export const Line = memo(function Line({
  told,
  times,
  tabIndex,
}: {
  readonly told: Told;
  readonly times: number;
  readonly tabIndex?: number;
}) {
  const { at, event, fact } = told;
  const { facts, cited } = useMessages();
  const words = useWordsOf(feedWords);
  const { raftarium } = useApp();
  const goThere = () => {
    raftarium.seek(event);
    void loadCauses().then(({ explainEvent }) => explainEvent(raftarium, event, fact.kind));
  };
  return (
    <li>
      <button
        type="button"
        className={`feed-line ${fact.kind === 'panicked' ? 'panicked' : ''}`}
        title={words.goThere}
        tabIndex={tabIndex}
        onClick={goThere}
      >
        <time>{formatMs(at)}</time>
        <span>
          {tell(facts, fact).title}{' '}
          {'rule' in fact && (
            <span className="cite">{cited(words.rules[fact.rule], RULES[fact.rule])}</span>
          )}
          {times > 1 && <span className="note"> {times > MOST ? `> ${MOST}` : times}×</span>}
        </span>
      </button>
    </li>
  );
});
