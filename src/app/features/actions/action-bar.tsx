import { ChevronDown } from 'lucide-react';
import type { DiagramSelection } from '../../store/app-state.js';
import { useWords, useAppState } from '../../ui/app-context.js';
import { ClientForm } from '../client/client-form.js';
import { MenuButton } from '../../ui/menu.js';
import { MoreActions } from './more-actions.js';
import { ActionButtons } from './action-buttons.js';
import { actionableSelection } from './available-actions.js';
import { useSingleLineRowRef } from './use-single-line-row.js';

/** The client's command field, the actions for the selected element or suggested ones, and a button for all others. */
export function ActionBar() {
  const words = useWords().actions;
  const row = useSingleLineRowRef();
  const selection = useAppState((state) => actionableSelection(state.selection));
  return (
    <section className="acts" aria-label={words.title}>
      <div className="fitting" ref={row}>
        {selection !== null && <b>{formatSelection(selection)}</b>}
        {(selection === null || selection.kind === 'node') && (
          <ClientForm to={selection?.id ?? null} />
        )}
        <ActionButtons selection={selection} />
      </div>
      <MenuButton
        label={words.more}
        button={
          <>
            {words.more} <ChevronDown size="1.1em" aria-hidden="true" />
          </>
        }
      >
        {() => <MoreActions />}
      </MenuButton>
    </section>
  );
}

function formatSelection(selection: DiagramSelection): string {
  switch (selection.kind) {
    case 'node':
      return selection.id;
    case 'link':
      return `${selection.from} – ${selection.to}`;
    case 'message':
      return `${selection.exchange.from} → ${selection.exchange.to}`;
  }
}
