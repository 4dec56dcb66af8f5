import { Plus } from 'lucide-react';
import { use, useId } from 'react';
import { useStore } from 'zustand';
import { CAPABILITY_NAMES } from '../../../../core/raft/capabilities.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { LESSON_NAMES } from '../../../../teaching/scenarios/lesson-loaders.js';
import {
  SCENARIOS_BY_TOPIC,
  type ScenarioTopic,
} from '../../../../teaching/scenarios/scenario-names.js';
import { choiceDraftKey } from '../../../store/state/drafts.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MenuButton } from '../../../ui/menu.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { countLessonSteps } from '../../course/progress/step-lookup.js';
import { loadCourseLessons } from '../../course/progress/syllabus.js';
import {
  ALL_PLAYLIST_ITEMS,
  playlistItemName,
  type PlaylistItem,
} from '../../presenting/class/class-items.js';
import { usePlaylistTitleLookup } from '../../presenting/class/use-item-titles.js';
import { useScenarioWords } from '../../course/scenarios/words.js';
import { AddLinkForm } from './add-link-form.js';
import type { ClassPlan } from './class-editor.js';
import { addCurrentRun, continuedEntryOf, putRunBack } from './class-actions.js';
import { classLinkOf } from './class-links-menu.js';
import { itemOfEntry, type PlanEntry } from './class-storage.js';
import { useStopCounts } from './use-stop-counts.js';

const NEXT_ITEM_DRAFT = choiceDraftKey('playlist.next', ALL_PLAYLIST_ITEMS.map(playlistItemName));

function kindOf(item: PlaylistItem): 'run' | 'logs' | 'lesson' | 'scenario' | 'comparison' {
  if ('kind' in item) return item.kind;
  if ('lesson' in item) return 'lesson';
  return 'scenario' in item ? 'scenario' : 'comparison';
}

/** The items of the class, and the ways to add one. */
export function ItemList({ plan }: { readonly plan: ClassPlan }): Markup {
  const { plan: words, presenterWindow } = useLocalizedCatalog(presenterWords);
  const titleOf = usePlaylistTitleLookup();
  const { entries, selected } = useStore(plan.store);
  const continued = continuedEntryOf(plan.page, entries);
  const openItems = useAppState(({ lecture }) => lecture?.items) ?? [];
  const missing = openItems.filter((name) => entries.every((entry) => entry.name !== name));
  const course = use(loadCourseLessons());
  const stopCountOf = useStopCounts(plan);
  function captionOf(entry: PlanEntry): string {
    const item = itemOfEntry(entry);
    const kind = words.kinds[kindOf(item)];
    const lesson = 'lesson' in item ? course[LESSON_NAMES.indexOf(item.lesson)]?.lesson : undefined;
    if (lesson !== undefined) return `${kind} · ${words.stepCount(countLessonSteps(lesson))}`;
    const count = stopCountOf(entry) ?? 0;
    return count === 0 ? kind : `${kind} · ${words.stopCount(count)}`;
  }
  const plus = <Plus size={16} aria-hidden="true" />;
  return (
    <div className="plan-items stack scrolling">
      <ol aria-label={presenterWindow.order}>
        {entries.map((entry, i) => (
          <li key={entry.id}>
            <button
              type="button"
              className="plan-item text-button"
              aria-current={entry.id === selected?.id}
              onClick={() => void plan.select(entry.id)}
            >
              <b>
                {i + 1}. {titleOf(itemOfEntry(entry))}
              </b>{' '}
              <span className="caption">{captionOf(entry)}</span>
            </button>
          </li>
        ))}
      </ol>
      {continued && (
        <button type="button" className="primary" onClick={() => void putRunBack(plan, continued)}>
          {words.putBack(titleOf(itemOfEntry(continued)))}
        </button>
      )}
      <button type="button" onClick={() => void addCurrentRun(plan)}>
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
          function add(name: string): void {
            close();
            void plan.add([name]);
          }
          return (
            <div className="plan-menu stack">
              <AddItemField titleFor={titleOf} onAdd={add} />
              <AddLinkForm usedLength={classLinkOf(entries).length} onAdd={add} />
            </div>
          );
        }}
      </MenuButton>
      {missing.length > 0 && (
        <button type="button" onClick={() => void plan.add(missing)}>
          {plus} {words.addOpenClass}
        </button>
      )}
    </div>
  );
}

function AddItemField({
  titleFor,
  onAdd,
}: {
  readonly titleFor: (item: PlaylistItem) => string;
  readonly onAdd: (name: string) => void;
}) {
  const { plan } = useLocalizedCatalog(presenterWords);
  const words = useScenarioWords();
  const [selected = playlistItemName(ALL_PLAYLIST_ITEMS[0] as PlaylistItem), setSelected] =
    usePersistedDraft(NEXT_ITEM_DRAFT);
  const id = useId();
  const option = (item: PlaylistItem) => (
    <option key={playlistItemName(item)} value={playlistItemName(item)}>
      {titleFor(item)}
    </option>
  );
  return (
    <p className="row">
      <label htmlFor={id}>{plan.what}</label>
      <select id={id} value={selected} onChange={(event) => setSelected(event.target.value)}>
        <optgroup label={plan.lessons}>{LESSON_NAMES.map((lesson) => option({ lesson }))}</optgroup>
        {(Object.keys(SCENARIOS_BY_TOPIC) as ScenarioTopic[]).map((topic) => (
          <optgroup key={topic} label={words.topics[topic]}>
            {SCENARIOS_BY_TOPIC[topic].map((scenario) => option({ scenario }))}
          </optgroup>
        ))}
        <optgroup label={words.gallery.sections.comparisons}>
          {CAPABILITY_NAMES.map((comparison) => option({ comparison }))}
        </optgroup>
      </select>
      <button type="button" onClick={() => onAdd(selected)}>
        {plan.add}
      </button>
    </p>
  );
}
