import { range, select, type Selection } from 'd3';
import { shallow } from 'zustand/vanilla/shallow';
import type { Words } from '../../../i18n/en/words.js';
import type { Timer } from '../../../core/raft/node.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { rulesOf, type World } from '../../../core/simulation/world.js';
import type { Playhead } from '../../store/state/playhead.js';
import { writeText, skipUnchangedWrites, type FrameCallback } from '../../ui/frame-loop.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import {
  findNodePlacement,
  type LabelBox,
  type LabelBoxes,
  type StageGeometry,
  type NodePlacement,
} from './geometry.js';
import {
  elementOfD3Selection,
  appendSvgMarker,
  type SvgGroupSelection,
} from './messages/draw-message-shapes.js';
import { formatSvgPoints, pointOnCircle, roundToTenth } from './messages/message-lanes.js';
import { layOutCaption, type CaptionLayout } from './caption-layout.js';
import {
  TIMER_WARNING_FRACTION,
  heartbeatDotRadius,
  countFilledHeartbeatDots,
  createTimerArcScale,
  heartbeatDotPositions,
  longestTimeoutOf,
  remainingTimerFraction,
  formatShortTimeLeft,
  displayedTimerOf,
} from './timer-display.js';

/** A countdown is drawn again if one of these changes. */
interface CountdownForm {
  readonly isHeartbeat: boolean;
  /** False if the leader's label shows its lease instead. */
  readonly hasText: boolean;
  /** How many ms early the timer may expire, if it is only estimated by observing the server. */
  readonly unsure: number;
  /** The ms that a full circle stands for. */
  readonly longestTimeout: number;
}

interface Countdown {
  readonly form: CountdownForm;
  readonly element: SVGGElement;
  readonly writeRing: (timer: Timer, time: number) => void;
  readonly writeNumber: (timer: Timer, time: number) => void;
  /** The timer whose number was written last. */
  lastWrittenTimer: Timer | null;
}

interface CountdownText {
  readonly element: Selection<SVGTextElement, unknown, null, undefined>;
  readonly write: (remaining: string) => void;
}

const formOf = (
  { node }: RaftServer,
  timer: Timer,
  longestTimeout: number,
  hasLeases = false,
): CountdownForm => ({
  isHeartbeat: node.leadership !== null,
  hasText: !(hasLeases && node.leadership?.beyond),
  unsure: timer.unsure ?? 0,
  longestTimeout,
});

/**
 * Creates the frame callbacks that draw the countdowns in `root`: an arc for the election timer, dots for the heartbeat
 * timer, and the remaining ms as text. No other code may write to `root`.
 */
export function createCountdownLayer(
  root: SVGGElement,
  geometry: StageGeometry,
  captions: LabelBoxes,
  words: Words,
  isShown: (server: RaftServer) => boolean,
): { readonly rings: FrameCallback; readonly numbers: FrameCallback } {
  const countdowns = new Map<string, Countdown>();
  let syncedServers: readonly RaftServer[] = [];
  const shownTimerOf = (server: RaftServer | undefined) =>
    server === undefined || server.status === 'paused' || !isShown(server)
      ? null
      : displayedTimerOf(server.node);

  function syncElements(world: World): void {
    const { servers } = world;
    if (servers === syncedServers) return;
    syncedServers = servers;
    for (const [id, { element }] of countdowns) {
      const timer = shownTimerOf(servers.find((server) => server.id === id));
      if (timer !== null) continue;
      element.remove();
      countdowns.delete(id);
    }
    const longestTimeout = longestTimeoutOf(world);
    for (const server of servers) {
      const spot = findNodePlacement(geometry, server.id);
      const timer = shownTimerOf(server);
      if (spot === undefined || timer === null) continue;
      const form = formOf(server, timer, longestTimeout, rulesOf(world).readsByLease());
      const old = countdowns.get(server.id);
      if (shallow(old?.form, form)) continue;
      old?.element.remove();
      countdowns.set(
        server.id,
        createCountdown(root, spot, geometry, words, form, captions[server.id]),
      );
    }
  }

  function write(
    { moment: { world } }: Playhead,
    writeOne: (countdown: Countdown, timer: Timer) => void,
  ): void {
    syncElements(world);
    for (const server of world.servers) {
      const timer = shownTimerOf(server);
      const countdown = countdowns.get(server.id);
      if (timer !== null && countdown !== undefined) writeOne(countdown, timer);
    }
  }

  return {
    rings(playhead) {
      write(playhead, (countdown, timer) => {
        countdown.writeRing(timer, playhead.time);
        // Update the number immediately if the timer was replaced, so that the ring and the number never show different
        // timers.
        if (countdown.lastWrittenTimer !== timer) countdown.writeNumber(timer, playhead.time);
      });
    },
    numbers(playhead) {
      write(playhead, (countdown, timer) => countdown.writeNumber(timer, playhead.time));
    },
  };
}

