import { Plus } from 'lucide-react';
import { use, useId } from 'react';
import { useStore } from 'zustand';
import { CAPABILITY_NAMES } from '../../../../core/raft/capabilities.js';
import {
  BUILT_IN_ITEMS,
  builtInItemName,
  findBuiltInItem,
  kindOfItem,
  type ClassItem,
  type BuiltInItem,
} from '../../../../formats/class-document.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { LESSON_NAMES } from '../../../../teaching/scenarios/lesson-names.js';
import {
  SCENARIOS_BY_TOPIC,
  type ScenarioTopic,
} from '../../../../teaching/scenarios/scenario-names.js';
import { choiceDraftKey } from '../../../store/state/drafts.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { DirectedText } from '../../../ui/directed-text.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MenuButton } from '../../../ui/menu.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { countLessonSteps } from '../../course/progress/step-lookup.js';
import { loadBuiltInLessons } from '../../course/progress/syllabus.js';
import { useClassTitleLookup } from '../../presenting/class/use-item-titles.js';
import { useScenarioWords } from '../../course/scenarios/words.js';
import { ignoreDoubleClick } from '../../course/lesson/ignore-double-click.js';
import { AddLinkForm } from './add-link-form.js';
import type { ClassEditor, ClassEntry } from './class-editor.js';
import {
  addCurrentRun,
  continuedEntryOf,
  putRunBack,
  addItem,
  addLinkedItem,
} from './item-actions.js';
import { useStopCounts } from './use-stop-counts.js';

const NEXT_ITEM_DRAFT = choiceDraftKey('playlist.next', BUILT_IN_ITEMS.map(builtInItemName));

/** The items of the class, and the ways to add one. */
export function ItemList({ editor }: { readonly editor: ClassEditor }): Markup {
  const { editor: words, presenterWindow } = useLocalizedCatalog(presenterWords);
  const titleOf = useClassTitleLookup();
  const { selected } = useStore(editor.store);
  const continued = continuedEntryOf(editor);
  const lessons = use(loadBuiltInLessons());
  const stopCountOf = useStopCounts(editor);
  function captionOf(entry: ClassEntry): string {
    const { item } = entry;
    const kind = words.kinds[kindOfItem(item)];
    const lesson =
      'lesson' in item ? lessons[LESSON_NAMES.indexOf(item.lesson)]?.lesson : undefined;
    if (lesson !== undefined) return `${kind} · ${words.stepCount(countLessonSteps(lesson))}`;
    const count = stopCountOf(entry) ?? 0;
    return count === 0 ? kind : `${kind} · ${words.stopCount(count)}`;
  }
  const plus = <Plus size={16} aria-hidden="true" />;
  return (
    <>
      <ol aria-label={presenterWindow.order}>
        {editor.entries.map((entry, i) => (
          <li key={entry.id}>
            <button
              type="button"
              className="class-editor-item text-button plain"
              aria-current={entry.id === selected?.id}
              onClick={() => void editor.show({ itemId: entry.id, stop: 0 })}
            >
              <b>
                {i + 1}. <DirectedText text={titleOf(entry.item)} />
              </b>{' '}
              <span className="caption">{captionOf(entry)}</span>
            </button>
          </li>
        ))}
      </ol>
      {continued && (
        <button
          type="button"
          className="primary"
          onClick={ignoreDoubleClick(() => void putRunBack(editor, continued))}
        >
          {words.putBack(titleOf(continued.item))}
        </button>
      )}
      <button type="button" onClick={ignoreDoubleClick(() => void addCurrentRun(editor))}>
        {plus} {words.addRun}
      </button>
      <MenuButton
        label={words.addOther}
        button={
          <>
            {plus} {words.addOther}
          </>
        }
      >
        {(close) => {
          const closeAnd = (add: typeof addLinkedItem) => (item: ClassItem) => {
            close();
            void add(editor, item);
          };
          return (
            <div className="class-editor-menu stack">
              <AddItemField titleFor={titleOf} onAdd={closeAnd(addItem)} />
              <AddLinkForm onAdd={closeAnd(addLinkedItem)} onOpenClass={close} />
            </div>
          );
        }}
      </MenuButton>
    </>
  );
}

function AddItemField({
  titleFor,
  onAdd,
}: {
  readonly titleFor: (item: ClassItem) => string;
  readonly onAdd: (item: ClassItem) => void;
}) {
  const { editor } = useLocalizedCatalog(presenterWords);
  const words = useScenarioWords();
  const [selected = builtInItemName(BUILT_IN_ITEMS[0]!), setSelected] =
    usePersistedDraft(NEXT_ITEM_DRAFT);
  const id = useId();
  const option = (item: BuiltInItem) => (
    <option key={builtInItemName(item)} value={builtInItemName(item)}>
      {titleFor(item)}
    </option>
  );
  return (
    <p className="row">
      <label htmlFor={id}>{editor.what}</label>
      <select id={id} value={selected} onChange={(event) => setSelected(event.target.value)}>
        <optgroup label={editor.lessons}>
          {LESSON_NAMES.map((lesson) => option({ lesson }))}
        </optgroup>
        {(Object.keys(SCENARIOS_BY_TOPIC) as ScenarioTopic[]).map((topic) => (
          <optgroup key={topic} label={words.topics[topic]}>
            {SCENARIOS_BY_TOPIC[topic].map((scenario) => option({ scenario }))}
          </optgroup>
        ))}
        <optgroup label={words.gallery.sections.comparisons}>
          {CAPABILITY_NAMES.map((comparison) => option({ comparison }))}
        </optgroup>
      </select>
      <button type="button" onClick={ignoreDoubleClick(() => onAdd(findBuiltInItem(selected)!))}>
        {editor.add}
      </button>
    </p>
  );
}
