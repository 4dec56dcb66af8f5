import { useCallback, useLayoutEffect, useMemo } from 'react';
import type { Client } from '../../../core/history/clients.js';
import { shortCommand } from '../../../i18n/short.js';
import { clientWords } from '../../../i18n/catalogs/clients.js';
import { unexplainedIn, useSlice, useWordsOf } from '../../ui/app-context.js';
import { textWidth } from '../../ui/text-width.js';
import { DrawnText } from '../../ui/frame-text.js';
import { gistOf, letterOf, lookOf, stateInWords, type Look } from './client-words.js';
import type { Asked, Geometry, Point, Spot } from './geometry.js';
import { inRest, linesOf, type Lines } from './node-label.js';
import { useClients } from './use-clients.js';
import './clients.css';

/* All of these are in em. */
/** Distance between clients in a queue, and between the first client and its bubble. */
const [PERSON, GAP] = [1.55, 0.42];
/** Width of a command's letter, padding of a bubble, and size of its result sign. */
const [LETTER, AROUND, SIGN] = [0.565, 1, 0.95];
/** Height of a bubble, without and with the line below it. */
const [BUBBLE, WHOLE] = [1.65, 2.8];
/** Space between the bubble and the node. */
const DOOR = 1.7;
/** Maximum number of places in a queue, and minimum number of characters of the first client's command. */
const MOST = 4;
const READABLE = 3;
/** Maximum number of characters in a client's state. */
const STATE = 19;

interface Props {
  /** The clients of this node, the first in front. */
  readonly clients: readonly Client[];
  readonly spot: Spot;
  readonly geometry: Geometry;
}

/** `onSpaceUsed` reports which part of each node's label the clients take. */
export function AllClients({
  geometry,
  onAsked,
}: {
  readonly geometry: Geometry;
  readonly onAsked: (asked: Asked) => void;
}) {
  const clients = useClients();
  const queues = useMemo(
    () =>
      geometry.spots.map((spot) => ({
        spot,
        queue: inOrder(clients.filter(({ node }) => node === spot.id)),
      })),
    [clients, geometry],
  );
  const places = JSON.stringify(
    queues.flatMap(({ spot, queue: [first] }) =>
      first ? [[spot.id, placeOf(first, geometry)]] : [],
    ),
  );
  useLayoutEffect(() => {
    onAsked(new Map(JSON.parse(places)));
    return () => onAsked(new Map());
  }, [onAsked, places]);
  return queues.map(({ spot, queue }) => (
    <Clients key={spot.id} clients={queue} spot={spot} geometry={geometry} />
  ));
}

/** Waiting clients come first, then those with the newest replies. */
const inOrder = (clients: readonly Client[]) => [
  ...clients.filter(({ end }) => end === null),
  ...clients.filter(({ end }) => end !== null).toReversed(),
];

function placeOf(client: Client, { level }: Geometry): ReturnType<Asked['get']> {
  if (level?.client !== 'mark') return 'rest';
  const hasFailed = client.end !== null && client.end.answer !== 'done';
  return hasFailed || gistOf(client) !== null ? 'timer' : 'unit';
}

/**
 * The clients beside a node. The first one shows its command and status, and the others queue behind it. Clients
 * with a reply make room for waiting ones and for the command. If not all of those fit, the last place counts the others.
 */
