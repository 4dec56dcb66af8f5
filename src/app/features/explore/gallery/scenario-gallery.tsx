import { startTransition, useDeferredValue, useEffect, useState } from 'react';
import { questionWords } from '../../../../i18n/catalogs/questions.js';
import { SCENARIOS_BY_TOPIC } from '../../../../teaching/scenarios/scenario-names.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { LoadFailedNotice } from '../../../ui/lazy-component.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { OpenFileButton } from '../open-files/open-file-button.js';
import {
  CapabilityComparisonCards,
  StarterScenarioCards,
  RealSystemCards,
  TopicScenarioCards,
} from './gallery-cards.js';
import { GalleryFrame } from './gallery-frame.js';
import { GALLERY_SECTIONS, type GallerySection } from './gallery-sections.js';
import { SCENARIO_SEARCH_DRAFT_KEY } from '../../course/scenarios/search-draft-key.js';
import { QuestionList } from './question-list.js';
import { SearchResults, usePrefetchedDestinations } from './lazy-destinations.js';
import { useScenarioWords } from '../../course/scenarios/words.js';
import './scenario-gallery.css';

/** The number of sections that fill a phone's window. */
const SECTIONS_IN_VIEW = 2;

/** Learners' questions, and all scenarios, comparisons and real systems as cards, with a search and an index. */
export function ScenarioGallery() {
  const { gallery, topics } = useScenarioWords();
  const words = useLocalizedCatalog(questionWords);
  const [typed = '', setTyped] = usePersistedDraft(SCENARIO_SEARCH_DRAFT_KEY);
  const query = useDeferredValue(typed.trim());
  const notes: Readonly<Partial<Record<GallerySection, string>>> = gallery.notes;
  const isSearching = query !== '' && typed !== '';
  // The first frame has only the sections that are in view. The others follow without blocking input.
  const [hasAllSections, setHasAllSections] = useState(false);
  useEffect(() => startTransition(() => setHasAllSections(true)), []);
  function changeQuery(text: string): void {
    // A click in the index needs its section at once.
    setHasAllSections(true);
    setTyped(text);
  }
  if (usePrefetchedDestinations()) return <LoadFailedNotice />;
  return (
    <GalleryFrame
      className="scenario-gallery"
      labels={{ index: gallery.index, search: words.search, placeholder: words.searchExample }}
      sections={GALLERY_SECTIONS.map((name, i) => ({
        name,
        title: { ...topics, ...gallery.sections }[name],
        note: notes[name],
        content: hasAllSections || i < SECTIONS_IN_VIEW ? <SectionContent name={name} /> : null,
      }))}
      query={typed}
      onQuery={changeQuery}
      renderResults={
        isSearching ? (all) => <SearchResults query={query} otherwise={all} /> : undefined
      }
    >
      <OpenFileButton>{gallery.openFile}</OpenFileButton>
    </GalleryFrame>
  );
}

function SectionContent({ name }: { readonly name: GallerySection }) {
  switch (name) {
    case 'questions':
      return <QuestionList />;
    case 'start':
      return <StarterScenarioCards />;
    case 'comparisons':
      return <CapabilityComparisonCards />;
    case 'real':
      return <RealSystemCards />;
    default:
      return <TopicScenarioCards names={SCENARIOS_BY_TOPIC[name]} />;
  }
}
