import {
  useCallback,
  useLayoutEffect,
  useSyncExternalStore,
  type CSSProperties,
  type ReactNode,
} from 'react';
import { shownExchangeOf } from '../../../core/history/placeholder-command.js';
import type { NodeId } from '../../../core/raft/node.js';
import { CLIENT_SENDER_ID, isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import type { AnnotatedEvent } from '../../../teaching/annotations/annotation-types.js';
import { currentFlightOf } from '../../../teaching/explain/message-flights.js';
import { showsTermsAlone } from '../../store/modes/authored-picture.js';
import { pausesForAnimations } from '../../store/playback/visible-highlight.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { skipUnchangedWrites } from '../../ui/frame-loop.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { useHighlightAnimation } from '../../ui/use-highlight.js';
import { labelVocabularyOf } from '../stage/messages/label-vocabulary.js';
import { isHeartbeat } from '../stage/messages/message-glyphs.js';
import { asInFlight, isConnectionError } from '../stage/messages/messages-in-flight.js';
import { isQueued, queueStateAt } from '../stage/messages/queued-messages.js';
import { formatMessageLabel } from '../stage/messages/step-messages.js';
import { Envelope } from './envelope.js';
import { messageFormsOf, type MessageForm } from './message-forms.js';
import { chooseMessageForms, spreadMessages } from './track-layout.js';
import { envelopeProps, TrackMessage, type TrackGeometry } from './track-message.js';
import { useMessageEmphasis } from './use-message-emphasis.js';
import { useReplicationWords } from './words.js';

const NO_EXCHANGES: readonly Exchange[] = [];
/** A track shows this many messages at most. By hand lists all of them. */
const MAX_MESSAGES = 6;
/** The room for the name of a sender whose records are not shown, in em. */
const SENDER_EM = textWidth('S0', SMALL_TEXT_EM) + 0.1;

interface Props {
  /** The server in whose row the track is. It has the requests to that server, and their replies. */
  readonly server: NodeId;
  /** The server at the track's other end. */
  readonly owner: NodeId | undefined;
  /** The exchange in the strip. */
  readonly discussed: number | undefined;
  /** The event that playback is animating. */
  readonly beat: AnnotatedEvent | undefined;
  readonly track: TrackGeometry;
}

/** The messages on a track. They follow the frame loop, because the store is not told of every heartbeat. */
export function TrackMessages({ server, owner, discussed, beat, track }: Props): Markup {
  const { raftarium, frames } = useApp();
  const formsOf = useMessageForms();
  const isByHand = useAppState(({ tool }) => tool?.name === 'by-hand');
  const emphasisOf = useMessageEmphasis(discussed);
  const rankOf = (one: Exchange) =>
    (emphasisOf(one) === 'subject' ? 4 : 0) + (one.lost ? 0 : 2) + (isHeartbeat(one) ? 0 : 1);
  const candidates = useExchanges()
    .filter((one) => one.to === server && one.from !== CLIENT_SENDER_ID && !isConnectionError(one))
    // Other messages would seem to come from the owner's records, but by hand the user must be able to choose them.
    .filter(({ id, from, to }) => id === discussed || from === owner || to === owner || isByHand)
    // A message that the user has dropped stays only while it is discussed.
    .filter((one) =>
      one.id === discussed
        ? one.phase !== 'served'
        : one.lost !== 'dropped' && (isInFlight(one) || one.held),
    )
    .toSorted((a, b) => rankOf(b) - rankOf(a) || b.id - a.id)
    .slice(0, MAX_MESSAGES)
    .map((exchange) => ({
      exchange,
      // The last form has no words.
      forms: formsOf(exchange).slice(emphasisOf(exchange) === 'quiet' ? -1 : 0),
      senderEm: exchange.from === owner ? 0 : SENDER_EM,
    }));
  const choices = chooseMessageForms(
    candidates.map(({ forms, senderEm }) => forms.map(({ widthEm }) => widthEm + senderEm)),
    track.widthEm,
  );
  // Their order in the page must not depend on their rank, because a moved element loses the focus.
  const shown = candidates
    .flatMap(({ exchange, forms, senderEm }, i) => {
      const form = forms[choices[i] ?? -1];
      return form ? [{ exchange, form, width: form.widthEm + senderEm }] : [];
    })
    .toSorted((a, b) => a.exchange.id - b.exchange.id);

  const root = useHighlightAnimation<HTMLDivElement>(beat !== undefined);
  useLayoutEffect(() => {
    if (shown.length === 0) return undefined;
    const movers = shown.map((_, i) => {
      const mover = root.current?.children[i] as HTMLElement | undefined;
      return skipUnchangedWrites((left: number) =>
        mover?.style.setProperty('translate', `${left}px`),
      );
    });
    return frames.add((playhead) => {
      const queue = queueStateAt(raftarium, playhead);
      const places = shown.map(({ exchange, width }, i) => ({
        width,
        place: isQueued(currentFlightOf(exchange), playhead.time, queue)
          ? (i + 1) / (shown.length + 1)
          : placeOf(exchange, playhead.time),
      }));
      for (const [i, left] of spreadMessages(places, track.widthEm).entries())
        movers[i]?.(Math.round(left * track.em));
    });
  });

  const arrived =
    beat?.exchange?.phase === 'request' && beat.exchange.to === server ? beat.exchange : null;
  const arrivedForms = arrived ? formsOf(arrived) : [];
  const [arrivedChoice = -1] = arrived
    ? chooseMessageForms([arrivedForms.map(({ widthEm }) => widthEm)], track.widthEm)
    : [];
  const arrivedForm = arrivedForms[arrivedChoice];
  return (
    <div className="track-messages" style={{ '--unit': `${track.em}px` }} ref={root}>
      {shown.map(({ exchange, form, width }) => (
        <span key={exchange.id} className="track-mover" style={{ width: width * track.em }}>
          <BeatMotion {...{ exchange, beat, track, width }} isFromOwner={exchange.from === owner}>
            <TrackMessage {...{ exchange, form, track }} emphasis={emphasisOf(exchange)} />
            {exchange.from !== owner && <small translate="no">{exchange.from}</small>}
          </BeatMotion>
        </span>
      ))}
      {arrived && arrivedForm && (
        <span className="track-mover arrived phase" aria-hidden="true">
          <span {...envelopeProps(arrived, arrivedForm, track, 'subject')}>
            <Envelope form={arrivedForm} heightEm={track.heightEm} isReply={false} isLost={false} />
          </span>
        </span>
      )}
    </div>
  );
}

function useExchanges(): readonly Exchange[] {
  const { raftarium, frames } = useApp();
  const isTooFast = useAppState((state) => state.playing && !pausesForAnimations(state));
  const read = () =>
    isTooFast ? NO_EXCHANGES : raftarium.visiblePlayhead().moment.world.exchanges;
  return useSyncExternalStore(
    useCallback((onChange: () => void) => frames.add(onChange), [frames]),
    read,
    read,
  );
}

function useMessageForms(): (exchange: Exchange) => readonly MessageForm[] {
  const { raftarium } = useApp();
  const words = useWords();
  const { range } = useReplicationWords();
  const vocabulary = useAppState(labelVocabularyOf);
  const isTermsAlone = useAppState(showsTermsAlone);
  return (exchange) => {
    const { world, initialDisks } = raftarium.visiblePlayhead().moment;
    // The slash says that a message is lost, so its words still say what it carries.
    const drawn = { ...asInFlight(shownExchangeOf(exchange, initialDisks)), lost: null };
    const label = formatMessageLabel(drawn, world, words, vocabulary);
    return messageFormsOf(drawn, { label, range, showsTermsAlone: isTermsAlone });
  };
}

/** Returns a message's place at a time in ms, from 0 at the log to 1 at the records. */
function placeOf(exchange: Exchange, time: number): number {
  const { sentAt, arrivesAt, lost } = currentFlightOf(exchange);
  // A lost message gets no further than the middle.
  const travelled = Math.min(
    lost ? 0.5 : 1,
    Math.max(0, time - sentAt) / Math.max(1, arrivesAt - sentAt),
  );
  return exchange.reply === null ? 1 - travelled : travelled;
}

/**
 * Moves a message that the animated event has sent. A copy of the leader's entries leaves their cell, follows the
 * leader's row, and turns into its track. Any other message appears at the end of the beat.
 */
function BeatMotion({
  exchange: { request, reply, sentInEvent },
  beat,
  track,
  width,
  isFromOwner,
  children,
}: Pick<Props, 'beat' | 'track'> & {
  readonly exchange: Exchange;
  readonly width: number;
  readonly isFromOwner: boolean;
  readonly children: ReactNode;
}): Markup {
  const isNew = beat !== undefined && sentInEvent === beat.after.events;
  const isCopy =
    isNew && isFromOwner && reply === null && 'entries' in request && request.entries.length > 0;
  const from = isCopy ? track.offsetOfEntry(request.prevLogIndex + 1) : null;
  const style: CSSProperties | undefined = from
    ? { '--from-x': `${from.x - (track.widthEm - width) * track.em}px`, '--from-y': `${from.y}px` }
    : undefined;
  return (
    <span
      className={from ? 'along-row phase' : isNew ? 'appearing phase' : undefined}
      style={style}
    >
      <span className={from ? 'into-track phase' : undefined}>{children}</span>
    </span>
  );
}
