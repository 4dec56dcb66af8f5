import { ArrowDown, ArrowUp, Trash2 } from 'lucide-react';
import { useStore } from 'zustand';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MAX_TITLE_LENGTH } from '../../presenting/class/class-items.js';
import { usePlaylistTitleLookup } from '../../presenting/class/use-item-titles.js';
import type { ClassPlan } from './class-editor.js';
import { continueRun, renameItem } from './class-actions.js';
import { itemOfEntry, type PlanEntry } from './class-storage.js';
import { editableStopsOf } from './open-entry.js';
import { useTypedText } from './use-typed-text.js';

/** Renames, continues, moves and removes the selected item. */
export function ItemHeader({
  plan,
  entry,
}: {
  readonly plan: ClassPlan;
  readonly entry: PlanEntry;
}): Markup {
  const { plan: words, ownItem } = useLocalizedCatalog(presenterWords);
  const { entries, scratch } = useStore(plan.store);
  const item = itemOfEntry(entry);
  const title = usePlaylistTitleLookup()(item);
  const field = useTypedText(plan, title, MAX_TITLE_LENGTH, (text) => renameItem(plan, text));
  const index = entries.indexOf(entry);
  const hasStops = scratch !== null && editableStopsOf(scratch.store.getState()).length > 0;
  const buttons = [
    [ArrowUp, words.earlier(title), index === 0, () => plan.move(entry, index - 1)],
    [
      ArrowDown,
      words.later(title),
      index === entries.length - 1,
      () => plan.move(entry, index + 1),
    ],
    [Trash2, words.remove(title), false, () => void plan.remove(entry)],
  ] as const;
  return (
    <div className="plan-title row">
      <input aria-label={ownItem.title} readOnly={scratch === null} {...field} />
      {hasStops && (
        <button type="button" onClick={() => void continueRun(plan)}>
          {words.openAsRun}
        </button>
      )}
      <div className="unbroken">
        {buttons.map(([Icon, label, disabled, onClick], i) => (
          <button
            key={i}
            type="button"
            className="icon"
            aria-label={label}
            title={label}
            disabled={disabled}
            onClick={onClick}
          >
            <Icon size={18} />
          </button>
        ))}
      </div>
    </div>
  );
}
