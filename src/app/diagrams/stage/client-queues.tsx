import { useCallback } from 'react';
import type { TrackedClientRequest } from '../../../core/history/tracked-client-requests.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { clientStatusWords } from '../../../i18n/catalogs/client-status.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
import { textWidthInChars } from '../../ui/text-width.js';
import { PlayheadSvgText } from '../../ui/playhead-text.js';
import {
  shortClientLabel,
  clientLetter,
  clientDisplayStatus,
  describeClientStatus,
  type ClientDisplayStatus,
} from './client-labels.js';
import type { Box, StageGeometry, Point, NodePlacement } from './geometry.js';
import { unitVector } from './message-lanes.js';
import { alignInCornerNearestNode, layOutNodeLabel } from './node-label-layout.js';
import { useVisibleClients } from './use-visible-clients.js';
import './client-queues.css';

/* All of these are in em. */
/** Distance between clients in a queue, and between the first client and its bubble. */
const [FIGURE_PITCH_EM, BUBBLE_GAP_EM] = [1.55, 0.42];
/** Width of a command's letter, padding of a bubble, and size of its result sign. */
const [CHAR_WIDTH_EM, BUBBLE_PADDING_EM, SIGN_SIZE_EM] = [0.565, 1, 0.95];
/** Height of a bubble, without and with the line below it. */
const [BUBBLE_HEIGHT_EM, HEIGHT_WITH_STATUS_EM] = [1.65, 2.8];
/** In a narrower box, even "waited 120 ms" would be cut off. */
const WIDTH_WITH_STATUS_EM = 6.5;
/** Maximum number of places in a queue, and minimum number of characters of the first client's command. */
const MAX_QUEUE_SLOTS = 4;
const MIN_COMMAND_CHARS = 3;
/** Width of a letter of a client's state. */
const STATUS_CHAR_WIDTH_EM = 0.48;

interface Props {
  /** The clients of this node, the first in front. */
  readonly clients: readonly TrackedClientRequest[];
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
}

export function AllClientQueues({ geometry }: { readonly geometry: StageGeometry }) {
  const clients = useVisibleClients();
  const { raftarium } = useApp();
  // A client's Retry is among the actions of its server, which the keyboard can also reach.
  return geometry.spots.map((spot) => (
    <g
      key={spot.id}
      className="clients"
      onClick={() => raftarium.inspect({ kind: 'node', id: spot.id })}
    >
      <ClientQueue
        clients={sortClients(clients.filter(({ node }) => node === spot.id))}
        spot={spot}
        geometry={geometry}
      />
    </g>
  ));
}

/** Waiting clients come first, then those with the newest replies. */
const sortClients = (clients: readonly TrackedClientRequest[]) => [
  ...clients.filter(({ end }) => end === null),
  ...clients.filter(({ end }) => end !== null).toReversed(),
];

/**
 * The clients beside a node. The first one shows its command and status, and the others queue behind it. Clients
 * with a reply make room for waiting ones and for the command. If not all of those fit, the last place counts the others.
 */
