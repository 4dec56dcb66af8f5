import { use, type ReactNode } from 'react';
import { questionWords } from '../../../../i18n/catalogs/questions.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { loadGallerySearch } from './gallery-search.js';
import { openSearchDestination } from './open-search-destination.js';
import type { SearchEntry } from './search-entries.js';

/** The best matches for a query, or `otherwise` if there are none. */
export function SearchResults({
  query,
  otherwise,
}: {
  readonly query: string;
  readonly otherwise: ReactNode;
}) {
  const words = useLocalizedCatalog(questionWords);
  const { entries, isAnswered } = use(loadGallerySearch())(query);
  const notFound = entries.length === 0 ? words.noMatch : words.noAnswer;
  return (
    <>
      <p role="status" className={isAnswered ? 'in-words' : 'no-results'}>
        {isAnswered ? words.found(entries.length) : notFound}
      </p>
      {entries.length === 0 ? (
        otherwise
      ) : (
        <ol className="cards search-results" aria-label={words.results}>
          {entries.map((entry) => (
            <SearchResult key={entry.runDescription} entry={entry} />
          ))}
        </ol>
      )}
    </>
  );
}

function SearchResult({ entry: { kind, place, textsIn } }: { readonly entry: SearchEntry }) {
  const { raftarium } = useApp();
  const { kinds, showMe } = useLocalizedCatalog(questionWords);
  const { title, text, within = '' } = textsIn(useAppState((state) => state.preferences.language));
  const content = (
    <>
      <b>{withNonBreakingPhrases(title)}</b> <span>{withNonBreakingPhrases(text)}</span>{' '}
      <small className="spread note">
        {kind === 'stop' ? kinds.stop(within) : kinds[kind]}
        {kind === 'question' && place !== null && <u>{showMe}</u>}
      </small>
    </>
  );
  return (
    <li>
      {place === null ? (
        <p className="card">{content}</p>
      ) : (
        <button
          type="button"
          className="card"
          onClick={() => void openSearchDestination(raftarium, place)}
        >
          {content}
        </button>
      )}
    </li>
  );
}
