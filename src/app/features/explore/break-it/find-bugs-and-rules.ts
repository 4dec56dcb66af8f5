import { BUG_EDITS, type BugName } from '../../../../core/edits/bugs.js';
import { EDITABLE_LINES, type EditableLineName } from '../../../../core/edits/editable-lines.js';
import { bugLabWords } from '../../../../i18n/catalogs/bug-lab.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import type { Language } from '../../../../i18n/languages.js';
import { searchableTextsOf, type SearchItemTexts } from '../../../../i18n/search/entry-texts.js';
import { createTextSearch } from '../../../../i18n/search/text-search.js';
import { LISTED_CHALLENGES } from '../../course/scenarios/challenge-groups.js';
import { bugSearchTexts, challengeSearchTexts } from '../gallery/break-it-search-texts.js';
import { RULE_GROUPS } from './rule-topics.js';

/** Returns a function that lists the good matches for a query, best first. The first query builds the index. */
function createFinder<Name>(
  names: readonly Name[],
  textsOf: (name: Name, language: Language) => SearchItemTexts,
): (query: string) => readonly Name[] {
  let search: ReturnType<typeof createTextSearch<Name>> | undefined;
  return (query) => {
    if (query.trim() === '') return [];
    search ??= createTextSearch(names, (name) =>
      searchableTextsOf((language) => textsOf(name, language)),
    );
    return search(query)
      .filter(({ isGood }) => isGood)
      .map(({ item }) => item);
  };
}

function ruleSearchTexts(line: EditableLineName, language: Language): SearchItemTexts {
  const { label, text } = EDITABLE_LINES[line];
  const headings = RULE_GROUPS.filter(({ lines }) => lines.includes(line)).map((group) =>
    'situation' in group
      ? bugLabWords[language].situations[group.situation]
      : capabilityWords[language].names[group.capability],
  );
  // Each part of a name is a keyword, so that "commit" finds `commitIndex`.
  const keywords = `${label} ${text}`.replaceAll(/[A-Z]/g, ', $&');
  return { title: label, text, keywords, details: headings.join(' ') };
}

export const findBugs = createFinder(Object.keys(BUG_EDITS) as BugName[], bugSearchTexts);

export const findChallenges = createFinder(LISTED_CHALLENGES, challengeSearchTexts);

export const findRules = createFinder(
  Object.keys(EDITABLE_LINES) as EditableLineName[],
  ruleSearchTexts,
);
