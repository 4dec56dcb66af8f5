import type { Moment } from '../../../core/history/moment.js';
import { startsNewCluster } from '../../../core/simulation/world.js';
import type { DiagramSelection, AppState } from './app-state.js';

type EventDependentState = Pick<AppState, 'selection' | 'clientRequest'>;

/** Updates the selected message and the user's request after one more event. */
export function updateSelectionAfterEvent(
  state: EventDependentState,
  moment: Moment,
): EventDependentState {
  const { selection } = state;
  return {
    selection: selection?.kind === 'message' ? messageSelectionAt(moment, selection) : selection,
    clientRequest: updateClientRequest(moment, state.clientRequest),
  };
}

function updateClientRequest(
  { world }: Moment,
  request: AppState['clientRequest'],
): AppState['clientRequest'] {
  if (startsNewCluster(world)) return null;
  if (request?.answer !== null) return request;
  const replyFact = world.event.facts.find(
    (fact) => fact.kind === 'client-answered' && fact.call === request.call,
  );
  return replyFact?.kind === 'client-answered' ? { ...request, answer: replyFact.answer } : request;
}

type MessageSelection = Extract<DiagramSelection, { kind: 'message' }>;

/** Updates a selected message after the run has moved. It sets `hasEnded` once the message is no longer in flight. */
export function messageSelectionAt(
  { world }: Moment,
  selection: MessageSelection,
): MessageSelection {
  const current = world.exchanges.find(({ id }) => id === selection.exchange.id);
  const [exchange, hasEnded] = [current ?? selection.exchange, current === undefined];
  return selection.hasRunMoved && exchange === selection.exchange && hasEnded === selection.hasEnded
    ? selection
    : { ...selection, exchange, hasEnded, hasRunMoved: true };
}
