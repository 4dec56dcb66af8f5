import { useCallback, useLayoutEffect, useMemo } from 'react';
import type { ClientCall } from '../../../core/history/client-calls.js';
import { shortCommand } from '../../../i18n/short-forms.js';
import { clientWords } from '../../../i18n/catalogs/clients.js';
import { partsHiddenByLesson, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { textWidthInChars } from '../../ui/text-width.js';
import { PlayheadSvgText } from '../../ui/playhead-text.js';
import {
  shortClientLabel,
  clientLetter,
  clientDisplayStatus,
  describeClientStatus,
  type ClientDisplayStatus,
} from './client-labels.js';
import type { ClientSpaceByNode, StageGeometry, Point, NodePlacement } from './geometry.js';
import { placeInSpareArea, layOutNodeLabel, type NodeLabelLayout } from './node-label-layout.js';
import { useVisibleClients } from './use-clients.js';
import './client-queues.css';

/* All of these are in em. */
/** Distance between clients in a queue, and between the first client and its bubble. */
const [FIGURE_PITCH_EM, BUBBLE_GAP_EM] = [1.55, 0.42];
/** Width of a command's letter, padding of a bubble, and size of its result sign. */
const [CHAR_WIDTH_EM, BUBBLE_PADDING_EM, SIGN_SIZE_EM] = [0.565, 1, 0.95];
/** Height of a bubble, without and with the line below it. */
const [BUBBLE_HEIGHT_EM, HEIGHT_WITH_STATUS_EM] = [1.65, 2.8];
/** Space between the bubble and the node. */
const ARROW_LENGTH_EM = 1.7;
/** Maximum number of places in a queue, and minimum number of characters of the first client's command. */
const MAX_QUEUE_SLOTS = 4;
const MIN_COMMAND_CHARS = 3;
/** Maximum number of characters in a client's state. */
const MAX_STATUS_CHARS = 19;

interface Props {
  /** The clients of this node, the first in front. */
  readonly clients: readonly ClientCall[];
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
}

/** `onSpaceUsed` reports which part of each node's label the clients take. */
export function AllClientQueues({
  geometry,
  onSpaceUsed,
}: {
  readonly geometry: StageGeometry;
  readonly onSpaceUsed: (usage: ClientSpaceByNode) => void;
}) {
  const clients = useVisibleClients();
  const queues = useMemo(
    () =>
      geometry.spots.map((spot) => ({
        spot,
        queue: sortClients(clients.filter(({ node }) => node === spot.id)),
      })),
    [clients, geometry],
  );
  const usageJson = JSON.stringify(
    queues.flatMap(({ spot, queue: [first] }) =>
      first ? [[spot.id, spaceUsedBy(first, geometry)]] : [],
    ),
  );
  useLayoutEffect(() => {
    onSpaceUsed(new Map(JSON.parse(usageJson)));
    return () => onSpaceUsed(new Map());
  }, [onSpaceUsed, usageJson]);
  return queues.map(({ spot, queue }) => (
    <ClientQueue key={spot.id} clients={queue} spot={spot} geometry={geometry} />
  ));
}

/** Waiting clients come first, then those with the newest replies. */
const sortClients = (clients: readonly ClientCall[]) => [
  ...clients.filter(({ end }) => end === null),
  ...clients.filter(({ end }) => end !== null).toReversed(),
];

function spaceUsedBy(
  client: ClientCall,
  { level }: StageGeometry,
): ReturnType<ClientSpaceByNode['get']> {
  if (level?.client !== 'mark') return 'rest';
  const hasFailed = client.end !== null && client.end.answer !== 'done';
  return hasFailed || shortClientLabel(client) !== null ? 'timer' : 'unit';
}

/**
 * The clients beside a node. The first one shows its command and status, and the others queue behind it. Clients
 * with a reply make room for waiting ones and for the command. If not all of those fit, the last place counts the others.
 */
export function ClientQueue({ clients, spot, geometry }: Props) {
  const lines = layOutNodeLabel(spot, geometry);
  const [first] = clients;
  const { em, level } = geometry;
  if (first === undefined) return null;
  const status = clientDisplayStatus(first);
  if (lines === null || level === null) {
    const away = (spot.x < geometry.centre.x ? -0.9 : 0.9) * geometry.outerRadius;
    return (
      <ClientFigure
        look={figureStyleWithoutBubble(status)}
        x={spot.x + away}
        y={spot.y - 0.7 * geometry.outerRadius}
        size={0.65 * em}
      />
    );
  }
  if (level.client === 'mark')
    return <CompactClient client={first} lines={lines} geometry={geometry} />;

  const hasArrow = level.names;
  const showsStatus = level.client !== 'command';
  const sign = status === 'waits' ? 0 : SIGN_SIZE_EM;
  const width =
    lines.spareArea.width / em -
    BUBBLE_GAP_EM -
    BUBBLE_PADDING_EM -
    sign -
    (hasArrow ? ARROW_LENGTH_EM : 0);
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
    level.client === 'all',
    maxChars,
  );
  const bubble = textWidthInChars(command) * CHAR_WIDTH_EM + BUBBLE_PADDING_EM + sign;
  const box = placeInSpareArea(lines, {
    width: (bubble + queueWidthWithGap + (hasArrow ? ARROW_LENGTH_EM : 0)) * em,
    height: (showsStatus ? HEIGHT_WITH_STATUS_EM : BUBBLE_HEIGHT_EM) * em,
  });
  const away = lines.spareArea.anchor === 'start' ? 1 : -1;
  const near =
    (away === 1 ? box.x : box.x + box.width) + away * (hasArrow ? ARROW_LENGTH_EM * em : 0);
  const middle = box.y + 0.5 * BUBBLE_HEIGHT_EM * em;
  const left = away === 1 ? near : near - bubble * em;
  return (
    <g className={`client ${status}`} aria-hidden="true">
      {hasArrow && (
        <ClientArrow look={status} spot={spot} geometry={geometry} from={{ x: near, y: middle }} />
      )}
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
          d={status === 'done' ? TICK_PATH : CROSS_PATH}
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
        <ClientStatusText client={first} x={near} y={box.y + 2.62 * em} away={away} />
      )}
    </g>
  );
}

