import { Search } from 'lucide-react';
import { useMemo, useRef, useState, type ReactNode, type UIEvent } from 'react';
import { OpenFileButton } from '../share/open-file-button.js';
import {
  CapabilityComparisonCards,
  StarterScenarioCards,
  RealSystemCards,
  TopicScenarioCards,
} from './gallery-cards.js';
import {
  FEATURED_SECTIONS,
  LISTED_TOPICS,
  searchGallery,
  sectionsFound,
  type GalleryCards,
} from './gallery-search.js';
import { useScenarioWords } from './words.js';
import '../../ui/gallery.css';
import './scenario-gallery.css';

type SectionName = keyof GalleryCards;

/** All scenarios, comparisons and real systems as cards, with a search and an index. */
export function ScenarioGallery() {
  const { gallery, topics } = useScenarioWords();
  const [query, setQuery] = useState('');
  const [sectionInView, setSectionInView] = useState<SectionName>('start');
  const list = useRef<HTMLDivElement>(null);
  const cards = useMemo(() => searchGallery(query), [query]);
  const isSearching = query.trim() !== '';
  const titles = { ...topics, ...gallery.sections };
  const shown = useMemo(() => sectionsFound(query), [query]);
  const current = shown.includes(sectionInView) ? sectionInView : shown[0];
  const total = shown.reduce((sum, name) => sum + cards[name].length, 0);
  const elementOf = (name: SectionName) =>
    list.current?.querySelector<HTMLElement>(`[data-section="${name}"]`);

  function followScroll({ currentTarget }: UIEvent<HTMLElement>): void {
    const { top } = currentTarget.getBoundingClientRect();
    const first = shown.find(
      (name) => (elementOf(name)?.getBoundingClientRect().bottom ?? 0) > top + 1,
    );
    if (first !== undefined) setSectionInView(first);
  }

  function goTo(name: SectionName): void {
    elementOf(name)?.scrollIntoView({ block: 'start' });
    elementOf(name)?.focus({ preventScroll: true });
    setSectionInView(name);
  }

  const indexItem = (name: SectionName) => (
    <button
      key={name}
      type="button"
      className="index-item"
      aria-current={name === current}
      disabled={cards[name].length === 0}
      onClick={() => goTo(name)}
    >
      {titles[name]} <span className="note">{cards[name].length}</span>
    </button>
  );
  const section = (name: SectionName, note: string, content: ReactNode) => (
    <section key={name} data-section={name} aria-label={titles[name]} tabIndex={-1}>
      <header>
        <h2>{titles[name]}</h2>
        <p className="note">{note}</p>
      </header>
      {content}
    </section>
  );

  function sectionNamed(name: SectionName): ReactNode {
    if (name === 'start')
      return section(name, gallery.notes.start, <StarterScenarioCards names={cards.start} />);
    if (name === 'comparisons')
      return section(
        name,
        gallery.notes.comparisons,
        <CapabilityComparisonCards names={cards.comparisons} isSearching={isSearching} />,
      );
    if (name === 'real')
      return section(name, gallery.notes.real, <RealSystemCards names={cards.real} />);
    return section(
      name,
      gallery.count(cards[name].length),
      <TopicScenarioCards names={cards[name]} />,
    );
  }

  return (
    <div className="gallery scenario-gallery">
      <div className="gallery-index">
        <label className="gallery-search">
          <Search size="1.1em" aria-hidden="true" />
          <input
            type="search"
            aria-label={gallery.search}
            placeholder={gallery.searchExample}
            value={query}
            onChange={({ target }) => setQuery(target.value)}
          />
        </label>
        <nav aria-label={gallery.index}>
          {FEATURED_SECTIONS.map(indexItem)}
          <h3>{gallery.byTopic}</h3>
          {LISTED_TOPICS.map(indexItem)}
        </nav>
        <OpenFileButton>{gallery.openFile}</OpenFileButton>
      </div>
      <div className="gallery-sections" ref={list} onScroll={followScroll}>
        <p role="status" className={total === 0 ? 'no-results' : 'in-words'}>
          {isSearching && gallery.found(total)}
        </p>
        {shown.map(sectionNamed)}
      </div>
    </div>
  );
}
