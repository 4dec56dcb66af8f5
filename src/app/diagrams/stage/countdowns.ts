import { range, select } from 'd3';
import type { Moment } from '../../../core/history/moment.js';
import type { Messages } from '../../../i18n/en/messages.js';
import type { Timer } from '../../../core/raft/node.js';
import type { Server } from '../../../core/server/server.js';
import type { Playhead } from '../../store/playback.js';
import { textIn, whenChanged, type Draw } from '../../ui/frame-loop.js';
import { spotOf, type Asked, type Geometry, type Spot } from './geometry.js';
import { elementOf, markerIn, type Group } from './glyphs.js';
import { listed, onRing, round } from './lanes.js';
import { linesOf } from './node-label.js';
import {
  ABOUT_TO_FIRE,
  beadSize,
  beadsLeft,
  beadsOn,
  shareLeft,
  shortTimeLeft,
  shownTimer,
  unsureShare,
} from './timers.js';

/** One countdown. If its kind or its label changes, it is drawn again. */
interface Countdown {
  readonly kind: 'arc' | 'beads';
  /** The text after the number; null if a client takes the place of both. */
  readonly behind: string | null;
  readonly unsure: number;
  readonly element: SVGGElement;
  /** Writes the remaining fraction of the duration. */
  readonly writeRing: (share: number) => void;
  /** Writes the remaining ms of a timer. */
  readonly writeNumber: (timer: Timer, time: number) => void;
  /** The timer whose number was written last. */
  numbered: Timer | null;
}

/**
 * The countdowns, in a group that only this layer writes to: an arc for the election timer, dots for the heartbeat
 * timer, and the remaining ms.
 */
export function countdownLayer(
  root: SVGGElement,
  geometry: Geometry,
  words: Messages,
  isShown: (server: Server) => boolean,
  asked?: () => Asked,
): { readonly rings: Draw; readonly numbers: Draw } {
  const drawn = new Map<string, Countdown>();
  let shown: readonly Server[] = [];
  let taken: Asked | undefined;
  const shownTimerOf = (server: Server | undefined) =>
    server === undefined || server.status === 'paused' || !isShown(server)
      ? null
      : shownTimer(server.node);

  function join(moment: Moment): void {
    const { servers } = moment.world;
    if (servers === shown && asked?.() === taken) return;
    shown = servers;
    taken = asked?.();
    for (const [id, { element }] of drawn) {
      const timer = shownTimerOf(servers.find((server) => server.id === id));
      if (timer !== null) continue;
      element.remove();
      drawn.delete(id);
    }
    for (const server of servers) {
      const spot = spotOf(geometry, server.id);
      const timer = shownTimerOf(server);
      if (spot === undefined || timer === null) continue;
      const kind = kindOf(server);
      const behind = { rest: behindNumber(server, geometry, words), unit: '', timer: null }[
        taken?.get(server.id) ?? 'rest'
      ];
      const old = drawn.get(server.id);
      const unsure = unsureShare(timer);
      if (old?.kind === kind && old.behind === behind && old.unsure === unsure) continue;
      old?.element.remove();
      const one = enter(root, spot, geometry, kind, behind, unsure);
      drawn.set(server.id, one);
    }
  }

  function write({ moment }: Playhead, writeOne: (one: Countdown, timer: Timer) => void): void {
    const { servers } = moment.world;
    join(moment);
    for (const server of servers) {
      const timer = shownTimerOf(server);
      const one = drawn.get(server.id);
      if (timer !== null && one !== undefined) writeOne(one, timer);
    }
  }

  return {
    rings(at) {
      write(at, (one, timer) => {
        one.writeRing(shareLeft(timer, at.time));
        // A ring and its number always show the same timer.
        if (one.numbered !== timer) one.writeNumber(timer, at.time);
      });
    },
    numbers(at) {
      write(at, (one, timer) => one.writeNumber(timer, at.time));
    },
  };
}

/** The countdown of a node at one moment, for still pictures. */
export function drawCountdown(
  root: SVGGElement,
  server: Server,
  geometry: Geometry,
  words: Messages,
  time: number,
): void {
  const timer = shownTimer(server.node);
  const spot = spotOf(geometry, server.id);
  if (timer === null || spot === undefined) return;
  const behind = behindNumber(server, geometry, words);
  const one = enter(root, spot, geometry, kindOf(server), behind, unsureShare(timer));
  one.writeRing(shareLeft(timer, time));
  one.writeNumber(timer, time);
}

