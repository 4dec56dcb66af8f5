import { CROSS_PATH, QUESTION_MARK_PATH } from '../../../ui/sign-paths.js';
import { max } from 'd3';
import type { TrackedClientRequest } from '../../../../core/history/tracked-client-requests.js';
import { useWords } from '../../../ui/app-context.js';
import { isLongCommand, shortestCommand } from '../../../ui/shorten-command.js';
import { SMALL_TEXT_EM, textWidth } from '../../../ui/text-width.js';
import { useHighlight, useHighlightAnimation } from '../../../ui/use-highlight.js';
import {
  clientBubbleLines,
  RESULT_SIGN,
  clientShortText,
  clientLetter,
  clientDisplayStatus,
  clientStatusTextOptions,
  type ClientDisplayStatus,
} from './client-labels.js';
import {
  boxCenterOf,
  type Box,
  type StageGeometry,
  type Point,
  type Size,
  type NodePlacement,
} from '../geometry.js';
import type { LabelForm } from '../labels/label-placement.js';
import { unitVector } from '../messages/message-lanes.js';
import './client-queues.css';

/* All of these are in em. */
/** Distance between clients in a queue, and between the first client and its bubble. */
const [FIGURE_PITCH_EM, BUBBLE_GAP_EM] = [1.55, 0.42];
/** Font size of a command, padding of a bubble, and size of its result sign. */
const [COMMAND_EM, BUBBLE_PADDING_EM, SIGN_SIZE_EM] = [0.95, 0.9, 0.95];
/** Height of a bubble, without and with its remark. */
const [BUBBLE_HEIGHT_EM, HEIGHT_WITH_REMARK_EM] = [1.65, 2.8];
/** The height that a second line adds to a bubble. */
const LINE_HEIGHT_EM = 1.05;
const MAX_QUEUE_SLOTS = 4;
/** The minimum width for a speech bubble. With less, only the client's figure is drawn. */
const MIN_BUBBLE_WIDTH_EM = 5;
/** The minimum width for a queue. With less, a second figure would leave no room for the command. */
const MIN_QUEUE_WIDTH_EM = 8;

/** Room for a figure with "x=100", with "x=1", and alone. */
export const SMALL_CLIENT_SIZES_EM: readonly Size[] = [6.9, 5.6, FIGURE_PITCH_EM].map((width) => ({
  width,
  height: BUBBLE_HEIGHT_EM,
}));
/** The sizes of a client label, from large to small. The larger ones fit a remark, or both "x=1 done" and a figure. */
export const CLIENT_SIZES_EM: readonly Size[] = [
  ...[9.1, 7.4].map((width) => ({ width, height: HEIGHT_WITH_REMARK_EM })),
  { width: 8.6, height: BUBBLE_HEIGHT_EM },
  ...SMALL_CLIENT_SIZES_EM,
];
/** Room for "owner=alice" on one line or on two. A label goes far out of its way before it cuts such a command. */
export const LONG_CLIENT_SIZES_EM: readonly LabelForm[] = [
  ...[10.2, 7.6].map((width) => ({ width, height: HEIGHT_WITH_REMARK_EM })),
  { width: 10.2, height: BUBBLE_HEIGHT_EM },
  ...SMALL_CLIENT_SIZES_EM.map((size) => ({ ...size, cost: 12 })),
];

interface Props {
  /** The clients of this node, the first in front. */
  readonly clients: readonly TrackedClientRequest[];
  /** The room for them, in px. */
  readonly box: Box;
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
  /** True if a small bubble may show the duration in place of the command. */
  readonly mayHideCommand?: boolean;
}

const queuedLookOf = ({ end }: TrackedClientRequest) => (end === null ? 'behind' : 'gone');

const bubbleWidthEm = (lines: readonly string[], hasSign: boolean) =>
  (max(lines, (line) => textWidth(line, COMMAND_EM, 'mono')) ?? 0) +
  BUBBLE_PADDING_EM +
  (hasSign ? SIGN_SIZE_EM : 0);

const extraHeightEm = (lines: readonly string[]) => (lines.length - 1) * LINE_HEIGHT_EM;

