import type { Exchange } from '../../../core/simulation/exchange.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { asInFlight } from '../stage/messages/messages-in-flight.js';
import { createMessageRoleLookup, findWorldsAroundStep } from '../stage/messages/step-messages.js';

export type MessageEmphasis = 'subject' | 'usual' | 'quiet';

/** In a round, all messages of the subject stand out, and the others are quiet. Otherwise only the strip's does. */
export function useMessageEmphasis(
  discussed: number | undefined,
): (exchange: Exchange) => MessageEmphasis {
  const { raftarium } = useApp();
  const step = useAppState((state) => findWorldsAroundStep(state, raftarium.playhead()));
  const selected = useAppState(({ selection }) =>
    selection?.kind === 'message' ? selection.exchange.id : null,
  );
  if (step?.round === undefined) return ({ id }) => (id === discussed ? 'subject' : 'usual');
  const partOf = createMessageRoleLookup(step, []);
  return (exchange) =>
    exchange.id === selected || partOf(asInFlight(exchange)) !== 'unrelated' ? 'subject' : 'quiet';
}
