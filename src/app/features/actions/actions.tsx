import { ChevronDown } from 'lucide-react';
import type { Selection } from '../../store/state.js';
import { useMessages, useSlice } from '../../ui/app-context.js';
import { ClientForm } from '../client/client-form.js';
import { SheetButton } from '../../ui/sheet-button.js';
import { ActButtons } from './act-buttons.js';
import { subjectOf } from './acts.js';
import { useFitting } from './use-fitting.js';

/** The client's command field, the actions for the selected element or suggested ones, and a button for all others. */
export function Actions() {
  const words = useMessages().acts;
  const row = useFitting();
  const selection = useSlice((state) => subjectOf(state.selection));
  return (
    <section className="acts" aria-label={words.title}>
      <div className="fitting" ref={row}>
        {selection !== null && <b>{nameOf(selection)}</b>}
        {(selection === null || selection.kind === 'node') && (
          <ClientForm to={selection?.id ?? null} />
        )}
        <ActButtons on={selection} />
      </div>
      <SheetButton sheet="act">
        {words.more} <ChevronDown size="1.1em" aria-hidden="true" />
      </SheetButton>
    </section>
  );
}

function nameOf(selection: Selection): string {
  switch (selection.kind) {
    case 'node':
      return selection.id;
    case 'link':
      return `${selection.from} – ${selection.to}`;
    case 'message':
      return `${selection.exchange.from} → ${selection.exchange.to}`;
  }
}
