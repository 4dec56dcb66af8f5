import { Presentation, Redo2, Undo2 } from 'lucide-react';
import { useStore } from 'zustand';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { PrintButton } from '../../sharing/hand-out/print-button.js';
import { usePlaylistTitleLookup } from '../../presenting/class/use-item-titles.js';
import type { ClassPlan } from './class-editor.js';
import { handOutPartOf } from './open-entry.js';
import { presentPlan, presentPlanFromStart } from './class-actions.js';
import { PlanLinksMenu } from './class-links-menu.js';
import { itemOfEntry } from './class-storage.js';
import { redoAddition, undoPlanChange } from './class-undo.js';

/** The buttons for the whole class, and the latest notice. */
export function PlanToolbar({ plan }: { readonly plan: ClassPlan }): Markup {
  const words = useLocalizedCatalog(presenterWords).plan;
  const { undo, redo } = useWords().playback;
  const titleOf = usePlaylistTitleLookup();
  const { entries, notice, changes, undone, oversized } = useStore(plan.store);
  const tooLong = entries.find(({ id }) => oversized.includes(id));
  const isReady = entries.length > 0 && tooLong === undefined;
  return (
    <div className="plan-tools row">
      <p className="plan-notice detail" role="status">
        {tooLong
          ? words.itemTooLong(titleOf(itemOfEntry(tooLong)))
          : notice && words.notices[notice]}
      </p>
      {/* Redo comes first, so that Undo stays under the pointer when Redo appears. */}
      {undone.length > 0 && (
        <button type="button" className="plain" onClick={() => void redoAddition(plan)}>
          <Redo2 size="1.25em" aria-hidden="true" /> {redo}
        </button>
      )}
      <button
        type="button"
        className="plain"
        disabled={changes.length === 0}
        aria-keyshortcuts="Control+Z Meta+Z"
        onClick={() => void undoPlanChange(plan)}
      >
        <Undo2 size="1.25em" aria-hidden="true" /> {undo}
      </button>
      <PrintButton
        parts={entries.map((entry) => handOutPartOf(entry, titleOf(itemOfEntry(entry))))}
      />
      {isReady && <PlanLinksMenu plan={plan} />}
      <button type="button" disabled={!isReady} onClick={() => void presentPlanFromStart(plan)}>
        {words.startAtBeginning}
      </button>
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
