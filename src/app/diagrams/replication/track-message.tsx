import { isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { termHueClass } from '../../ui/formatting.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { rightClickProps } from '../../ui/right-click-props.js';
import { messageVerbPhrase } from '../message-text/message-descriptions.js';
import { hasPositiveReply, senderAndReceiver } from '../message-text/message-labels.js';
import { isHeartbeat } from '../stage/messages/message-glyphs.js';
import { asInFlight } from '../stage/messages/messages-in-flight.js';
import { Envelope } from './envelope.js';
import type { MessageForm } from './message-forms.js';
import type { MessageEmphasis } from './use-message-emphasis.js';

export interface TrackGeometry {
  readonly em: number;
  readonly widthEm: number;
  /** The height of a message with words. */
  readonly heightEm: number;
  /** Returns the position of the owner's entry in px, from the track's left end. */
  readonly offsetOfEntry: (index: number) => { readonly x: number; readonly y: number };
}

export function envelopeProps(
  exchange: Exchange,
  form: MessageForm,
  track: TrackGeometry,
  emphasis: MessageEmphasis,
) {
  const isDiscussed = emphasis === 'subject';
  const { request, reply, lost } = exchange;
  return {
    className: `track-message ${termHueClass('term' in request ? request.term : 0)}`,
    style: { width: form.widthEm * track.em, '--height': `${track.heightEm * track.em}px` },
    'data-heartbeat': (isHeartbeat(exchange) && !isDiscussed && form.kind === 'icon') || undefined,
    'data-leg': reply === null ? 'request' : hasPositiveReply(exchange) ? 'yes' : 'no',
    'data-discussed': isDiscussed || undefined,
    'data-quiet': emphasis === 'quiet' || undefined,
    'data-lost': lost ?? undefined,
  };
}

/** A message on a track. Pressing it opens its menu. */
export function TrackMessage({
  exchange,
  form,
  track,
  emphasis,
}: {
  readonly exchange: Exchange;
  readonly form: MessageForm;
  readonly track: TrackGeometry;
  readonly emphasis: MessageEmphasis;
}): Markup {
  const { raftarium } = useApp();
  const words = useWords();
  const isSelected = useAppState(
    ({ selection }) => selection?.kind === 'message' && selection.exchange.id === exchange.id,
  );
  const selection = { kind: 'message', exchange, hasEnded: exchange.phase === 'silent' } as const;
  function press(): void {
    const { tool } = raftarium.store.getState();
    // Only a message in flight has a menu.
    if (!isInFlight(exchange)) raftarium.inspect(selection);
    else if (tool?.onMessagePress) tool.onMessagePress(exchange);
    else raftarium.select(selection);
  }
  const drawn = asInFlight(exchange);
  const meaning = [messageVerbPhrase(drawn, words), exchange.lost ? words.messages.lost : []];
  const label = words.messages.withRoute(...senderAndReceiver(drawn), meaning.flat().join(' · '));
  return (
    <button
      type="button"
      {...envelopeProps(exchange, form, track, emphasis)}
      aria-label={label}
      title={label}
      data-menu-anchor={isSelected || undefined}
      onClick={press}
      {...rightClickProps(() => raftarium.select(selection))}
    >
      <Envelope
        form={form}
        heightEm={track.heightEm}
        isReply={exchange.reply !== null}
        isLost={exchange.lost !== null}
      />
    </button>
  );
}
