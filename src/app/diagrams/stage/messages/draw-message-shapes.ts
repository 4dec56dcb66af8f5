import type { BaseType, Selection } from 'd3';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { skipUnchangedWrites } from '../../../ui/frame-loop.js';
import { CROWN_PATH } from '../../../ui/icons.js';
import { termBands, termColorClass } from '../../../ui/formatting.js';
import {
  ARROWHEAD_OFFSETS_PX,
  COUNT_BADGE_PX,
  centerToBorderDistance,
  type MessageShapeSize,
} from './message-shape-geometry.js';
import { roundToTenth } from './message-lanes.js';
import {
  ELLIPSIS_PX,
  GLYPH_BASE_TEXT_SIZE_PX,
  SNAPSHOT_SPINE_PX,
  glyphTextWidth,
  isVoteOrPreVoteExchange,
  isHeartbeat,
  type MessageGlyphLogEntry,
  type MessageGlyph,
} from './message-glyphs.js';

export type SvgGroupSelection = Selection<SVGGElement, unknown, null, undefined>;

/** The signs are designed for a shape whose half width is `SIGN_DESIGN_PX`. */
const SIGN_PATHS = { tick: 'M-6,0.5L-2,5L6.5,-5', cross: 'M-5,-5L5,5M5,-5L-5,5' };
const SIGN_DESIGN_PX = 13;
/** The cross at the end of a lost message. */
const LOST_CROSS_PATH = 'M-5,-5L5,5M5,-5L-5,5';
const ARROW_PATH = `M${ARROWHEAD_OFFSETS_PX.gap},-4.5L${ARROWHEAD_OFFSETS_PX.tip},0L${ARROWHEAD_OFFSETS_PX.gap},4.5Z`;

/**
 * Returns the term that determines a message's colour. It is 0 for a client's command, and the sender's current term
 * for a pre-vote request.
 */
export function termForMessageColor(exchange: Exchange): number {
  if (exchange.path === '/request') return 0;
  const body = exchange.reply?.body;
  return exchange.phase === 'reply' && body != null && 'term' in body
    ? body.term
    : exchange.request.term - Number(exchange.path === '/pre_vote');
}

/**
 * Draws a glyph around the origin, for a text size in px, with an arrowhead that points right. Returns a function that
 * turns the arrowhead to an angle in degrees.
 */
export function drawMessageWithArrow(
  group: SvgGroupSelection,
  exchange: Exchange,
  glyph: MessageGlyph,
  em: number,
  count = 1,
): (angle: number) => void {
  const scaled = group
    .append('g')
    .attr('class', 'glyph')
    .attr('transform', `scale(${em / GLYPH_BASE_TEXT_SIZE_PX})`);
  const arrow = scaled.append('path').attr('class', 'arrow').attr('d', ARROW_PATH);
  drawMessageShape(scaled, exchange, glyph);
  const cross =
    exchange.lost === null
      ? null
      : scaled.append('path').attr('class', 'lost-cross').attr('d', LOST_CROSS_PATH);
  if (count > 1) drawCount(scaled, count, glyph.size);
  const rotateArrow = skipUnchangedWrites((angle: number) => {
    const border = roundToTenth(centerToBorderDistance(glyph.size, angle));
    arrow.attr('transform', `rotate(${angle}) translate(${border})`);
    cross?.attr('transform', `rotate(${angle}) translate(${border + 6}) rotate(${-angle})`);
  });
  rotateArrow(0);
  return rotateArrow;
}

/** The CSS classes for a message's direction and for the colour of its term. */
export function messageClassNames(exchange: Exchange): string {
  const heartbeat = isHeartbeat(exchange) ? 'heartbeat' : '';
  const vote = isVoteOrPreVoteExchange(exchange) ? 'vote' : '';
  const tentative = exchange.path === '/pre_vote' ? 'tentative' : '';
  const lost = exchange.lost ? 'lost' : '';
  return `message ${exchange.phase} ${termColorClass(termForMessageColor(exchange))} ${heartbeat}${vote} ${tentative} ${lost}`;
}

/** Number of markers so far, for unique names. */
let markerCount = 0;

/** Appends an SVG `<marker>` with a unique ID, which lines refer to by `url`. Its coordinates are in px. */
export function appendSvgMarker(group: SvgGroupSelection): {
  readonly marker: SvgGroupSelection;
  readonly url: string;
} {
  const id = `marker-${++markerCount}`;
  const marker = group
    .append<SVGGElement>('marker')
    .attr('id', id)
    .attr('markerUnits', 'userSpaceOnUse')
    .attr('markerWidth', 1)
    .attr('markerHeight', 1)
    .attr('overflow', 'visible');
  return { marker, url: `url(#${id})` };
}