export function Clients({ clients, spot, geometry }: Props) {
  const lines = linesOf(spot, geometry);
  const [first] = clients;
  const { em, level } = geometry;
  if (first === undefined) return null;
  const look = lookOf(first);
  if (lines === null || level === null) {
    const away = (spot.x < geometry.centre.x ? -0.9 : 0.9) * geometry.reach;
    return (
      <Person
        look={alone(look)}
        x={spot.x + away}
        y={spot.y - 0.7 * geometry.reach}
        size={0.65 * em}
      />
    );
  }
  if (level.client === 'mark') return <Brief client={first} lines={lines} geometry={geometry} />;

  const hasDoor = level.names;
  const isTold = level.client !== 'command';
  const sign = look === 'waits' ? 0 : SIGN;
  const width = lines.rest.width / em - GAP - AROUND - sign - (hasDoor ? DOOR : 0);
  const seen = Math.floor((width - READABLE * LETTER) / PERSON);
  const places = Math.max(1, Math.min(MOST, seen));
  const waiting = clients.filter(({ end }) => end === null).length;
  const beside = Math.floor((width - textWidth(shortCommand(first.command)) * LETTER) / PERSON);
  const wanted = Math.min(places, Math.max(1, waiting, beside));
  const queue = clients.slice(0, waiting > places ? places - 1 : wanted);
  // The bubble stands for the first client, even if there is no place for its figure.
  const others = waiting - Math.max(1, queue.length);
  const line = PERSON * (waiting > places ? places : queue.length);
  const people = line + GAP;
  const letters = Math.floor((width - line) / LETTER);
  const command = fitting(
    (isTold ? null : gistOf(first)) ?? first.command,
    level.client === 'all',
    letters,
  );
  const bubble = textWidth(command) * LETTER + AROUND + sign;
  const box = inRest(lines, {
    width: (bubble + people + (hasDoor ? DOOR : 0)) * em,
    height: (isTold ? WHOLE : BUBBLE) * em,
  });
  const away = lines.rest.anchor === 'start' ? 1 : -1;
  const near = (away === 1 ? box.x : box.x + box.width) + away * (hasDoor ? DOOR * em : 0);
  const middle = box.y + 0.5 * BUBBLE * em;
  const left = away === 1 ? near : near - bubble * em;
  return (
    <g className={`client ${look}`} aria-hidden="true">
      {hasDoor && <Way look={look} spot={spot} geometry={geometry} from={{ x: near, y: middle }} />}
      {first.tries > 1 && (
        <path
          className="bubble before"
          d={bubblePath(left + 0.3 * em, box.y - 0.2 * em, bubble * em, BUBBLE * em, away)}
        />
      )}
      <path className="bubble" d={bubblePath(left, box.y, bubble * em, BUBBLE * em, away)} />
      <text className="command" x={left + 0.5 * AROUND * em} y={middle + 0.33 * em}>
        {command}
      </text>
      {sign > 0 && (
        <path
          className="sign"
          d={look === 'done' ? TICK : CROSS}
          transform={`translate(${left + (bubble - 0.85) * em},${middle}) scale(${em / 18})`}
        />
      )}
      {queue.toReversed().map((client) => {
        const at = near + away * (bubble + GAP + (queue.indexOf(client) + 0.5) * PERSON) * em;
        return (
          <Person
            key={client.call}
            look={client === first ? look : client.end === null ? 'behind' : 'gone'}
            letter={letterOf(client)}
            hasEye={client.skipsLog === true}
            x={at}
            y={middle + 0.02 * em}
            size={em}
          />
        );
      })}
      {waiting > places && (
        <text
          className="others"
          x={near + away * (bubble + GAP + line - 0.5 * PERSON) * em}
          y={middle + 0.33 * em}
        >
          +{others}
        </text>
      )}
      {isTold && <State client={first} x={near} y={box.y + 2.62 * em} away={away} />}
    </g>
  );
}

/** Without a bubble, a waiting client is hollow, like those in a queue. */
const alone = (look: Look) => (look === 'waits' ? 'behind' : look);

/** A client in the line of its node's timer: a small figure, with its value, its number or a cross. */
function Brief({
  client,
  lines: { mark, first, last },
  geometry,
}: {
  readonly client: Client;
  readonly lines: Lines;
  readonly geometry: Geometry;
}) {
  const { em } = geometry;
  const [look, gist] = [lookOf(client), gistOf(client)];
  // In the first lessons, the line has no timer, so the figure can stand right beside its node.
  const isBare = useSlice((state) => unexplainedIn(state).includes('elections'));
  return (
    <g className={`client ${look}`} aria-hidden="true">
      <Person
        look={alone(look)}
        {...(isBare ? mark : last)}
        size={(isBare ? 0.8 : 0.65) * em}
        hasEye={client.skipsLog === true}
      />
      {look === 'refused' || look === 'gone' ? (
        <path
          className="sign"
          d={CROSS}
          transform={`translate(${(first.x + 2 * last.x) / 3},${last.y}) scale(${em / 14})`}
        />
      ) : (
        gist !== null && (
          <text className="command" x={first.x} y={first.y} textAnchor={first.anchor}>
            {fitting(gist, true, 5)}
          </text>
        )
      )}
    </g>
  );
}