/**
 * Divides a label's width between the bubble's text, its result sign and the figures. Without a figure, the bubble may
 * seem to belong to the server. The sign, and then the last figure, are given up only to keep a long value whole.
 */
function divideWidth(
  client: TrackedClientRequest,
  waiting: number,
  widthEm: number,
  isHigh: boolean,
): { readonly minSlots: number; readonly maxBubbleEm: number; readonly fitsSign: boolean } {
  const text = clientShortText(client);
  const neededEm = (short: string) => (isLongCommand(text) ? bubbleWidthEm([short], true) : 0);
  const restEm = (slots: number) => widthEm - BUBBLE_GAP_EM - slots * FIGURE_PITCH_EM;
  const hasQueue = waiting > 1 && widthEm >= MIN_QUEUE_WIDTH_EM && neededEm(text) <= restEm(2);
  // On a single line, a read's result needs one more character.
  const shortest = (isHigh ? '' : RESULT_SIGN) + shortestCommand(text);
  const hasFigure = !isLongCommand(text) || bubbleWidthEm([shortest], false) <= restEm(1);
  const minSlots = hasQueue ? 2 : Number(hasFigure);
  const maxBubbleEm = restEm(minSlots);
  return { minSlots, maxBubbleEm, fitsSign: neededEm(shortest) <= maxBubbleEm };
}

/**
 * Draws the clients beside a node. The first client has a speech bubble, and the others queue behind. If they do not
 * all fit, the last slot shows how many more are waiting. If only one figure fits, that figure shows the count.
 */
