import { ChevronUp } from 'lucide-react';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';
import { MenuButton } from '../../../ui/menu.js';
import { ClientRequestForm } from './client-request-form.js';
import { useClientRequestDraft } from '../send/use-client-request-draft.js';
import { CommandButton } from './action-button.js';
import { PartitionButton } from './partition-button.js';
import {
  crashLeaderAction,
  healAction,
  lastCrashedServer,
  restartAction,
  suggestedAction,
  type SuggestedAction,
} from './action-bar-actions.js';
import { MoreActions } from './lazy.js';

/**
 * The bar with the main actions. Its buttons keep their meanings, positions and widths when the run changes or the panel is
 * toggled.
 */
export function ActionBar({ isPanelHidden = false }: { readonly isPanelHidden?: boolean }) {
  const words = useWords().actions;
  const draft = useClientRequestDraft();
  const crashLeader = useDeepEqualSlice(({ moment }) => crashLeaderAction(moment));
  const heal = useDeepEqualSlice(({ moment }) => healAction(moment));
  const lastCrashed = useAppState(({ moment }) => lastCrashedServer(moment));
  const suggested = useAppState(suggestedAction);
  const emphasis = (name: SuggestedAction) => (name === suggested ? 'primary' : '');
  return (
    <section className="acts line" aria-label={words.title}>
      <ClientRequestForm draft={draft} sendClassName={emphasis('send')} />
      <CommandButton className={`crash-leader ${emphasis('crashLeader')}`} action={crashLeader} />
      <CommandButton
        className={`restart ${emphasis('restart')}`}
        action={restartAction(lastCrashed)}
      >
        {lastCrashed === null ? words.names.restart : words.restart(lastCrashed)}
      </CommandButton>
      <PartitionButton />
      <CommandButton className={`heal ${emphasis('heal')}`} action={heal} />
      <MenuButton
        className="more"
        label={words.more}
        button={
          <>
            {words.more} <ChevronUp size="1.1em" aria-hidden="true" />
          </>
        }
      >
        {(close) => (
          <MoreActions draft={draft} close={close}>
            {isPanelHidden && <ShowPanelButton onDone={close} />}
          </MoreActions>
        )}
      </MenuButton>
    </section>
  );
}

function ShowPanelButton({ onDone }: { readonly onDone: () => void }) {
  const { raftarium } = useApp();
  const { show } = useWords().tabs;
  function press(): void {
    raftarium.showControls();
    onDone();
  }
  return (
    <button type="button" className="menu-item show-controls" onClick={press}>
      {show}
    </button>
  );
}
