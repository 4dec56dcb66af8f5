import { ChevronDown } from 'lucide-react';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { DirectedText } from '../../../ui/directed-text.js';
import { MenuButton } from '../../../ui/menu.js';
import { EditClassButton } from './edit-class-button.js';
import { useClassTitleLookup } from './use-item-titles.js';
import { isOnClassDetour } from '../../../store/modes/class-item.js';
import './class-menu.css';

/** The titles of the current class's items, in order. */
function useClassTitles(): readonly string[] {
  const titleFor = useClassTitleLookup();
  return useAppState((state) => state.activeClass?.document.items)?.map(titleFor) ?? [];
}

/** The items of the class, with the current one marked. Pressing an item opens it. */
export function ClassItemList({ onOpen }: { readonly onOpen?: () => void }) {
  const titles = useClassTitles();
  const { presenterWindow } = useLocalizedCatalog(presenterWords);
  const activeClass = useAppState((state) => state.activeClass);
  if (activeClass === null) return null;
  return (
    <ol className="class-order row" aria-label={presenterWindow.order}>
      {titles.map((title, i) => (
        <li key={i}>
          <button
            type="button"
            aria-current={i === activeClass.at ? 'step' : undefined}
            onClick={() => {
              onOpen?.();
              activeClass.openItem(i);
            }}
          >
            <span>
              {i + 1}. <DirectedText text={title} />
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}

/** Shows the class's current item in the top bar, with a menu for skipping to another item. */
export function ClassMenu() {
  const titles = useClassTitles();
  const { presenterWindow, end } = useLocalizedCatalog(presenterWords);
  const name = useAppState((state) => state.activeClass?.document.name ?? '');
  // Logs and comparisons cover the headline, which otherwise announces the end.
  const showsEnd = useAppState(
    (state) =>
      (state.sheet ?? state.comparison) !== null && state.activeClass?.slideAt(state) === 'end',
  );
  const position = useAppState((state) => state.activeClass?.at ?? 0);
  return (
    <>
      <MenuButton
        className="class-name plain"
        label={presenterWindow.order}
        button={
          <>
            <small className="detail">
              {position + 1}/{titles.length}
            </small>{' '}
            <b className="truncated">
              <DirectedText text={titles[position] ?? ''} />
            </b>{' '}
            <ChevronDown size="1em" aria-hidden="true" />
          </>
        }
      >
        {(close) => (
          <div className="stack">
            {name !== '' && (
              <b>
                <DirectedText text={name} />
              </b>
            )}
            <ClassItemList onOpen={close} />
            <EditClassButton />
          </div>
        )}
      </MenuButton>
      {showsEnd && (
        <p className="class-end section-title" role="alert">
          {end}
        </p>
      )}
    </>
  );
}

/** The title of the next item, or a note that the class is over. After a detour, the current item is next. */
export function NextClassItemTitle() {
  const { end } = useLocalizedCatalog(presenterWords);
  const position = useAppState((state) => state.activeClass?.at ?? 0);
  const isOnDetour = useAppState(isOnClassDetour);
  return <DirectedText text={useClassTitles()[isOnDetour ? position : position + 1] ?? end} />;
}
