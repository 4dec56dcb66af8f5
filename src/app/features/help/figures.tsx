import { select } from 'd3';
import { useLayoutEffect, useMemo, useRef } from 'react';
import { Sequence } from '../../../core/util/persistent-list.js';
import type { Client } from '../../../core/history/clients.js';
import type { Server } from '../../../core/server/server.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { useMessages } from '../../ui/app-context.js';
import { useTextSize } from '../../ui/text-size.js';
import { Lanes } from '../../diagrams/space-time/lanes.js';

import { Still } from '../faults/frozen-mark.js';
import { WallLines } from '../faults/wall-line.js';
import { Clients } from '../../diagrams/stage/clients.js';
import { drawCountdown } from '../../diagrams/stage/countdowns.js';
import type { Geometry, Spot } from '../../diagrams/stage/geometry.js';
import { drawShape, messageClass } from '../../diagrams/stage/glyphs.js';
import { around } from '../../diagrams/stage/lay-out.js';
import { ARROW, SLASHES } from '../../diagrams/stage/links.js';
import { nodeClass, NodeShape } from '../../diagrams/stage/node.js';
import { linesOf, type Lines } from '../../diagrams/stage/node-label.js';
import '../faults/faults.css';
import '../../diagrams/space-time/space-time.css';

/** Width and height of a node's label with only a timer, and with room for a client. */
const [LINE, DOOR] = [
  [5.4, 1.4],
  [6.6, 3.2],
] as const;

/** A node with its label below it. The radius of its disc is in em. */
function geometryOf(disc: number, size: readonly [number, number], em: number): Geometry {
  const { reach, ...drawn } = around(disc * em);
  const [width, height] = [size[0] * em, size[1] * em];
  const whole = Math.max(2 * reach + em, width);
  const middle = reach + 0.5 * em;
  const seat = { x: (whole - width) / 2, y: 2 * middle, width, height, anchor: 'middle' } as const;
  const spot = { id: 'S2', x: whole / 2, y: middle, seat };
  return {
    ...drawn,
    reach,
    em,
    width: whole,
    height: seat.y + height,
    level: { names: false, client: 'command', ballots: 0 },
    spots: [spot],
    centre: spot,
  };
}

/** A node as in the cluster diagram, with its timer at time 0; or only its ring. */
export function NodeFigure({
  server,
  selected,
  ringOnly = false,
  kind = '',
}: {
  readonly server: Server;
  readonly selected: boolean;
  readonly ringOnly?: boolean;
  readonly kind?: string;
}) {
  const words = useMessages();
  const countdown = useRef<SVGGElement>(null);
  const em = useTextSize();
  const place = useMemo(() => geometryOf(ringOnly ? 1.4 : 2.6, LINE, em), [ringOnly, em]);
  const at = place.spots[0] as Spot;
  useLayoutEffect(() => {
    const root = countdown.current;
    if (root === null || server.status === 'paused') return undefined;
    drawCountdown(root, server, place, words, 0);
    return () => root.replaceChildren();
  }, [place, server, words]);
  return (
    <svg width={place.width} height={place.height} aria-hidden="true">
      {server.status === 'paused' && <Still server={server} spot={at} geometry={place} />}
      {!ringOnly && (
        <g className={`${nodeClass(server, selected)} ${kind}`}>
          <NodeShape server={server} spot={at} geometry={place} words={words} />
        </g>
      )}
      <g ref={countdown} />
    </svg>
  );
}

/** A client beside a node with room for a short command. */
export function ClientFigure({ client }: { readonly client: Client }) {
  const em = useTextSize();
  const place = useMemo(() => geometryOf(0, DOOR, em), [em]);
  const spot = place.spots[0] as Spot;
  const { x, y, width, height } = (linesOf(spot, place) as Lines).rest;
  return (
    <svg viewBox={`${x} ${y} ${width} ${height}`} width={width} height={height} aria-hidden="true">
      <Clients clients={[client]} spot={spot} geometry={place} />
    </svg>
  );
}

/** The length of a message's trail, and the text size for which the figures are designed. */
const WAY = 62;
const DRAWN_FOR = 14;
/** Attributes for the figure of a message or link, which scales with the text. */
const AROUND_WAY = {
  viewBox: '-64 -18 130 36',
  width: `${130 / DRAWN_FOR}rem`,
  height: `${36 / DRAWN_FOR}rem`,
  'aria-hidden': true,
} as const;

/** A message on its way to the right. A lost one is shown where it stops. */
export function MessageShape({ exchange }: { readonly exchange: Exchange }) {
  const group = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    if (group.current === null) return undefined;
    const drawn = select<SVGGElement, unknown>(group.current).append('g');
    drawn.attr('class', messageClass(exchange)).classed('gone', exchange.lost !== null);
    drawn.append('polyline').attr('class', 'trail').attr('points', `${-WAY},0 0,0`);
    drawShape(drawn, exchange, 'whole', DRAWN_FOR);
    return () => {
      drawn.remove();
    };
  }, [exchange]);
  return (
    <svg {...AROUND_WAY}>
      <g ref={group} />
    </svg>
  );
}

export function CutLink() {
  return (
    <svg {...AROUND_WAY}>
      <path className="link broken" d="M-46,0H46" />
      <path className="slashes" d={SLASHES} />
    </svg>
  );
}

/** A link that is cut from left to right. Messages to the right use the lower lane. */
export function OneWayCut() {
  return (
    <svg {...AROUND_WAY}>
      <g className="pressable-link">
        <path className="link" d="M-46,-6H46" />
        <path className="link broken" d="M-46,6H34" />
        <path className="arrow" d={ARROW} transform="translate(34,6)" />
        <path className="slashes" d={SLASHES} transform="translate(0,6)" />
      </g>
    </svg>
  );
}

export function WallFigure() {
  return (
    <svg {...AROUND_WAY}>
      <path className="link broken" d="M-46,0H46" />
      <WallLines
        walls={[
          [
            { x: 0, y: -18 },
            { x: 0, y: 18 },
          ],
        ]}
      />
    </svg>
  );
}

/** A branch as on the timeline. */
export function Branch() {
  return (
    <svg viewBox="0 0 44 14" width="3.1rem" height="1rem" aria-hidden="true">
      <g fill="none" stroke="var(--ink3)" strokeWidth="1.2">
        <path d="M1,2Q1,7 7,7H37" />
        <circle cx="40" cy="7" r="3" />
      </g>
    </svg>
  );
}

/** A lane of the space-time diagram. Its timer is reset before it runs out. */
const lane = [Sequence.of([{ from: 0, term: 3, role: 'follower' } as const])];
const WINDOW = [0, 240] as const;
const fuses = [
  { node: 'S2', from: 0, to: 110, deadline: 210, cause: null },
  { node: 'S2', from: 110, to: 240, deadline: 340, cause: null },
];
const laneLayout = {
  width: 132,
  height: 46,
  names: 0,
  ids: ['S2'],
  middles: [6],
  pitch: 46,
  thick: 14,
  thin: 6,
  fuse: 36,
  scale: 1,
  axis: 46,
};

export function FuseShape() {
  return (
    <svg width={laneLayout.width} height={laneLayout.height} aria-hidden="true">
      <Lanes
        lanes={lane}
        timers={fuses}
        layout={laneLayout}
        window={WINDOW}
        x={(time) => (time / WINDOW[1]) * laneLayout.width}
      />
    </svg>
  );
}
