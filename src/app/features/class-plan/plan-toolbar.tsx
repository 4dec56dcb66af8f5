import { Presentation, Undo2 } from 'lucide-react';
import { useStore } from 'zustand';
import { presenterWords } from '../../../i18n/catalogs/presenter.js';
import { useLocalizedCatalog, useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { PrintButton } from '../hand-out/print-button.js';
import { usePlaylistTitleLookup } from '../presenter/use-playlist-titles.js';
import type { ClassPlan } from './class-plan.js';
import { handOutPartOf } from './open-entry.js';
import { presentPlan, undoRemoval } from './plan-actions.js';
import { PlanLinksMenu } from './plan-links-menu.js';
import { itemOfEntry } from './plan-storage.js';

/** The buttons for the whole class, and the latest notice. */
export function PlanToolbar({ plan }: { readonly plan: ClassPlan }): Markup {
  const words = useLocalizedCatalog(presenterWords).plan;
  const { undo } = useWords().playback;
  const titleOf = usePlaylistTitleLookup();
  const { entries, notice, removals, oversized } = useStore(plan.store);
  const tooLong = entries.find(({ id }) => oversized.includes(id));
  const isReady = entries.length > 0 && tooLong === undefined;
  return (
    <div className="plan-tools row">
      <p className="plan-notice detail" role="status">
        {tooLong
          ? words.itemTooLong(titleOf(itemOfEntry(tooLong)))
          : notice && words.notices[notice]}
      </p>
      <button
        type="button"
        className="plain"
        disabled={removals.length === 0}
        aria-keyshortcuts="Control+Z Meta+Z"
        onClick={() => void undoRemoval(plan)}
      >
        <Undo2 size="1.25em" aria-hidden="true" /> {undo}
      </button>
      <PrintButton
        parts={entries.map((entry) => handOutPartOf(entry, titleOf(itemOfEntry(entry))))}
      />
      {isReady && <PlanLinksMenu plan={plan} />}
      <button
        type="button"
        className="primary"
        disabled={!isReady}
        onClick={() => void presentPlan(plan)}
      >
        <Presentation size={17} aria-hidden="true" /> {words.start}
      </button>
    </div>
  );
}
