import { Search } from 'lucide-react';
import { Suspense, useDeferredValue, useRef, useState, type UIEvent } from 'react';
import { flushSync } from 'react-dom';
import { questionWords } from '../../../../i18n/catalogs/questions.js';
import { SCENARIOS_BY_TOPIC } from '../../../../teaching/scenarios/scenario-names.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { OpenFileButton } from '../open-files/open-file-button.js';
import {
  CapabilityComparisonCards,
  StarterScenarioCards,
  RealSystemCards,
  TopicScenarioCards,
} from './gallery-cards.js';
import { GALLERY_SECTIONS, type GallerySection } from './gallery-sections.js';
import { SCENARIO_SEARCH_DRAFT_KEY } from '../../course/scenarios/open-scenario.js';
import { QuestionList } from './question-list.js';
import { SearchResults } from './search-results.js';
import { useTypeToSearch } from './use-type-to-search.js';
import { useScenarioWords } from '../../course/scenarios/words.js';
import '../../../ui/gallery.css';
import './scenario-gallery.css';

/** Learners' questions, and all scenarios, comparisons and real systems as cards, with a search and an index. */
export function ScenarioGallery() {
  const { gallery, topics } = useScenarioWords();
  const words = useLocalizedCatalog(questionWords);
  const [typed = '', setTyped] = usePersistedDraft(SCENARIO_SEARCH_DRAFT_KEY);
  const query = useDeferredValue(typed.trim());
  const [sectionInView, setSectionInView] = useState<GallerySection>('questions');
  const list = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  useTypeToSearch(field);
  const titles = { ...topics, ...gallery.sections };
  const elementOf = (name: GallerySection) =>
    list.current?.querySelector<HTMLElement>(`[data-section="${name}"]`);

  function followScroll({ currentTarget }: UIEvent<HTMLElement>): void {
    const { top } = currentTarget.getBoundingClientRect();
    const first = GALLERY_SECTIONS.find(
      (name) => (elementOf(name)?.getBoundingClientRect().bottom ?? 0) > top + 1,
    );
    if (first !== undefined) setSectionInView(first);
  }

  function search(text: string): void {
    setTyped(text);
    list.current?.scrollTo(0, 0);
  }

  function goTo(name: GallerySection): void {
    flushSync(() => setTyped(''));
    elementOf(name)?.scrollIntoView({ block: 'start' });
    elementOf(name)?.focus({ preventScroll: true });
    setSectionInView(name);
  }

  const isSearching = query !== '' && typed !== '';
  const sections = GALLERY_SECTIONS.map((name) => <Section key={name} name={name} />);
  return (
    <div className="gallery scenario-gallery">
      <label className="gallery-search">
        <Search size="1.1em" aria-hidden="true" />
        <input
          ref={field}
          type="search"
          aria-label={words.search}
          placeholder={words.searchExample}
          value={typed}
          onChange={({ target }) => search(target.value)}
        />
      </label>
      <div className="gallery-index column scrolling">
        <nav className="column" aria-label={gallery.index}>
          {GALLERY_SECTIONS.map((name) => (
            <button
              key={name}
              type="button"
              className="index-item"
              aria-current={!isSearching && name === sectionInView}
              onClick={() => goTo(name)}
            >
              {titles[name]}
            </button>
          ))}
        </nav>
        <OpenFileButton>{gallery.openFile}</OpenFileButton>
      </div>
      <div className="gallery-sections scrolling" ref={list} onScroll={followScroll}>
        <Suspense>
          {isSearching ? <SearchResults query={query} otherwise={sections} /> : sections}
        </Suspense>
      </div>
    </div>
  );
}

function Section({ name }: { readonly name: GallerySection }) {
  const { gallery, topics } = useScenarioWords();
  const title = { ...topics, ...gallery.sections }[name];
  const notes: Readonly<Partial<Record<GallerySection, string>>> = gallery.notes;
  return (
    <section data-section={name} aria-label={title} tabIndex={-1}>
      <header>
        <h2 className="section-title">{title}</h2>
        {name in notes && <p className="note">{notes[name]}</p>}
      </header>
      <SectionContent name={name} />
    </section>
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