/** The longest form of a command that fits: whole, short, or cut off. */
function fitting(command: string, whole: boolean, letters: number): string {
  const short = shortCommand(command);
  if (whole && textWidth(command) <= letters) return command;
  return textWidth(short) <= letters ? short : `${short.slice(0, Math.max(1, letters - 1))}…`;
}

/** The frame loop counts the ms of a waiting client. */
function State({
  client,
  away,
  ...place
}: {
  readonly client: Client;
  readonly x: number;
  readonly y: number;
  readonly away: 1 | -1;
}) {
  const words = useWordsOf(clientWords);
  const text = useCallback(
    (time: number) => {
      const { session, end, tries } = client;
      const state = fitting(stateInWords(client, time, words), true, STATE);
      if (session === undefined) return state;
      return `#${session.sequence} · ${end === null ? words.attempt(tries) : state}`;
    },
    [client, words],
  );
  return (
    <DrawnText text={text} className="state" textAnchor={away === 1 ? 'start' : 'end'} {...place} />
  );
}

const EYE = 'M-9,5Q0,-6 9,5Q0,16 -9,5ZM-3,5a3,3 0 1 0 6,0a3,3 0 1 0 -6,0Z';
const TICK = 'M-6,0.5L-2,5L6.5,-5';
const CROSS = 'M-5,-5L5,5M5,-5L-5,5';

function Person({
  look,
  letter,
  hasEye = false,
  x,
  y,
  size,
}: Point & {
  readonly look: Look | 'behind';
  readonly letter?: string;
  readonly hasEye?: boolean;
  readonly size: number;
}) {
  return (
    <g className={`person ${look}`} transform={`translate(${x},${y}) scale(${size / 14})`}>
      <circle cy="-9.5" r="4.6" />
      <path d="M-10.5,12V3.5A7.5,7.5 0 0 1 -3,-3.5H3A7.5,7.5 0 0 1 10.5,3.5V12Z" />
      {hasEye ? (
        <path className="eye" d={EYE} />
      ) : letter !== undefined ? (
        <text y="9.3">{letter}</text>
      ) : (
        // Without a bubble, the figure itself shows whether it has its reply.
        look === 'done' && <path className="tick" d={TICK} transform="translate(0,4.5)" />
      )}
    </g>
  );
}

/** The outline of a speech bubble, with its tail on the right or on the left. */
function bubblePath(x: number, y: number, width: number, height: number, to: 1 | -1): string {
  const r = 0.28 * height;
  const [near, far] = to === 1 ? [x, x + width] : [x + width, x];
  const [tail, middle] = [0.2 * height, y + 0.55 * height];
  const turn = to === 1 ? 1 : 0;
  const corner = (dx: number, dy: number) => `a${r},${r} 0 0 ${turn} ${dx * r},${dy * r}`;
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
function Way({
  look,
  spot,
  geometry: { reach, em },
  from,
}: {
  readonly look: Look;
  readonly spot: Spot;
  readonly geometry: Geometry;
  readonly from: Point;
}) {
  const to = Math.sign(spot.x - from.x);
  const up = from.y - spot.y;
  const start = from.x + to * 0.3 * em;
  const end = spot.x - to * Math.sqrt(Math.max(0, (reach + 0.25 * em) ** 2 - up ** 2));
  const isBack = look === 'done' || look === 'refused';
  const [tail, head, ahead] = isBack ? [end, start, -to] : [start, end, to];
  if (look === 'gone') return null;
  return (
    <g className="way">
      <path className={isBack ? 'back' : ''} d={`M${tail},${from.y}H${head - ahead * 0.5 * em}`} />
      <path
        className="arrow"
        d={`M${head},${from.y}l${-ahead * 0.55 * em},${-0.36 * em}v${0.72 * em}Z`}
      />
    </g>
  );
}
