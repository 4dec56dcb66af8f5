import { Search } from 'lucide-react';
import { Suspense, useRef, useState, type ReactNode, type UIEvent } from 'react';
import { flushSync } from 'react-dom';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useTypeToSearch } from './use-type-to-search.js';
import '../../../ui/gallery.css';
import './gallery-frame.css';

export interface CardSection {
  readonly name: string;
  readonly title: string;
  readonly note?: string | undefined;
  /** If it is null, only the index lists the section. */
  readonly content: ReactNode;
}

interface Props {
  readonly className: string;
  readonly labels: Readonly<Record<'index' | 'search' | 'placeholder', string>>;
  readonly sections: readonly CardSection[];
  readonly query: string;
  /** Receives the typed text, and an empty text when the user clicks a section in the index. */
  readonly onQuery: (query: string) => void;
  /** Returns the search results, which may include the sections. It is absent while nothing is searched for. */
  readonly renderResults?: ((sections: ReactNode) => ReactNode) | undefined;
  /** Replaces the search field and the cards. The index marks the section that it belongs to. */
  readonly details?: Pick<CardSection, 'name' | 'content'> | undefined;
  /** Content below the index. */
  readonly children?: ReactNode;
}

/** A sheet with sections of cards, an index at the left, and a search field. */
export function GalleryFrame(props: Props): Markup {
  const { className, labels, sections, query, onQuery, renderResults, details, children } = props;
  const [sectionInView, setSectionInView] = useState(sections[0]?.name);
  const list = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  useTypeToSearch(field);
  const elementOf = (name: string) =>
    list.current?.querySelector<HTMLElement>(`[data-section="${name}"]`);

  function followScroll({ currentTarget }: UIEvent<HTMLElement>): void {
    const { top } = currentTarget.getBoundingClientRect();
    const first = sections.find(
      ({ name }) => (elementOf(name)?.getBoundingClientRect().bottom ?? 0) > top + 1,
    );
    if (first !== undefined) setSectionInView(first.name);
  }

  function search(text: string): void {
    onQuery(text);
    list.current?.scrollTo(0, 0);
  }

  function goTo(name: string): void {
    flushSync(() => onQuery(''));
    elementOf(name)?.scrollIntoView({ block: 'start' });
    elementOf(name)?.focus({ preventScroll: true });
    setSectionInView(name);
  }

  const current = details?.name ?? (renderResults === undefined ? sectionInView : null);
  const cards = sections
    .filter(({ content }) => content !== null)
    .map(({ name, title, note, content }) => (
      <section key={name} data-section={name} aria-label={title} tabIndex={-1}>
        <header>
          <h2 className="section-title">{title}</h2>
          {note !== undefined && <p className="note">{note}</p>}
        </header>
        {content}
      </section>
    ));
  return (
    <div className={`gallery gallery-frame ${className}`} data-has-details={details !== undefined}>
      <label className="gallery-search">
        <Search size="1.1em" aria-hidden="true" />
        <input
          ref={field}
          type="search"
          aria-label={labels.search}
          placeholder={labels.placeholder}
          value={query}
          onChange={({ target }) => search(target.value)}
        />
      </label>
      <div className="gallery-index column scrolling">
        <nav className="column" aria-label={labels.index}>
          {sections.map(({ name, title }) => (
            <button
              key={name}
              type="button"
              className="index-item"
              aria-current={name === current}
              onClick={() => goTo(name)}
            >
              {title}
            </button>
          ))}
        </nav>
        {children}
      </div>
      <div className="gallery-sections scrolling" ref={list} onScroll={followScroll}>
        <Suspense>{renderResults?.(cards) ?? cards}</Suspense>
      </div>
      {details !== undefined && <div className="gallery-details">{details.content}</div>}
    </div>
  );
}
