import { Suspense, useCallback, useEffect, useLayoutEffect, useState } from 'react';
import type { NodeId } from '../../../../core/raft/node.js';
import { isInFlight } from '../../../../core/simulation/exchange.js';
import { visibleClients } from '../../../diagrams/stage/clients/use-visible-clients.js';
import type { AppState, DiagramSelection } from '../../../store/state/app-state.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { SelectionMenu } from './lazy.js';

interface Props {
  /** Shows the cluster as this server knows it. */
  readonly showKnowledge: (id: NodeId) => void;
}

/**
 * Opens and closes the selection's menu. Dismissing the menu keeps the selection, so that the Inspect tab can still
 * show it.
 */
export function SelectionMenuLoader({ showKnowledge }: Props) {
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
        // Keep the menu dismissed if the selection object changed only because the selected message has travelled on. A
        // command also dismisses the menu.
        setDismissed((old) => (old === before.selection || endsChoice(now) ? now.selection : old));
      }),
    [raftarium],
  );
  useDeselectOnBackground();
  const isOpen = selection !== null && selection !== dismissed;
  // Pause playback here rather than in the lazily loaded menu, or the selected message could arrive before the menu
  // loads.
  useLayoutEffect(
    () => (isOpen ? raftarium.holdClockForMenu(dismiss) : undefined),
    [isOpen, dismiss, raftarium],
  );
  return (
    <Suspense>
      {isOpen && (
        <SelectionMenu selection={selection} dismiss={dismiss} showKnowledge={showKnowledge} />
      )}
    </Suspense>
  );
}

const CONTROL =
  'button, input, select, [role="button"], [role="slider"], .timer-ring-target, .timer-handle, .selection-menu';

/** Ends a selection that has opened Inspect when the user presses an empty part of a diagram, so that their tab returns. */
function useDeselectOnBackground(): void {
  const { raftarium, root } = useApp();
  useEffect(() => {
    function onPointerDown({ target }: PointerEvent): void {
      const { tab, baseTab, viewpoint } = raftarium.store.getState();
      // One server's view keeps that server selected.
      if (tab === baseTab || viewpoint !== null) return;
      const isInDiagram = (target as Element).closest('.main-view, .log-view') !== null;
      if (isInDiagram && (target as Element).closest(CONTROL) === null) raftarium.select(null);
    }
    root.addEventListener('pointerdown', onPointerDown, { capture: true });
    return () => root.removeEventListener('pointerdown', onPointerDown, { capture: true });
  }, [raftarium, root]);
}

/**
 * Returns true if the menu should close because the last event was a command, even from a keyboard shortcut. A change
 * of a server's clock speed leaves the menu open, so that the user can go through the speeds with the arrow keys.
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
  // Show no menu while a full-page sheet such as Setup is open, because the menu would float above the sheet.
  if (state.sheet !== null) return null;
  if (selection?.kind === 'node' && selection.by === 'saved-run') return null;
  const awaitsPrediction = tool?.name === 'predict' && tool.prediction.pending?.answer === null;
  const isChoosing = tool?.name === 'partition' || tool?.name === 'members' || awaitsPrediction;
  const hasArrived =
    selection?.kind === 'message' && (selection.hasEnded || !isInFlight(selection.exchange));
  // A class needs the whole picture beside the message's fields, and By hand has its own buttons.
  const isInspected =
    selection?.kind === 'message' &&
    state.tab === 'inspect' &&
    (state.presenting || tool?.name === 'by-hand');
  const haveLeft =
    selection?.kind === 'clients' &&
    !visibleClients(state).some(({ node }) => node === selection.node);
  return isChoosing || hasArrived || isInspected || haveLeft || viewpoint !== null
    ? null
    : selection;
}