export function elementOfD3Selection<E extends BaseType>(
  selection: Selection<E, unknown, null, undefined>,
): E {
  return selection.node() as E;
}

/** Draws a glyph around the origin. Requests are filled, and replies are outlined. */
export function drawMessageShape(
  group: SvgGroupSelection,
  exchange: Exchange,
  glyph: MessageGlyph,
): void {
  const { size } = glyph;
  const drawBody = (isFilled: boolean) =>
    drawRect(group, size).attr('class', `body ${isFilled ? 'filled' : 'outlined'}`);
  switch (glyph.kind) {
    case 'dot':
      drawBody(exchange.phase !== 'reply');
      break;
    case 'question':
      group.classed('tentative', exchange.path === '/pre_vote');
      drawBody(true);
      drawText(group, '?', 0).attr('class', 'mark');
      break;
    case 'tick':
    case 'cross':
      drawBody(false);
      group
        .classed('refusal', glyph.kind === 'cross')
        .classed('failure', exchange.reply?.failure != null)
        .append('path')
        .attr('class', 'sign')
        .attr('d', SIGN_PATHS[glyph.kind])
        .attr('transform', `scale(${size.halfWidth / SIGN_DESIGN_PX})`);
      break;
    case 'crown':
      drawBody(false);
      group.append('path').attr('class', 'crown').attr('d', CROWN_PATH);
      break;
    case 'command':
      drawBody(false);
      group
        .append('path')
        .attr('class', 'client')
        .attr('d', `M${7 - size.halfWidth},-4h11l-5.5,9z`);
      drawText(group, glyph.text, 8);
      break;
    case 'snapshot':
      drawSnapshot(group, glyph.text, glyph.term, size);
      break;
    case 'row': {
      for (const entry of glyph.entries) drawEntry(group, entry);
      const x = size.halfWidth - ELLIPSIS_PX / 2;
      if (glyph.more !== '') drawText(group, glyph.more, x).classed('more', true);
    }
  }
}

function drawCount(
  group: SvgGroupSelection,
  count: number,
  { halfWidth, halfHeight }: MessageShapeSize,
): void {
  const { radius, overhang } = COUNT_BADGE_PX;
  const inset = radius - overhang;
  const text = `${count}×`;
  const extra = (glyphTextWidth(text) - radius) / 2;
  const badge = group
    .append('g')
    .attr('class', 'message-count')
    .attr('transform', `translate(${halfWidth - inset + extra},${inset - halfHeight})`);
  badge
    .append('ellipse')
    .attr('rx', radius + extra)
    .attr('ry', radius);
  badge.append('text').attr('dy', '0.35em').text(text);
}

function drawEntry(
  group: SvgGroupSelection,
  { text, term, isCommitted, x, size }: MessageGlyphLogEntry,
): void {
  const entry = group
    .append('g')
    .attr('class', `carried ${termColorClass(term)} ${isCommitted ? 'committed' : ''}`)
    .attr('transform', `translate(${x},0)`);
  drawRect(entry, size);
  for (const edge of termBands(term)) {
    const [right, y] = [size.halfWidth - 1, (edge === 'top' ? -1 : 1) * (size.halfHeight - 2)];
    entry.append('path').attr('class', 'term-band').attr('d', `M${-right},${y}H${right}`);
  }
  drawText(entry, text, 0);
}

/** Draws a snapshot as a book, as in the logs. Its spine has the colour of the last entry's term. */
function drawSnapshot(
  group: SvgGroupSelection,
  text: string,
  term: number,
  size: MessageShapeSize,
): void {
  const halfSpine = SNAPSHOT_SPINE_PX / 2;
  const block = group.append('g').attr('class', `snapshot-block ${termColorClass(term)}`);
  drawRect(block, size).attr('class', 'pages');
  drawRect(block, { ...size, halfWidth: halfSpine }, halfSpine - size.halfWidth);
  drawText(block, text, halfSpine);
}

function drawRect(
  group: SvgGroupSelection,
  { halfWidth, halfHeight, cornerRadius }: MessageShapeSize,
  x = 0,
) {
  return group
    .append('rect')
    .attr('x', x - halfWidth)
    .attr('y', -halfHeight)
    .attr('width', 2 * halfWidth)
    .attr('height', 2 * halfHeight)
    .attr('rx', cornerRadius);
}

function drawText(group: SvgGroupSelection, text: string, x: number) {
  return group.append('text').attr('class', 'content').attr('x', x).attr('dy', '0.35em').text(text);
}
