import { range, select } from 'd3';
import type { Moment } from '../../../core/history/moment.js';
import type { Words } from '../../../i18n/en/words.js';
import type { Timer } from '../../../core/raft/node.js';
import type { Server } from '../../../core/server/server.js';
import type { Playhead } from '../../store/playhead.js';
import { insertTextNode, skipUnchanged, type FrameCallback } from '../../ui/frame-loop.js';
import {
  findNodePlacement,
  type ClientSpaceByNode,
  type StageGeometry,
  type NodePlacement,
} from './geometry.js';
import { selectionElement, appendSvgMarker, type SvgGroupSelection } from './message-glyphs.js';
import { formatSvgPoints, pointOnCircle, roundToTenth } from './message-lanes.js';
import { layOutNodeLabel } from './node-label-layout.js';
import {
  TIMER_WARNING_FRACTION,
  heartbeatBeadRadius,
  countFilledBeads,
  heartbeatBeadPositions,
  remainingTimerFraction,
  formatShortTimeLeft,
  displayedTimerOf,
  uncertainTimerFraction,
} from './timer-display.js';

/** One countdown. If its kind or its label changes, it is drawn again. */
interface Countdown {
  readonly kind: 'arc' | 'beads';
  /** The text after the number; null if a client takes the place of both. */
  readonly suffix: string | null;
  readonly uncertainFraction: number;
  readonly element: SVGGElement;
  /** Writes the remaining fraction of the duration. */
  readonly writeRing: (fraction: number) => void;
  /** Writes the remaining ms of a timer. */
  readonly writeNumber: (timer: Timer, time: number) => void;
  /** The timer whose number was written last. */
  lastWrittenTimer: Timer | null;
}

/**
 * The countdowns, in a group that only this layer writes to: an arc for the election timer, dots for the heartbeat
 * timer, and the remaining ms.
 */
export function createCountdownLayer(
  root: SVGGElement,
  geometry: StageGeometry,
  words: Words,
  isShown: (server: Server) => boolean,
  getClientSpace?: () => ClientSpaceByNode,
): { readonly rings: FrameCallback; readonly numbers: FrameCallback } {
  const countdowns = new Map<string, Countdown>();
  let syncedServers: readonly Server[] = [];
  let clientSpace: ClientSpaceByNode | undefined;
  const shownTimerOf = (server: Server | undefined) =>
    server === undefined || server.status === 'paused' || !isShown(server)
      ? null
      : displayedTimerOf(server.node);

  function syncElements(moment: Moment): void {
    const { servers } = moment.world;
    if (servers === syncedServers && getClientSpace?.() === clientSpace) return;
    syncedServers = servers;
    clientSpace = getClientSpace?.();
    for (const [id, { element }] of countdowns) {
      const timer = shownTimerOf(servers.find((server) => server.id === id));
      if (timer !== null) continue;
      element.remove();
      countdowns.delete(id);
    }
    for (const server of servers) {
      const spot = findNodePlacement(geometry, server.id);
      const timer = shownTimerOf(server);
      if (spot === undefined || timer === null) continue;
      const kind = kindOf(server);
      const suffix = { rest: timerSuffix(server, geometry, words), unit: '', timer: null }[
        clientSpace?.get(server.id) ?? 'rest'
      ];
      const old = countdowns.get(server.id);
      const uncertainFraction = uncertainTimerFraction(timer);
      if (
        old?.kind === kind &&
        old.suffix === suffix &&
        old.uncertainFraction === uncertainFraction
      )
        continue;
      old?.element.remove();
      const countdown = createCountdown(root, spot, geometry, kind, suffix, uncertainFraction);
      countdowns.set(server.id, countdown);
    }
  }

  function write(
    { moment }: Playhead,
    writeOne: (countdown: Countdown, timer: Timer) => void,
  ): void {
    const { servers } = moment.world;
    syncElements(moment);
    for (const server of servers) {
      const timer = shownTimerOf(server);
      const countdown = countdowns.get(server.id);
      if (timer !== null && countdown !== undefined) writeOne(countdown, timer);
    }
  }

  return {
    rings(playhead) {
      write(playhead, (countdown, timer) => {
        countdown.writeRing(remainingTimerFraction(timer, playhead.time));
        // A ring and its number always show the same timer.
        if (countdown.lastWrittenTimer !== timer) countdown.writeNumber(timer, playhead.time);
      });
    },
    numbers(playhead) {
      write(playhead, (countdown, timer) => countdown.writeNumber(timer, playhead.time));
    },
  };
}

/** The countdown of a node at one moment, for still pictures. */
export function drawCountdown(
  root: SVGGElement,
  server: Server,
  geometry: StageGeometry,
  words: Words,
  time: number,
): void {
  const timer = displayedTimerOf(server.node);
  const spot = findNodePlacement(geometry, server.id);
  if (timer === null || spot === undefined) return;
  const suffix = timerSuffix(server, geometry, words);
  const countdown = createCountdown(
    root,
    spot,
    geometry,
    kindOf(server),
    suffix,
    uncertainTimerFraction(timer),
  );
  countdown.writeRing(remainingTimerFraction(timer, time));
  countdown.writeNumber(timer, time);
}