export function ClientQueue({ clients, spot, geometry }: Props) {
  const [first] = clients;
  const { em, outerRadius, centre } = geometry;
  const { noteBox } = spot;
  if (first === undefined) return null;
  const status = clientDisplayStatus(first);
  if (noteBox === undefined) {
    const position = layOutNodeLabel(spot, geometry)?.mark ?? {
      x: spot.x + (spot.x < centre.x ? -1 : 1) * (outerRadius + 0.7 * em),
      y: spot.y,
    };
    return (
      <g className={`client ${status}`} aria-hidden="true">
        <ClientFigure
          look={status === 'waits' ? 'behind' : status}
          {...position}
          size={0.6 * em}
          hasEye={first.skipsLog === true}
        />
      </g>
    );
  }
  const showsStatus =
    noteBox.height >= HEIGHT_WITH_STATUS_EM * em && noteBox.width >= WIDTH_WITH_STATUS_EM * em;
  const sign = status === 'waits' ? 0 : SIGN_SIZE_EM;
  const width = noteBox.width / em - BUBBLE_GAP_EM - BUBBLE_PADDING_EM - sign;
  const fittingSlots = Math.floor((width - MIN_COMMAND_CHARS * CHAR_WIDTH_EM) / FIGURE_PITCH_EM);
  const slots = Math.max(1, Math.min(MAX_QUEUE_SLOTS, fittingSlots));
  const waiting = clients.filter(({ end }) => end === null).length;
  const slotsBesideCommand = Math.floor(
    (width - textWidthInChars(shortCommand(first.command)) * CHAR_WIDTH_EM) / FIGURE_PITCH_EM,
  );
  const wanted = Math.min(slots, Math.max(1, waiting, slotsBesideCommand));
  const queue = clients.slice(0, waiting > slots ? slots - 1 : wanted);
  // The bubble stands for the first client, even if there is no place for its figure.
  const others = waiting - Math.max(1, queue.length);
  const queueWidth = FIGURE_PITCH_EM * (waiting > slots ? slots : queue.length);
  const queueWidthWithGap = queueWidth + BUBBLE_GAP_EM;
  const maxChars = Math.floor((width - queueWidth) / CHAR_WIDTH_EM);
  const command = shortenToFit(
    (showsStatus ? null : shortClientLabel(first)) ?? first.command,
    maxChars,
  );
  const bubble = textWidthInChars(command) * CHAR_WIDTH_EM + BUBBLE_PADDING_EM + sign;
  const box = alignInCornerNearestNode(spot, noteBox, {
    width: (bubble + queueWidthWithGap) * em,
    height: (showsStatus ? HEIGHT_WITH_STATUS_EM : BUBBLE_HEIGHT_EM) * em,
  });
  const away = noteBox.anchor === 'start' ? 1 : -1;
  const near = away === 1 ? box.x : box.x + box.width;
  const middle = box.y + 0.5 * BUBBLE_HEIGHT_EM * em;
  const left = away === 1 ? near : near - bubble * em;
  return (
    <g className={`client ${status}`} aria-hidden="true">
      {status !== 'gone' && <ClientConnection box={box} spot={spot} geometry={geometry} />}
      {first.tries > 1 && (
        <path
          className="bubble before"
          d={bubblePath(
            left + 0.3 * em,
            box.y - 0.2 * em,
            bubble * em,
            BUBBLE_HEIGHT_EM * em,
            away,
          )}
        />
      )}
      <path
        className="bubble"
        d={bubblePath(left, box.y, bubble * em, BUBBLE_HEIGHT_EM * em, away)}
      />
      <text className="command" x={left + 0.5 * BUBBLE_PADDING_EM * em} y={middle + 0.33 * em}>
        {command}
      </text>
      {sign > 0 && (
        <path
          className="sign"
          d={status === 'done' ? TICK_PATH : status === 'stale' ? WARNING_PATH : CROSS_PATH}
          transform={`translate(${left + (bubble - 0.85) * em},${middle}) scale(${em / 18})`}
        />
      )}
      {queue.toReversed().map((client) => {
        const at =
          near +
          away * (bubble + BUBBLE_GAP_EM + (queue.indexOf(client) + 0.5) * FIGURE_PITCH_EM) * em;
        return (
          <ClientFigure
            key={client.call}
            look={client === first ? status : client.end === null ? 'behind' : 'gone'}
            letter={clientLetter(client)}
            hasEye={client.skipsLog === true}
            x={at}
            y={middle + 0.02 * em}
            size={em}
          />
        );
      })}
      {waiting > slots && (
        <text
          className="others"
          x={near + away * (bubble + BUBBLE_GAP_EM + queueWidth - 0.5 * FIGURE_PITCH_EM) * em}
          y={middle + 0.33 * em}
        >
          +{others}
        </text>
      )}
      {showsStatus && (
        <ClientStatusText
          client={first}
          x={near}
          y={box.y + 2.62 * em}
          away={away}
          maxChars={Math.floor(noteBox.width / em / STATUS_CHAR_WIDTH_EM)}
        />
      )}
    </g>
  );
}

