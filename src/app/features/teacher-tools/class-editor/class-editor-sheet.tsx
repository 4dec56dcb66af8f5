import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import type { Raftarium } from '../../../store/store.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useOnSaveInOtherTab } from '../../../ui/use-other-tab-save.js';
import { ClassPlan } from './class-editor.js';
import { ItemEditor } from './item-editor.js';
import { ItemHeader } from './item-header.js';
import { ItemList } from './item-list.js';
import { openPlan } from './class-actions.js';
import { PlanToolbar } from './class-toolbar.js';
import { redoAddition, undoPlanChange } from './class-undo.js';
import './class-editor.css';

/** The pause in typing, in ms, after which the links are updated. */
const PACK_DELAY_MS = 300;

/** A plan outlasts its sheet, so that Undo still works after presenting. */
const plans = new WeakMap<Raftarium, ClassPlan>();

function planOf(page: Raftarium): ClassPlan {
  const plan = plans.get(page) ?? new ClassPlan(page);
  plans.set(page, plan);
  return plan;
}

/** Plan a class: the list of items, and the stops of the selected one. */
export function ClassPlanSheet(): Markup {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(presenterWords).plan;
  const plan = useMemo(() => planOf(raftarium), [raftarium]);
  const { entries, selected, scratch } = useStore(plan.store);
  const element = useRef<HTMLDivElement>(null);
  useOnSaveInOtherTab(() => void plan.load());
  useEffect(() => {
    void openPlan(plan);
    return listenForUndoKey(plan, element.current?.ownerDocument ?? document);
  }, [plan]);
  useEffect(() => {
    if (entries.length === 0) return undefined;
    const timer = setTimeout(() => void plan.pack(), PACK_DELAY_MS);
    return () => clearTimeout(timer);
  }, [plan, entries]);
  return (
    <div className="class-plan" ref={element}>
      <ItemList plan={plan} />
      <PlanToolbar plan={plan} />
      {selected && <ItemHeader plan={plan} entry={selected} />}
      {scratch === null ? (
        <p className="plan-placeholder muted">{selected ? words.opening : words.intro}</p>
      ) : (
        <ItemEditor key={selected?.id} plan={plan} scratch={scratch} />
      )}
    </div>
  );
}

/** Handles Ctrl+Z and ⌘Z outside text fields; with Shift, they redo. Returns a function that removes the listener. */
function listenForUndoKey(plan: ClassPlan, page: Document): () => void {
  function onKeyDown(event: KeyboardEvent): void {
    const isUndo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'z';
    if (!isUndo || page.activeElement?.matches(':read-write') === true) return;
    event.preventDefault();
    void (event.shiftKey ? redoAddition(plan) : undoPlanChange(plan));
  }
  page.addEventListener('keydown', onKeyDown);
  return () => page.removeEventListener('keydown', onKeyDown);
}