/** The unit of a timer, and its name if there is room. */
function timerSuffix({ node }: Server, { level }: StageGeometry, { stage }: Words): string {
  // A range leaves no room for the name.
  if (displayedTimerOf(node)?.unsure) return ' s';
  if (level?.names !== true) return ' ms';
  return ` ${node.leadership === null ? stage.electionTimer : stage.heartbeatTimer}`;
}

function kindOf({ node }: Server): Countdown['kind'] {
  return node.leadership === null ? 'arc' : 'beads';
}

function createCountdown(
  root: SVGGElement,
  spot: NodePlacement,
  geometry: StageGeometry,
  kind: Countdown['kind'],
  suffix: string | null,
  uncertainFraction: number,
): Countdown {
  const group = select(root)
    .append('g')
    .attr('class', 'countdown')
    .attr('transform', `translate(${spot.x},${spot.y})`);
  const line = layOutNodeLabel(spot, geometry)?.timer;
  const text = group
    .append('text')
    .attr('x', (line?.x ?? 0) - spot.x)
    .attr('y', (line?.y ?? 0) - spot.y)
    .attr('text-anchor', line?.anchor ?? null)
    .attr('display', line === undefined || suffix === null ? 'none' : null);
  const number = insertTextNode(selectionElement(text.append('tspan').attr('class', 'ms')));
  text.append('tspan').attr('class', 'unit').text(suffix);
  const writeMs = skipUnchanged((ms: string) => {
    number.data = ms;
  });
  return {
    kind,
    suffix,
    uncertainFraction,
    element: selectionElement(group),
    writeRing: (kind === 'arc' ? appendArc : appendBeads)(
      group,
      { ...geometry, ...spot.size },
      uncertainFraction,
    ),
    writeNumber(timer, time) {
      this.lastWrittenTimer = timer;
      writeMs(formatShortTimeLeft(timer, time));
    },
    lastWrittenTimer: null,
  };
}

/** The arc is drawn in straight pieces of this many degrees, too short to be noticed. */
const ARC_SEGMENT_DEGREES = 8;

function appendArc(
  group: SvgGroupSelection,
  { ring, ringWidth }: StageGeometry,
  uncertainFraction: number,
): (fraction: number) => void {
  group.append('circle').attr('class', 'track').attr('r', ring).attr('stroke-width', ringWidth);
  const arc = group.append('polyline').attr('class', 'arc');
  if (uncertainFraction > 0) {
    group
      .append('circle')
      .attr('class', 'unsure')
      .attr('r', ring)
      .attr('stroke-width', ringWidth)
      .attr('pathLength', 1)
      .attr('stroke-dasharray', `${uncertainFraction} 1`);
  }
  group
    .append('path')
    .attr('class', 'tick')
    .attr('d', `M0,${-ring - ringWidth * 0.9}V${-ring + ringWidth * 0.9}`);
  const corners = range(0, 360, ARC_SEGMENT_DEGREES).map((degrees) => pointOnCircle(ring, degrees));
  const prefixes = corners.map((_, i) => formatSvgPoints(corners.slice(0, i + 1)));
  const element = selectionElement(arc);
  const writeWidth = skipUnchanged((width: number) => arc.attr('stroke-width', width));
  // The arc runs clockwise from 12 o'clock. It is written as points, like a message's trail.
  const writeEnd = skipUnchanged((degrees: number) => {
    const prefix = prefixes[Math.max(0, Math.ceil(degrees / ARC_SEGMENT_DEGREES) - 1)];
    element.setAttribute('points', `${prefix} ${formatSvgPoints([pointOnCircle(ring, degrees)])}`);
  });
  return (fraction) => {
    writeWidth(fraction < TIMER_WARNING_FRACTION ? ringWidth + 2 : ringWidth);
    writeEnd(roundToTenth(360 * fraction));
  };
}

function appendBeads(
  group: SvgGroupSelection,
  { ring, ringWidth }: StageGeometry,
): (fraction: number) => void {
  const size = heartbeatBeadRadius(ringWidth);
  const positions = heartbeatBeadPositions(ring);
  group
    .selectAll('circle')
    .data(positions)
    .join('circle')
    .attr('class', 'bead')
    .attr('cx', ({ x }) => x)
    .attr('cy', ({ y }) => y)
    .attr('r', size);
  // The remaining dots are markers at the corners of an invisible line.
  const { marker, url } = appendSvgMarker(group);
  marker.append('circle').attr('class', 'bead left').attr('r', size);
  const line = group.append('polyline').attr('class', 'beads');
  for (const corner of ['start', 'mid', 'end']) line.attr(`marker-${corner}`, url);
  const write = skipUnchanged((left: number) =>
    line.attr('points', formatSvgPoints(positions.slice(0, left))),
  );
  return (fraction) => write(countFilledBeads(fraction));
}
