import { Suspense, useCallback, useEffect, useLayoutEffect, useState } from 'react';
import { isInFlight } from '../../../core/simulation/exchange.js';
import { visibleClients } from '../../diagrams/stage/clients/use-visible-clients.js';
import type { AppState, DiagramSelection } from '../../store/app-state.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { SelectionMenu } from './lazy.js';

/** Opens and closes the selection's menu. Dismissing it keeps the selection, for Inspect. */
export function SelectionMenuLoader() {
  const { raftarium } = useApp();
  const selection = useAppState(actionableSelection);
  const [dismissed, setDismissed] = useState<DiagramSelection | null>(null);
  const dismiss = useCallback(
    () => setDismissed(raftarium.store.getState().selection),
    [raftarium],
  );
  useEffect(
    () =>
      raftarium.store.subscribe((now, before) => {
        if (now.moment === before.moment) return;
        // A selected message changes as it travels, which must not open its menu again.
        setDismissed((old) => (old === before.selection || endsChoice(now) ? now.selection : old));
      }),
    [raftarium],
  );
  const isOpen = selection !== null && selection !== dismissed;
  // Pause playback here rather than in the lazily loaded menu, or the selected message could arrive before the menu
  // loads.
  useLayoutEffect(
    () => (isOpen ? raftarium.holdClockForMenu(dismiss) : undefined),
    [isOpen, dismiss, raftarium],
  );
  return <Suspense>{isOpen && <SelectionMenu selection={selection} dismiss={dismiss} />}</Suspense>;
}

/**
 * Returns true if the last event was a command, which closes the menu even if it came from a shortcut. Clock speed
 * changes are exempt, because the arrow keys pass through several speeds.
 */
function endsChoice({ moment }: AppState): boolean {
  const { event } = moment.world;
  return event.kind === 'command' && event.command.do !== 'clock';
}

/**
 * Returns the selection if it should have a menu, or else null. Arrived messages and departed clients have no actions,
 * and some modes give a selection another meaning.
 */
function actionableSelection(state: AppState): DiagramSelection | null {
  const { selection, tool, viewpoint } = state;
  // The menu would float above the sheet.
  if (state.sheet !== null) return null;
  const awaitsPrediction = tool?.name === 'predict' && tool.prediction.pending?.answer === null;
  const isChoosing = tool?.name === 'partition' || tool?.name === 'members' || awaitsPrediction;
  const hasArrived =
    selection?.kind === 'message' && (selection.hasEnded || !isInFlight(selection.exchange));
  const haveLeft =
    selection?.kind === 'clients' &&
    !visibleClients(state).some(({ node }) => node === selection.node);
  return isChoosing || hasArrived || haveLeft || viewpoint !== null ? null : selection;
}
