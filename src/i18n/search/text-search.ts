/*
 * Full-text search in all languages, built on MiniSearch. Items and queries are reduced to the same terms: stems,
 * synonyms and pairs of adjacent terms (`search-terms.ts`). Mistyped or unfinished query words are first corrected
 * against the known vocabulary. A match in a title or keyword scores higher than a match in the body.
 */
import MiniSearch from 'minisearch';
import SearchableMap from 'minisearch/SearchableMap';
import { stemmer } from 'stemmer';
import { isGoodMatch, KNOWN_WORDS, searchTermsOf, splitIntoWords } from './search-terms.js';

/** The texts by which something is found, in all languages. */
export interface SearchableTexts {
  /** The item's title in each language. */
  readonly titles: readonly string[];
  readonly keywords: readonly string[];
  readonly body: string;
  /** A multiplier for the item's score. */
  readonly weight: number;
}

interface Match<Item> {
  readonly item: Item;
  readonly isGood: boolean;
}

const BOOST_BY_FIELD = { titles: 2, keywords: 2, body: 1 } as const;

/** The weight of a matching pair of terms. It is low, because each term also scores separately. */
const PAIR_BOOST = 0.25;

/** The weight of an item whose title equals the query. It is far above the weight of any kind of item. */
const CLOSE_TITLE_WEIGHT = 6;

/** A longer query is cut, so that a pasted page cannot block the search. */
const MAX_QUERY_WORDS = 100;

/** Returns a function that finds the items for a question or for keywords, with the best match first. */
export function createTextSearch<Item>(
  items: readonly Item[],
  textsOf: (item: Item) => SearchableTexts,
): (query: string) => readonly Match<Item>[] {
  const documents = items.map((item, id) => ({ id, item, ...textsOf(item) }));
  const index = new MiniSearch({
    fields: Object.keys(BOOST_BY_FIELD),
    stringifyField: (texts: string | readonly string[]) => [texts].flat().join('\n'),
    tokenize: (text) => text.split('\n').flatMap(termsOf),
  });
  index.addAll(documents);
  const titleTerms = documents.map(({ titles }) => titles.map(termsOf));
  const rarityOf = createRarity(titleTerms.map((titles) => titles.flat()));
  const allText = documents.flatMap(({ titles, keywords, body }) => [...titles, ...keywords, body]);
  const correct = createCorrector([...KNOWN_WORDS, ...allText.flatMap(splitIntoWords)]);
  return (query) => {
    const words = splitIntoWords(query).slice(0, MAX_QUERY_WORDS).map(correct);
    const terms = new Set(searchTermsOf(words));
    const weights = documents.map(({ weight }, id) => {
      const titles = titleTerms[id] ?? [];
      const closeness = Math.max(0, ...titles.map((title) => closenessOf(title, terms, rarityOf)));
      return Math.max(weight, CLOSE_TITLE_WEIGHT * closeness) * titleBoost(titles, terms);
    });
    return index
      .search(query, {
        tokenize: () => [...terms],
        boost: BOOST_BY_FIELD,
        boostTerm: (term) => (term.includes(' ') ? PAIR_BOOST : 1),
        boostDocument: (id: number) => weights[id] ?? 1,
      })
      .flatMap(({ id, queryTerms }) => {
        const item = documents[id as number]?.item;
        return item === undefined ? [] : { item, isGood: isGoodMatch(words, queryTerms) };
      });
  };
}

const termsOf = (text: string): readonly string[] => searchTermsOf(splitIntoWords(text));

/** Returns a score multiplier from 1 to 2, which grows with the share of a title's terms that are in the query. */
function titleBoost(titles: readonly (readonly string[])[], query: ReadonlySet<string>): number {
  const shareInQuery = (terms: readonly string[]) =>
    terms.filter((term) => query.has(term)).length / Math.max(1, terms.length);
  return 1 + Math.max(0, ...titles.map(shareInQuery)) ** 2;
}

/** Returns a function that rates a term higher the fewer titles have it. Pairs and terms of no title get 0. */
function createRarity(titles: readonly (readonly string[])[]): (term: string) => number {
  const counts = new Map<string, number>();
  for (const term of titles.flatMap((terms) => [...new Set(terms)]))
    if (!/^“|\w \w/.test(term)) counts.set(term, (counts.get(term) ?? 0) + 1);
  return (term) => Math.log(titles.length / (counts.get(term) ?? titles.length));
}

/**
 * Returns 1 if a title and a query have the same terms, and 0 if they share none. Common terms such as "leader" count
 * little. A term that the query lacks costs more than one that the title lacks, because people add context to a query.
 */
function closenessOf(
  title: readonly string[],
  query: ReadonlySet<string>,
  rarityOf: (term: string) => number,
): number {
  const sum = (terms: readonly string[]): number =>
    [...new Set(terms)].reduce((total, term) => total + rarityOf(term), 0);
  const shared = sum(title.filter((term) => query.has(term)));
  return shared === 0 ? 0 : (shared / sum(title)) ** 4 * (shared / sum([...query]));
}

/**
 * The minimum word length, in letters, for each kind of correction. Shorter words are too similar to correct reliably.
 * Words of `none` letters or more are never corrected.
 */
const MIN_LENGTH = { completion: 3, oneError: 5, twoErrors: 8, none: 30 } as const;

/** Returns a function that replaces a mistyped or unfinished word with the likeliest one of the vocabulary. */
function createCorrector(vocabulary: readonly string[]): (word: string) => string {
  const counts = new SearchableMap<number>();
  for (const word of vocabulary) counts.update(word, (count = 0) => count + 1);
  const stems = new Set([...counts.keys()].map(stemmer));
  const mostFrequent = (words: readonly string[]) =>
    words.toSorted((a, b) => (counts.get(b) ?? 0) - (counts.get(a) ?? 0))[0];
  return (word) => {
    const isGuessable = word.length >= MIN_LENGTH.completion && word.length < MIN_LENGTH.none;
    if (!isGuessable || stems.has(stemmer(word))) return word;
    const near = [...counts.fuzzyGet(word, 2)].filter(([other, [, distance]]) =>
      isTypingError(word, other, distance),
    );
    return (
      mostFrequent([...counts.atPrefix(word).keys()]) ??
      mostFrequent(near.map(([other]) => other)) ??
      word
    );
  };
}

const sortedLetters = (word: string): string => word.split('').toSorted().join('');

function isTypingError(word: string, meant: string, distance: number): boolean {
  // Count two swapped letters as one error, although their edit distance is two.
  const errors = sortedLetters(word) === sortedLetters(meant) ? 1 : distance;
  return word.length >= (errors === 1 ? MIN_LENGTH.oneError : MIN_LENGTH.twoErrors);
}