export function ClientQueue({ clients, box: room, spot, geometry, mayHideCommand }: Props) {
  const words = useWords().clientStatus;
  const [first] = clients;
  const isJustAnswered =
    useHighlight()?.latest.after.event.facts.some(
      (fact) => fact.kind === 'client-answered' && fact.call === first?.call,
    ) === true;
  const motion = useHighlightAnimation<SVGGElement>(isJustAnswered);
  const { em } = geometry;
  if (first === undefined) return null;
  const status = clientDisplayStatus(first);
  if (room.width < MIN_BUBBLE_WIDTH_EM * em)
    return (
      <g className={`client ${status}`} aria-hidden="true">
        <ClientFigure
          look={status === 'waits' ? 'behind' : status}
          x={room.x + room.width / 2}
          y={room.y + room.height / 2}
          size={0.8 * em}
          hasEye={first.skipsLog === true}
        />
      </g>
    );

  const waiting = clients.filter(({ end }) => end === null).length;
  const roomEm = room.width / em - BUBBLE_GAP_EM;
  const isHigh = room.height >= HEIGHT_WITH_REMARK_EM * em;
  const { minSlots, maxBubbleEm, ...division } = divideWidth(
    first,
    waiting,
    room.width / em,
    isHigh,
  );
  // A duration does not take the second line from a long command.
  const needsBothLines =
    status === 'done' &&
    first.session === undefined &&
    bubbleWidthEm([clientShortText(first)], true) > maxBubbleEm;
  const remark =
    isHigh &&
    !needsBothLines &&
    clientStatusTextOptions(first, words).find(
      (text) => textWidth(text, SMALL_TEXT_EM * em) <= room.width,
    );
  // A remark names a failure, so a long command can have the sign's room.
  const fitsSign =
    division.fitsSign && !(remark && status !== 'done' && isLongCommand(clientShortText(first)));
  const maxLines = isHigh && !remark ? 2 : 1;
  const widthOf = (client: TrackedClientRequest, lines: readonly string[]) =>
    bubbleWidthEm(lines, fitsSign && client.end !== null);
  const linesOf = (client: TrackedClientRequest) =>
    clientBubbleLines(
      client,
      words,
      (lines) => lines.length <= maxLines && widthOf(client, lines) <= maxBubbleEm,
      isHigh ? 'hidden' : mayHideCommand ? 'preferred' : 'added',
    );
  const asked = { ...first, end: null };
  const answered = { ...first, end: first.end ?? ({ at: 0, event: 0, answer: 'done' } as const) };
  // The bubble keeps its size when the reply arrives.
  const bubbleEm = max([asked, answered], (client) => widthOf(client, linesOf(client))) ?? 0;
  const extraEm = max([asked, answered], (client) => extraHeightEm(linesOf(client))) ?? 0;
  const slots = Math.min(MAX_QUEUE_SLOTS, Math.floor((roomEm - bubbleEm) / FIGURE_PITCH_EM));
  const queue = clients.slice(
    0,
    slots > 1 && waiting + Number(first.end !== null) > slots
      ? slots - 1
      : Math.max(minSlots, slots),
  );
  const others = waiting - queue.filter(({ end }) => end === null).length;
  const isCountOnFigure = others > 0 && slots <= 1;
  const away = boxCenterOf(room).x > spot.x ? 1 : -1;
  // The bubble takes the corner that is nearest to the server.
  const [width, height] = [bubbleEm * em, (BUBBLE_HEIGHT_EM + extraEm) * em];
  const bubble = {
    x: room.x + (away === 1 ? 0 : room.width - width),
    y: room.y + (boxCenterOf(room).y < spot.y ? room.height - height : 0),
    width,
    height,
  };
  const near = away === 1 ? bubble.x : bubble.x + bubble.width;
  const tail = queue.length > 0 ? away : null;
  const middle = bubble.y + bubble.height / 2;
  const slotX = (slot: number) =>
    near + away * (bubbleEm + BUBBLE_GAP_EM + (slot + 0.5) * FIGURE_PITCH_EM) * em;
  return (
    <g className={`client ${status}`} ref={motion} aria-hidden="true">
      {status !== 'gone' && <ClientConnection box={bubble} spot={spot} geometry={geometry} />}
      {isJustAnswered && (
        <g className="before-reply phase">
          <Bubble
            client={asked}
            lines={linesOf(asked)}
            box={bubble}
            tail={tail}
            {...{ em, fitsSign }}
          />
        </g>
      )}
      <g className={isJustAnswered ? 'after-reply phase' : undefined}>
        <Bubble
          client={first}
          lines={linesOf(first)}
          box={bubble}
          tail={tail}
          {...{ em, fitsSign }}
        />
        {remark && (
          <text
            className="remark"
            textAnchor={away === 1 ? 'start' : 'end'}
            x={near}
            y={bubble.y + (bubble.y > room.y ? -0.35 : 2.62) * em}
          >
            {remark}
          </text>
        )}
      </g>
      {queue.map((client, slot) => (
        <ClientFigure
          key={client.call}
          look={client === first ? status : queuedLookOf(client)}
          letter={isCountOnFigure ? `+${others}` : clientLetter(client)}
          hasEye={client.skipsLog === true && !isCountOnFigure}
          x={slotX(slot)}
          y={middle + 0.07 * em}
          size={em}
        />
      ))}
      {others > 0 && !isCountOnFigure && (
        <text className="others" x={slotX(queue.length)} y={middle + 0.33 * em}>
          +{others}
        </text>
      )}
    </g>
  );
}

/**
 * Draws a speech bubble whose tail points at the client's figure. A second outline behind it indicates earlier
 * attempts.
 */
function Bubble({
  client,
  lines,
  box: { x, y, width, height },
  tail,
  em,
  fitsSign,
}: {
  readonly client: TrackedClientRequest;
  readonly lines: readonly string[];
  readonly box: Box;
  readonly tail: 1 | -1 | null;
  readonly em: number;
  readonly fitsSign: boolean;
}) {
  const status = clientDisplayStatus(client);
  const hasSign = fitsSign && status !== 'waits';
  return (
    <g className={`speech ${status}`}>
      {client.tries > 1 && (
        <path
          className="bubble before"
          d={bubblePath(x + 0.3 * em, y - 0.2 * em, width, height, tail, em)}
        />
      )}
      <path className="bubble" d={bubblePath(x, y, width, height, tail, em)} />
      {lines.map((line, i) => (
        <text
          key={i === 0 ? 'first' : 'second'}
          className="command"
          x={x + (width - (hasSign ? SIGN_SIZE_EM * em : 0)) / 2}
          y={y + height / 2 + (0.33 + i * LINE_HEIGHT_EM - extraHeightEm(lines) / 2) * em}
        >
          {line}
        </text>
      ))}
      {hasSign && (
        <path
          className="sign"
          d={SIGN_PATHS[status]}
          transform={`translate(${x + width - 0.8 * em},${y + height / 2}) scale(${em / 18})`}
        />
      )}
    </g>
  );
}