/** The unit of a timer, and its name if there is room. */
function behindNumber({ node }: Server, { level }: Geometry, { stage }: Messages): string {
  // A range leaves no room for the name.
  if (shownTimer(node)?.unsure) return ' s';
  if (level?.names !== true) return ' ms';
  return ` ${node.leadership === null ? stage.electionTimer : stage.heartbeatTimer}`;
}

function kindOf({ node }: Server): Countdown['kind'] {
  return node.leadership === null ? 'arc' : 'beads';
}

function enter(
  root: SVGGElement,
  spot: Spot,
  geometry: Geometry,
  kind: Countdown['kind'],
  behind: string | null,
  unsure: number,
): Countdown {
  const group = select(root)
    .append('g')
    .attr('class', 'countdown')
    .attr('transform', `translate(${spot.x},${spot.y})`);
  const line = linesOf(spot, geometry)?.timer;
  const text = group
    .append('text')
    .attr('x', (line?.x ?? 0) - spot.x)
    .attr('y', (line?.y ?? 0) - spot.y)
    .attr('text-anchor', line?.anchor ?? null)
    .attr('display', line === undefined || behind === null ? 'none' : null);
  const number = textIn(elementOf(text.append('tspan').attr('class', 'ms')));
  text.append('tspan').attr('class', 'unit').text(behind);
  const writeMs = whenChanged((ms: string) => {
    number.data = ms;
  });
  return {
    kind,
    behind,
    unsure,
    element: elementOf(group),
    writeRing: (kind === 'arc' ? arcIn : beadsIn)(group, { ...geometry, ...spot.size }, unsure),
    writeNumber(timer, time) {
      this.numbered = timer;
      writeMs(shortTimeLeft(timer, time));
    },
    numbered: null,
  };
}

/** The arc is drawn in straight pieces of this many degrees, too short to be noticed. */
const PIECE = 8;

function arcIn(
  group: Group,
  { ring, ringWidth }: Geometry,
  unsure: number,
): (share: number) => void {
  group.append('circle').attr('class', 'track').attr('r', ring).attr('stroke-width', ringWidth);
  const arc = group.append('polyline').attr('class', 'arc');
  if (unsure > 0) {
    group
      .append('circle')
      .attr('class', 'unsure')
      .attr('r', ring)
      .attr('stroke-width', ringWidth)
      .attr('pathLength', 1)
      .attr('stroke-dasharray', `${unsure} 1`);
  }
  group
    .append('path')
    .attr('class', 'tick')
    .attr('d', `M0,${-ring - ringWidth * 0.9}V${-ring + ringWidth * 0.9}`);
  const corners = range(0, 360, PIECE).map((degrees) => onRing(ring, degrees));
  const beginnings = corners.map((_, i) => listed(corners.slice(0, i + 1)));
  const element = elementOf(arc);
  const writeWidth = whenChanged((width: number) => arc.attr('stroke-width', width));
  // The arc runs clockwise from 12 o'clock. It is written as points, like a message's trail.
  const writeEnd = whenChanged((degrees: number) => {
    const whole = beginnings[Math.max(0, Math.ceil(degrees / PIECE) - 1)];
    element.setAttribute('points', `${whole} ${listed([onRing(ring, degrees)])}`);
  });
  return (share) => {
    writeWidth(share < ABOUT_TO_FIRE ? ringWidth + 2 : ringWidth);
    writeEnd(round(360 * share));
  };
}

function beadsIn(group: Group, { ring, ringWidth }: Geometry): (share: number) => void {
  const size = beadSize(ringWidth);
  const places = beadsOn(ring);
  group
    .selectAll('circle')
    .data(places)
    .join('circle')
    .attr('class', 'bead')
    .attr('cx', ({ x }) => x)
    .attr('cy', ({ y }) => y)
    .attr('r', size);
  // The remaining dots are markers at the corners of an invisible line.
  const { marker, url } = markerIn(group);
  marker.append('circle').attr('class', 'bead left').attr('r', size);
  const line = group.append('polyline').attr('class', 'beads');
  for (const corner of ['start', 'mid', 'end']) line.attr(`marker-${corner}`, url);
  const write = whenChanged((left: number) => line.attr('points', listed(places.slice(0, left))));
  return (share) => write(beadsLeft(share));
}