/** The countdown of a server at one moment, for still pictures. */
export function drawCountdown(
  root: SVGGElement,
  server: RaftServer,
  geometry: StageGeometry,
  words: Words,
  time: number,
): void {
  const timer = displayedTimerOf(server.node);
  const spot = findNodePlacement(geometry, server.id);
  if (timer === null || spot === undefined) return;
  const form = formOf(server, timer, timer.duration);
  const countdown = createCountdown(root, spot, geometry, words, form);
  countdown.writeRing(timer, time);
  countdown.writeNumber(timer, time);
}

/** The widths of a digit and of the unit, relative to the font size. A number that is too long for its caption shrinks. */
const NUMBER_EM = { digit: 0.76, unit: 1.7 } as const;

function createCountdown(
  root: SVGGElement,
  spot: NodePlacement,
  geometry: StageGeometry,
  { stage }: Words,
  form: CountdownForm,
  caption?: LabelBox,
): Countdown {
  const { isHeartbeat, hasText, unsure, longestTimeout } = form;
  const group = select(root)
    .append('g')
    .attr('class', 'countdown')
    .classed('election', !isHeartbeat)
    .attr('transform', `translate(${spot.x},${spot.y})`);
  const lines = hasText && caption ? layOutCaption(caption, geometry.em) : null;
  const name = isHeartbeat ? stage.heartbeatIn : stage.electionIn;
  const text = lines && appendText(group, spot, lines, name, unsure > 0 ? 's' : 'ms');
  if (text && isHeartbeat && lines.isNarrow) appendHeart(group, text.element, geometry.em);
  const widthEm = caption ? caption.width / geometry.em : Infinity;
  const nameEm = lines?.isNarrow ? 0 : textWidth(`${name} `, 1, 'sans');
  const fitText = skipUnchangedWrites((digits: number) => {
    const size = widthEm / (nameEm + NUMBER_EM.digit * digits + NUMBER_EM.unit);
    text?.element.style('font-size', size < SMALL_TEXT_EM ? `${size * geometry.em}px` : '');
  });
  const arcScale = createTimerArcScale(longestTimeout);
  const writeFraction = isHeartbeat
    ? appendHeartbeatDots(group, geometry)
    : appendArc(group, geometry, arcScale(unsure));
  return {
    form,
    element: elementOfD3Selection(group),
    writeRing: (timer, time) =>
      writeFraction(
        isHeartbeat ? remainingTimerFraction(timer, time) : arcScale(timer.deadline - time),
      ),
    writeNumber(timer, time) {
      this.lastWrittenTimer = timer;
      const remaining = formatShortTimeLeft(timer, time);
      fitText(remaining.length);
      text?.write(remaining);
    },
    lastWrittenTimer: null,
  };
}