const EYE_PATH = 'M-9,5Q0,-6 9,5Q0,16 -9,5ZM-3,5a3,3 0 1 0 6,0a3,3 0 1 0 -6,0Z';
const TICK_PATH = 'M-6,0.5L-2,5L6.5,-5';
const SIGN_PATHS = {
  done: TICK_PATH,
  stale: 'M0,-7V2M0,4.4V7',
  refused: CROSS_PATH,
  // A cross would say that the request has failed, which nobody knows.
  gone: QUESTION_MARK_PATH,
};

function ClientFigure({
  look,
  letter,
  hasEye,
  x,
  y,
  size,
}: Point & {
  readonly look: ClientDisplayStatus | 'behind';
  readonly letter?: string;
  readonly hasEye: boolean;
  readonly size: number;
}) {
  // Without a bubble, the figure itself shows whether it has its reply.
  const showsReply = letter === undefined && look === 'done';
  return (
    <g className={`person ${look}`} transform={`translate(${x},${y}) scale(${size / 14})`}>
      <circle cy="-9.5" r="4.6" />
      <path d="M-10.5,12V3.5A7.5,7.5 0 0 1 -3,-3.5H3A7.5,7.5 0 0 1 10.5,3.5V12Z" />
      {hasEye && <path className="eye" d={EYE_PATH} />}
      {!hasEye && letter !== undefined && <text y="9.3">{letter}</text>}
      {!hasEye && showsReply && (
        <path className="tick" d={TICK_PATH} transform="translate(0,4.5)" />
      )}
    </g>
  );
}

/** The outline of a speech bubble, with its tail on the right (1), on the left (-1) or nowhere. */
function bubblePath(
  x: number,
  y: number,
  width: number,
  height: number,
  side: 1 | -1 | null,
  em: number,
): string {
  const to = side ?? 1;
  const r = 0.28 * BUBBLE_HEIGHT_EM * em;
  const [near, far] = to === 1 ? [x, x + width] : [x + width, x];
  const [tail, middle] = [side === null ? 0 : 0.2 * BUBBLE_HEIGHT_EM * em, y + 0.55 * height];
  const sweep = to === 1 ? 1 : 0;
  const corner = (dx: number, dy: number) => `a${r},${r} 0 0 ${sweep} ${dx * r},${dy * r}`;
  return [
    `M${near + to * r},${y}H${far - to * r}${corner(to, 1)}`,
    `V${middle - tail}L${far + to * 1.3 * tail},${middle}L${far},${middle + tail}`,
    `V${y + height - r}${corner(-to, 1)}H${near + to * r}${corner(-to, -1)}V${y + r}${corner(to, -1)}Z`,
  ].join('');
}

/** The minimum length of the line from a client to its server. A shorter line would look like a speck. */
const MIN_CONNECTION_EM = 0.8;

/** A line from the nearest point of a client to the ring of its server. */
function ClientConnection({
  box,
  spot,
  geometry: { outerRadius, em },
}: Pick<Props, 'spot' | 'geometry'> & { readonly box: Box }) {
  const from = {
    x: Math.max(box.x, Math.min(spot.x, box.x + box.width)),
    y: Math.max(box.y, Math.min(spot.y, box.y + box.height)),
  };
  const { x, y } = unitVector(spot, from);
  const [gap, reach] = [0.15 * em, outerRadius + 0.15 * em];
  if (Math.hypot(from.x - spot.x, from.y - spot.y) - reach - gap < MIN_CONNECTION_EM * em)
    return null;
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