/** Without a bubble, a waiting client is hollow, like those in a queue. */
const figureStyleWithoutBubble = (status: ClientDisplayStatus) =>
  status === 'waits' ? 'behind' : status;

/** A client in the line of its node's timer: a small figure, with its value, its number or a cross. */
function CompactClient({
  client,
  lines: { roleIcon, textStart, trailingIcon },
  geometry,
}: {
  readonly client: ClientCall;
  readonly lines: NodeLabelLayout;
  readonly geometry: StageGeometry;
}) {
  const { em } = geometry;
  const [status, label] = [clientDisplayStatus(client), shortClientLabel(client)];
  // In the first lessons, the line has no timer, so the figure can stand right beside its node.
  const hasNoTimer = useAppState((state) => partsHiddenByLesson(state).includes('elections'));
  return (
    <g className={`client ${status}`} aria-hidden="true">
      <ClientFigure
        look={figureStyleWithoutBubble(status)}
        {...(hasNoTimer ? roleIcon : trailingIcon)}
        size={(hasNoTimer ? 0.8 : 0.65) * em}
        hasEye={client.skipsLog === true}
      />
      {status === 'refused' || status === 'gone' ? (
        <path
          className="sign"
          d={CROSS_PATH}
          transform={`translate(${(textStart.x + 2 * trailingIcon.x) / 3},${trailingIcon.y}) scale(${em / 14})`}
        />
      ) : (
        label !== null && (
          <text className="command" x={textStart.x} y={textStart.y} textAnchor={textStart.anchor}>
            {shortenToFit(label, true, 5)}
          </text>
        )
      )}
    </g>
  );
}

/** The longest form of a command that fits: whole, short, or cut off. */
function shortenToFit(command: string, allowsFull: boolean, maxChars: number): string {
  const short = shortCommand(command);
  if (allowsFull && textWidthInChars(command) <= maxChars) return command;
  return textWidthInChars(short) <= maxChars
    ? short
    : `${short.slice(0, Math.max(1, maxChars - 1))}…`;
}

/** The frame loop counts the ms of a waiting client. */
function ClientStatusText({
  client,
  away,
  ...place
}: {
  readonly client: ClientCall;
  readonly x: number;
  readonly y: number;
  readonly away: 1 | -1;
}) {
  const words = useCatalogWords(clientWords);
  const text = useCallback(
    (time: number) => {
      const { session, end, tries } = client;
      const state = shortenToFit(describeClientStatus(client, time, words), true, MAX_STATUS_CHARS);
      if (session === undefined) return state;
      return `#${session.sequence} · ${end === null ? words.attempt(tries) : state}`;
    },
    [client, words],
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

/**
 * The line between a client's bubble and its node. It points to the node while the client waits, and back once there
 * is a reply.
 */
function ClientArrow({
  look,
  spot,
  geometry: { outerRadius, em },
  from,
}: {
  readonly look: ClientDisplayStatus;
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
  readonly from: Point;
}) {
  const to = Math.sign(spot.x - from.x);
  const up = from.y - spot.y;
  const start = from.x + to * 0.3 * em;
  const end = spot.x - to * Math.sqrt(Math.max(0, (outerRadius + 0.25 * em) ** 2 - up ** 2));
  const isReply = look === 'done' || look === 'refused';
  const [tail, head, ahead] = isReply ? [end, start, -to] : [start, end, to];
  if (look === 'gone') return null;
  return (
    <g className="way">
      <path className={isReply ? 'back' : ''} d={`M${tail},${from.y}H${head - ahead * 0.5 * em}`} />
      <path
        className="arrow"
        d={`M${head},${from.y}l${-ahead * 0.55 * em},${-0.36 * em}v${0.72 * em}Z`}
      />
    </g>
  );
}