/** Appends "election in … ms", or only "… ms" in a narrow caption. `write` sets the number. */
function appendText(
  group: SvgGroupSelection,
  spot: NodePlacement,
  { role, status, hasStatus, isNarrow }: CaptionLayout,
  name: string,
  unit: string,
): CountdownText {
  const text = group
    .append('text')
    .classed('narrow', isNarrow)
    .attr('x', status.x - spot.x)
    .attr('y', (hasStatus ? status : role).y - spot.y)
    .attr('text-anchor', status.textAnchor);
  if (!isNarrow) text.append('tspan').text(`${name} `);
  const number = elementOfD3Selection(text.append('tspan').attr('class', 'ms'));
  text.append('tspan').text(` ${unit}`);
  return {
    element: text,
    write: skipUnchangedWrites((remaining: string) => writeText(number, remaining)),
  };
}

/** A heart that is 1 wide, centred on x = 0, with its tip on the baseline. */
const HEART_PATH = 'M0,0C-1,-0.7 -0.3,-1.25 0,-0.75C0.3,-1.25 1,-0.7 0,0Z';
const HEART_EM = { size: 0.72, room: 0.95 } as const;

/** Draws a heart at the aligned end of a leader's number, so that nobody takes it for an election timer. */
function appendHeart(group: SvgGroupSelection, text: CountdownText['element'], em: number): void {
  const [x, y] = [Number(text.attr('x')), Number(text.attr('y'))];
  const anchor = text.attr('text-anchor');
  const step = (anchor === 'end' ? -1 : 1) * HEART_EM.room * em;
  const start = anchor === 'middle' ? x - 2 * em : x;
  text.attr('x', start + step).attr('text-anchor', anchor === 'end' ? 'end' : 'start');
  group
    .append('path')
    .attr('class', 'heart')
    .attr('d', HEART_PATH)
    .attr('transform', `translate(${start + 0.4 * step},${y}) scale(${HEART_EM.size * em})`);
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
  const corners = range(0, 360, ARC_SEGMENT_DEGREES).map((degrees) =>
    formatSvgPoints([pointOnCircle(ring, degrees)]),
  );
  const prefixes = corners.map((_, i) => corners.slice(0, i + 1).join(' '));
  const element = elementOfD3Selection(arc);
  const writeIsExpiring = skipUnchangedWrites((isExpiring: boolean) =>
    arc.classed('expiring', isExpiring).attr('stroke-width', ringWidth + (isExpiring ? 1.5 : 0)),
  );
  // The arc runs clockwise from 12 o'clock. It is a polyline, because points are cheaper to update than path data.
  const writeEnd = skipUnchangedWrites((degrees: number) => {
    const prefix = prefixes[Math.max(0, Math.ceil(degrees / ARC_SEGMENT_DEGREES) - 1)];
    element.setAttribute('points', `${prefix} ${formatSvgPoints([pointOnCircle(ring, degrees)])}`);
  });
  return (fraction) => {
    writeIsExpiring(fraction < TIMER_WARNING_FRACTION);
    writeEnd(roundToTenth(360 * fraction));
  };
}

function appendHeartbeatDots(
  group: SvgGroupSelection,
  { ring, ringWidth }: StageGeometry,
): (fraction: number) => void {
  const size = heartbeatDotRadius(ringWidth);
  const positions = heartbeatDotPositions(ring);
  group
    .selectAll('circle')
    .data(positions)
    .join('circle')
    .attr('class', 'heartbeat-dot')
    .attr('cx', ({ x }) => x)
    .attr('cy', ({ y }) => y)
    .attr('r', size);
  // The remaining dots are markers at the corners of an invisible line.
  const { marker, url } = appendSvgMarker(group);
  marker.append('circle').attr('class', 'heartbeat-dot left').attr('r', size);
  const line = group.append('polyline').attr('class', 'heartbeat-dots');
  for (const corner of ['start', 'mid', 'end']) line.attr(`marker-${corner}`, url);
  const write = skipUnchangedWrites((left: number) =>
    line.attr('points', formatSvgPoints(positions.slice(0, left))),
  );
  return (fraction) => write(countFilledHeartbeatDots(fraction));
}
