import { useCallback, useLayoutEffect, useRef, useSyncExternalStore } from 'react';
import type { NodeId } from '../../../core/raft/node.js';
import { CLIENT_SENDER_ID, isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import { currentFlightOf } from '../../../teaching/explain/message-flights.js';
import { pausesForAnimations } from '../../store/playback/visible-highlight.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { termHueClass } from '../../ui/formatting.js';
import { skipUnchangedWrites } from '../../ui/frame-loop.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { rightClickProps } from '../../ui/right-click-props.js';
import { messageVerbPhrase } from '../message-text/message-descriptions.js';
import { isHeartbeat } from '../stage/messages/message-glyphs.js';
import { hasPositiveReply, senderAndReceiver } from '../message-text/message-labels.js';
import { isConnectionError } from '../stage/messages/messages-in-flight.js';
import { isQueued, queueStateAt } from '../stage/messages/queued-messages.js';

const NO_EXCHANGES: readonly Exchange[] = [];
/** A track has room for this many messages. By hand lists all of them. */
const MAX_MESSAGES = 3;

interface Props {
  /** The server in whose row the track is. It has the requests to that server, and their replies. */
  readonly server: NodeId;
  /** The server at the track's other end. */
  readonly owner: NodeId | undefined;
  /** The exchange in the strip. */
  readonly discussed: number | undefined;
}

/** The messages on a track. They follow the frame loop, because the store is not told of every heartbeat. */
export function TrackMessages({ server, owner, discussed }: Props): Markup {
  const { raftarium, frames } = useApp();
  const isTooFast = useAppState((state) => state.playing && !pausesForAnimations(state));
  const readExchanges = () =>
    isTooFast ? NO_EXCHANGES : raftarium.visiblePlayhead().moment.world.exchanges;
  const exchanges = useSyncExternalStore(
    useCallback((onChange: () => void) => frames.add(onChange), [frames]),
    readExchanges,
    readExchanges,
  );
  const rankOf = (one: Exchange) =>
    (one.id === discussed ? 4 : 0) + (one.lost ? 0 : 2) + (isHeartbeat(one) ? 0 : 1);
  const shown = exchanges
    .filter((one) => one.to === server && one.from !== CLIENT_SENDER_ID && !isConnectionError(one))
    // A message that the user has dropped stays only while it is discussed.
    .filter((one) =>
      one.id === discussed
        ? one.phase !== 'served'
        : one.lost !== 'dropped' && (isInFlight(one) || one.held),
    )
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(-MAX_MESSAGES);
  return shown.map((exchange, i) => (
    <TrackMessage
      key={exchange.id}
      exchange={exchange}
      waitsAt={shown.length === 1 ? 0.5 : i / (shown.length - 1)}
      isDiscussed={exchange.id === discussed}
      namesCaller={exchange.from !== owner}
    />
  ));
}

interface MessageProps {
  readonly exchange: Exchange;
  /** Its place while the clock stands still, from 0 at the row to 1 at the records. */
  readonly waitsAt: number;
  readonly isDiscussed: boolean;
  readonly namesCaller: boolean;
}

function TrackMessage({ exchange, waitsAt, isDiscussed, namesCaller }: MessageProps): Markup {
  const { raftarium, frames } = useApp();
  const words = useWords();
  const isSelected = useAppState(
    ({ selection }) => selection?.kind === 'message' && selection.exchange.id === exchange.id,
  );
  const isReply = exchange.reply !== null;
  const mover = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const flight = currentFlightOf(exchange);
    const move = skipUnchangedWrites((percent: string) =>
      mover.current?.style.setProperty('translate', percent),
    );
    return frames.add((playhead) => {
      const { time } = playhead;
      // A lost message gets no further than the middle.
      const travelled = Math.min(
        flight.lost ? 0.5 : 1,
        Math.max(0, time - flight.sentAt) / Math.max(1, flight.arrivesAt - flight.sentAt),
      );
      const moving = isReply ? travelled : 1 - travelled;
      const place = isQueued(flight, time, queueStateAt(raftarium, playhead)) ? waitsAt : moving;
      move(`${Math.round(100 * place)}%`);
    });
  }, [frames, raftarium, exchange, isReply, waitsAt]);

  const hasEnded = exchange.phase === 'silent';
  const selection = { kind: 'message', exchange, hasEnded } as const;
  function press(): void {
    const { tool } = raftarium.store.getState();
    // Only a message in flight has a menu.
    if (!isInFlight(exchange)) raftarium.inspect(selection);
    else if (tool?.onMessagePress) tool.onMessagePress(exchange);
    else raftarium.select(selection);
  }
  const drawn: Exchange = { ...exchange, phase: isReply ? 'reply' : 'request' };
  const meaning = [messageVerbPhrase(drawn, words), exchange.lost ? words.messages.lost : []];
  const label = words.messages.withRoute(...senderAndReceiver(drawn), meaning.flat().join(' · '));
  const sign = signOf(exchange);
  return (
    <span className="track-mover" ref={mover}>
      <button
        type="button"
        className={`track-message ${termHueClass('term' in exchange.request ? exchange.request.term : 0)}`}
        aria-label={label}
        title={label}
        data-sign={sign}
        data-discussed={isDiscussed || undefined}
        data-lost={exchange.lost ?? undefined}
        data-menu-anchor={isSelected || undefined}
        onClick={press}
        {...rightClickProps(() => raftarium.select(selection))}
      >
        <svg viewBox="-14 -10 28 20" aria-hidden="true">
          <path
            className="track-envelope"
            d={isReply ? 'M-11,-8H5L13,0L5,8H-11Z' : 'M11,-8H-5L-13,0L-5,8H11Z'}
          />
          <path d={SIGN_PATHS[sign]} />
          {exchange.lost !== null && <path className="track-loss" d="M-13,9L13,-9" />}
        </svg>
        {namesCaller && <small translate="no">{exchange.from}</small>}
      </button>
    </span>
  );
}

const SIGN_PATHS = {
  tick: 'M-6,0L-3,3.5L3.5,-3.5',
  cross: 'M-5,-3.5L2,3.5M2,-3.5L-5,3.5',
  heartbeat: 'M1,0h0.1',
  content: 'M-3,-4V4M1.5,-4V4M6,-4V4',
  question: 'M-1,-2.5C-1,-6 4.5,-6 4.5,-2.7C4.5,-0.5 1.7,-0.8 1.7,1.5M1.7,4.6v0.1',
} as const;

function signOf(exchange: Exchange): keyof typeof SIGN_PATHS {
  if (exchange.reply !== null) return hasPositiveReply(exchange) ? 'tick' : 'cross';
  if ('candidateId' in exchange.request) return 'question';
  return isHeartbeat(exchange) ? 'heartbeat' : 'content';
}