/** The longest form of a command that fits: whole, short, or cut off. */
function shortenToFit(command: string, maxChars: number): string {
  const short = shortCommand(command);
  if (textWidthInChars(command) <= maxChars) return command;
  return textWidthInChars(short) <= maxChars
    ? short
    : `${short.slice(0, Math.max(1, maxChars - 1))}…`;
}

/** The frame loop counts the ms of a waiting client. */
function ClientStatusText({
  client,
  away,
  maxChars,
  ...place
}: {
  readonly client: TrackedClientRequest;
  readonly x: number;
  readonly y: number;
  readonly away: 1 | -1;
  readonly maxChars: number;
}) {
  const words = useCatalogWords(clientStatusWords);
  const text = useCallback(
    (time: number) => {
      const { session, end, tries } = client;
      const state = shortenToFit(describeClientStatus(client, time, words), maxChars);
      if (session === undefined) return state;
      return `#${session.sequence} · ${end === null ? words.attempt(tries) : state}`;
    },
    [client, maxChars, words],
  );
  return (
    <PlayheadSvgText
      text={text}
      className="state"
      textAnchor={away === 1 ? 'start' : 'end'}
      {...place}
    />
  );
}

const EYE_PATH = 'M-9,5Q0,-6 9,5Q0,16 -9,5ZM-3,5a3,3 0 1 0 6,0a3,3 0 1 0 -6,0Z';
const TICK_PATH = 'M-6,0.5L-2,5L6.5,-5';
const WARNING_PATH = 'M0,-7V2M0,4.4V7';
const CROSS_PATH = 'M-5,-5L5,5M5,-5L-5,5';

function ClientFigure({
  look,
  letter,
  hasEye = false,
  x,
  y,
  size,
}: Point & {
  readonly look: ClientDisplayStatus | 'behind';
  readonly letter?: string;
  readonly hasEye?: boolean;
  readonly size: number;
}) {
  return (
    <g className={`person ${look}`} transform={`translate(${x},${y}) scale(${size / 14})`}>
      <circle cy="-9.5" r="4.6" />
      <path d="M-10.5,12V3.5A7.5,7.5 0 0 1 -3,-3.5H3A7.5,7.5 0 0 1 10.5,3.5V12Z" />
      {hasEye ? (
        <path className="eye" d={EYE_PATH} />
      ) : letter !== undefined ? (
        <text y="9.3">{letter}</text>
      ) : (
        // Without a bubble, the figure itself shows whether it has its reply.
        look === 'done' && <path className="tick" d={TICK_PATH} transform="translate(0,4.5)" />
      )}
    </g>
  );
}

/** The outline of a speech bubble, with its tail on the right or on the left. */
function bubblePath(x: number, y: number, width: number, height: number, to: 1 | -1): string {
  const r = 0.28 * height;
  const [near, far] = to === 1 ? [x, x + width] : [x + width, x];
  const [tail, middle] = [0.2 * height, y + 0.55 * height];
  const sweep = to === 1 ? 1 : 0;
  const corner = (dx: number, dy: number) => `a${r},${r} 0 0 ${sweep} ${dx * r},${dy * r}`;
  return [
    `M${near + to * r},${y}H${far - to * r}${corner(to, 1)}`,
    `V${middle - tail}L${far + to * 1.3 * tail},${middle}L${far},${middle + tail}`,
    `V${y + height - r}${corner(-to, 1)}H${near + to * r}${corner(-to, -1)}V${y + r}${corner(to, -1)}Z`,
  ].join('');
}

/** A dotted line from the nearest point of a client to the ring of its server. */
function ClientConnection({
  box,
  spot,
  geometry: { outerRadius, em },
}: Omit<Props, 'clients'> & { readonly box: Box }) {
  const from = {
    x: Math.max(box.x, Math.min(spot.x, box.x + box.width)),
    y: Math.max(box.y, Math.min(spot.y, box.y + box.height)),
  };
  const { x, y } = unitVector(spot, from);
  const [gap, reach] = [0.15 * em, outerRadius + 0.15 * em];
  return (
    <line
      className="connection"
      x1={from.x - gap * x}
      y1={from.y - gap * y}
      x2={spot.x + reach * x}
      y2={spot.y + reach * y}
    />
  );
}
