import { ChevronDown } from 'lucide-react';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { MenuButton } from '../../../ui/menu.js';
import { findPlaylistItem } from './class-items.js';
import { usePlaylistTitleLookup } from './use-item-titles.js';
import { isOnLectureDetour } from '../../../store/modes/class-item.js';
import './class-menu.css';

/** The titles of the current lecture's items, in order. */
function usePlaylistTitles(): readonly string[] {
  const titleFor = usePlaylistTitleLookup();
  const names = useAppState((state) => state.lecture?.items) ?? [];
  return names.flatMap((name) => findPlaylistItem(name) ?? []).map(titleFor);
}

/** The items of the lecture, with the current one marked. Pressing an item opens it. */
export function LecturePlaylistView({ onOpen }: { readonly onOpen?: () => void }) {
  const titles = usePlaylistTitles();
  const { presenterWindow } = useLocalizedCatalog(presenterWords);
  const lecture = useAppState((state) => state.lecture);
  if (lecture === null) return null;
  return (
    <ol className="class-order row" aria-label={presenterWindow.order}>
      {titles.map((title, i) => (
        <li key={i}>
          <button
            type="button"
            aria-current={i === lecture.at ? 'step' : undefined}
            onClick={() => {
              onOpen?.();
              lecture.openItem(i);
            }}
          >
            {i + 1}. {title}
          </button>
        </li>
      ))}
    </ol>
  );
}

/** Shows the lecture's current item in the top bar, with a menu for skipping to another item. */
export function LectureMenu() {
  const titles = usePlaylistTitles();
  const { presenterWindow, end } = useLocalizedCatalog(presenterWords);
  // Logs and comparisons cover the headline, which otherwise announces the end.
  const showsEnd = useAppState(
    (state) =>
      (state.sheet ?? state.comparison) !== null && state.lecture?.slideAt(state) === 'end',
  );
  const position = useAppState((state) => state.lecture?.at ?? 0);
  return (
    <>
      <MenuButton
        className="lecture-name plain"
        label={presenterWindow.order}
        button={
          <>
            <small className="detail">
              {position + 1}/{titles.length}
            </small>{' '}
            <b className="truncated">{titles[position]}</b>{' '}
            <ChevronDown size="1em" aria-hidden="true" />
          </>
        }
      >
        {(close) => <LecturePlaylistView onOpen={close} />}
      </MenuButton>
      {showsEnd && (
        <p className="lecture-end section-title" role="alert">
          {end}
        </p>
      )}
    </>
  );
}

/** The title of the next item, or a note that the lecture is over. After a detour, the current item is next. */
export function NextPlaylistItemTitle() {
  const { end } = useLocalizedCatalog(presenterWords);
  const position = useAppState((state) => state.lecture?.at ?? 0);
  const isOnDetour = useAppState(isOnLectureDetour);
  return <>{usePlaylistTitles()[isOnDetour ? position : position + 1] ?? end}</>;
}
