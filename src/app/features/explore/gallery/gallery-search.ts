import { loadAllLanguages } from '../../../../i18n/languages.js';
import { searchableTextsOf } from '../../../../i18n/search/entry-texts.js';
import { createTextSearch } from '../../../../i18n/search/text-search.js';
import { loadLesson } from '../../course/lesson/lazy.js';
import { searchEntriesOf, type SearchEntry } from './search-entries.js';

/**
 * The ranking weight of each kind of search result. A learner's question ranks highest, because it comes with a direct
 * answer. A stop, a bug or a challenge ranks lowest, because it may merely contain the query's words.
 */
const WEIGHT_BY_KIND: Readonly<Record<SearchEntry['kind'], number>> = {
  question: 2,
  scenario: 1,
  comparison: 1,
  lesson: 1,
  diagram: 1,
  definition: 0.8,
  stop: 0.5,
  bug: 0.5,
  challenge: 0.5,
};

const MAX_RESULTS = 12;
/**
 * The number of top results that people usually read. If none of them answers the query, the remaining results are
 * dropped.
 */
const FIRST_RESULTS = 3;

interface SearchOutcome {
  readonly entries: readonly SearchEntry[];
  /** False if the entries are only the nearest topics. */
  readonly isAnswered: boolean;
}

type GallerySearch = (query: string) => SearchOutcome;

let searchPromise: Promise<GallerySearch> | null = null;

/** Builds the index once, because suspended components need the same promise each time. A query can be in any language. */
export function loadGallerySearch(): Promise<GallerySearch> {
  return (searchPromise ??= createGallerySearch());
}

async function createGallerySearch(): Promise<GallerySearch> {
  const [lessons] = await Promise.all([
    loadLesson().then(async ({ loadBuiltInLessons }) => loadBuiltInLessons()),
    loadAllLanguages(),
  ]);
  const search = createTextSearch(searchEntriesOf(lessons), ({ kind, textsIn }) =>
    searchableTextsOf(textsIn, WEIGHT_BY_KIND[kind]),
  );
  return (query) => {
    const matches = search(query).filter(
      (match, _, all) =>
        match === all.find(({ item }) => item.runDescription === match.item.runDescription),
    );
    const isAnswered = matches.slice(0, FIRST_RESULTS).some(({ isGood }) => isGood);
    const shown = matches.slice(0, isAnswered ? MAX_RESULTS : FIRST_RESULTS);
    return { entries: shown.map(({ item }) => item), isAnswered };
  };
}
