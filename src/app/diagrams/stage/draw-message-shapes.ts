import type { BaseType, Selection } from 'd3';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import type { Entry } from '../../../core/raft/node.js';
import type {
  ExchangePath,
  ExchangeBodiesByPath,
  Exchange,
} from '../../../core/simulation/exchange.js';
import { skipUnchanged } from '../../ui/frame-loop.js';
import { CROWN_PATH } from '../../ui/icons.js';
import { termColorClass } from '../../ui/formatting.js';
import {
  centerToBorderDistance,
  scaleShapeSize,
  type MessageShapeSize,
} from './message-shape-geometry.js';
import { roundToTenth } from './message-lanes.js';
import { hasPositiveReply } from './message-labels.js';
import './capability-message-shapes.css';

export type SvgGroupSelection = Selection<SVGGElement, unknown, null, undefined>;

const TICK_PATH = 'M-6,0.5L-2,5L6.5,-5';
const CROSS_PATH = 'M-5,-5L5,5M5,-5L-5,5';
/** The cross at the end of a lost message. */
const LOST_CROSS_PATH = 'M-7,-7L7,7M7,-7L-7,7';
const CELL_PX = { letter: 7.6, term: 22, height: 20, gap: 3, pad: 5 };
/** In px: the width of a snapshot's spine, and half its height. */
const SNAPSHOT_PX = { spine: 8, halfHeight: 11 };
const MAX_CELLS = { commands: 3, terms: 2 };
/** Letter size in a cell, in px. */
const CELL_FONT_PX = 12.5;

/** The amount of detail: a whole message, one with less padding, or a dot. */
export type MessageDetailLevel = 'whole' | 'small' | 'bead';

/** Scale of each form. Letters keep their size. */
const SCALE_BY_FORM = { whole: 1, small: 0.78, bead: 1 };

const BEAD_REFUSAL_SCALE = 0.6;

/** Text size in px for which glyphs are designed. */
const DESIGN_TEXT_SIZE_PX = 14;

/** The term of a message, which determines its colour. A client's command has none, and a pre-vote its sender's. */
export function messageTerm(exchange: Exchange): number {
  if (exchange.path === '/request') return 0;
  const body = exchange.reply?.body;
  return exchange.phase === 'reply' && body != null && 'term' in body
    ? body.term
    : exchange.request.term - Number(exchange.path === '/pre_vote');
}

export function isHeartbeat(exchange: Exchange): boolean {
  return exchange.path === '/append_entries' && exchange.request.entries.length === 0;
}

/**
 * A message's glyph with an arrowhead that points right, a function that turns the arrowhead to an angle in degrees,
 * and the glyph's size.
 */
export interface MessageShapeWithArrow {
  readonly glyph: SVGGElement;
  readonly rotateArrow: (angle: number) => void;
  readonly extent: MessageShapeSize;
  /** Distance in px from the glyph to the tip of its arrowhead. */
  readonly arrowLength: number;
}

/** Draws a message's glyph around the origin, for the given text size in px. */
export function drawMessageWithArrow(
  group: SvgGroupSelection,
  exchange: Exchange,
  form: MessageDetailLevel,
  em: number,
): MessageShapeWithArrow {
  const size = (SCALE_BY_FORM[form] * em) / DESIGN_TEXT_SIZE_PX;
  const glyph = group.append('g').attr('class', 'glyph').attr('transform', `scale(${size})`);
  const arrow = form === 'bead' ? null : glyph.append('path').attr('class', 'arrow');
  const extent =
    form === 'bead'
      ? drawBead(glyph, exchange)
      : drawMessageShape(glyph, exchange, SCALE_BY_FORM[form]);
  const [gap, half] = isHeartbeat(exchange) ? [3, 4] : [5, 6];
  arrow?.attr('d', `M${gap},${-half}L${gap + 2 * half - 1},0L${gap},${half}Z`);
  const rotateArrow = skipUnchanged(
    (angle: number) =>
      void arrow?.attr(
        'transform',
        `rotate(${angle}) translate(${roundToTenth(centerToBorderDistance(extent, angle))})`,
      ),
  );
  rotateArrow(0);
  return {
    glyph: elementOfD3Selection(glyph),
    rotateArrow,
    extent: scaleShapeSize(size, extent),
    arrowLength: arrow === null ? 0 : size * (gap + 2 * half - 1),
  };
}

/** Draws the request of each RPC. */
type RequestDrawers = {
  readonly [Path in ExchangePath]: (
    group: SvgGroupSelection,
    request: ExchangeBodiesByPath[Path]['request'],
    scale: number,
  ) => MessageShapeSize;
};

const REQUEST_DRAWERS: RequestDrawers = {
  '/request_vote': drawQuestion,
  '/append_entries': (group, { entries }, scale) =>
    entries.length === 0 ? drawDot(group) : drawEntries(group, entries, scale),
  '/install_snapshot': drawSnapshot,
  '/pre_vote': (group) => drawQuestion(group.classed('tentative', true)),
  '/timeout_now': drawCrown,
  '/request': drawCommand,
};

const drawDot = (group: SvgGroupSelection) => drawCircle(group, 6.5, 'filled');

/** Votes are drawn as squares. */
const isAboutVote = ({ request }: Exchange) => 'candidateId' in request;

/** The smallest form of a message: a square for a vote, a capsule for entries, otherwise a dot. */
function drawBead(group: SvgGroupSelection, exchange: Exchange): MessageShapeSize {
  const kind = exchange.phase === 'reply' ? 'outlined' : 'filled';
  const isVote = isAboutVote(exchange);
  // A refusal keeps its cross at any size.
  if (kind === 'outlined' && !hasPositiveReply(exchange))
    return scaleShapeSize(
      BEAD_REFUSAL_SCALE,
      drawReply(group.append('g').attr('transform', `scale(${BEAD_REFUSAL_SCALE})`), exchange),
    );
  if (!isVote && (kind === 'outlined' || isHeartbeat(exchange)))
    return drawCircle(group, 5.5, kind);
  const extent = { halfWidth: isVote ? 5.5 : 8, halfHeight: 5.5, cornerRadius: isVote ? 2 : 3.5 };
  drawRect(group, extent).attr('class', `body ${kind}`);
  // A snapshot has light pages beside its spine, as in the log.
  if (exchange.path === '/install_snapshot')
    drawRect(group, { ...extent, halfWidth: 6, cornerRadius: 1 }, 3).attr('class', 'body outlined');
  return extent;
}

/** The CSS classes for a message's direction and for the colour of its term. */
export function messageClassNames(exchange: Exchange): string {
  const heartbeat = isHeartbeat(exchange) ? 'heartbeat' : '';
  const vote = isAboutVote(exchange) ? 'vote' : '';
  const tentative = exchange.path === '/pre_vote' ? 'tentative' : '';
  const doomed = exchange.lost ? 'doomed' : '';
  return `message ${exchange.phase} ${termColorClass(messageTerm(exchange))} ${heartbeat}${vote} ${tentative} ${doomed}`;
}

/** Number of markers so far, for unique names. */
let markerCount = 0;

/** A marker with a unique name; lines refer to it by `url`. Its unit is a px. */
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

/**
 * Draws a message around the origin: a square for a vote, a capsule or circle for AppendEntries, a dot for a
 * heartbeat. Requests are filled, and replies are outlined. Returns the size.
 */
export function drawMessageShape(
  group: SvgGroupSelection,
  exchange: Exchange,
  scale = 1,
): MessageShapeSize {
  const extent =
    exchange.phase === 'reply' ? drawReply(group, exchange) : drawRequest(group, exchange, scale);
  group
    .append('path')
    .attr('class', 'lost-cross')
    .attr('d', LOST_CROSS_PATH)
    .attr('transform', `translate(${extent.halfWidth + 4},0)`);
  return extent;
}

function drawRequest<Path extends ExchangePath>(
  group: SvgGroupSelection,
  { path, request }: Exchange<Path>,
  scale: number,
): MessageShapeSize {
  return REQUEST_DRAWERS[path](group, request, scale);
}

function drawQuestion(group: SvgGroupSelection): MessageShapeSize {
  const extent = drawSquare(group, 'filled');
  group.append('text').attr('class', 'mark').attr('dy', '0.36em').text('?');
  return extent;
}

function drawReply(group: SvgGroupSelection, exchange: Exchange): MessageShapeSize {
  const isPositive = hasPositiveReply(exchange);
  if (isPositive && isHeartbeat(exchange)) return drawCircle(group, 5.5, 'outlined');
  const extent = isAboutVote(exchange)
    ? drawSquare(group, 'outlined')
    : drawCircle(group, 13, 'outlined');
  group
    .classed('refusal', !isPositive)
    .classed('failure', exchange.reply?.failure != null)
    .append('path')
    .attr('class', 'sign')
    .attr('d', isPositive ? TICK_PATH : CROSS_PATH);
  return extent;
}

function drawSquare(group: SvgGroupSelection, kind: string): MessageShapeSize {
  const extent = { halfWidth: 13, halfHeight: 13, cornerRadius: 4 };
  drawRect(group, extent).attr('class', `body ${kind}`);
  return extent;
}

function drawCircle(group: SvgGroupSelection, r: number, kind: string): MessageShapeSize {
  group.append('circle').attr('class', `body ${kind}`).attr('r', r);
  return { halfWidth: r, halfHeight: r, cornerRadius: r };
}

/**
 * A small log cell for each entry, in the colour of its term, and the number of entries that did not fit. In the
 * small form, several entries show only their terms.
 */
function drawEntries(
  group: SvgGroupSelection,
  entries: readonly Entry[],
  scale: number,
): MessageShapeSize {
  const terse = scale < 1 && entries.length > 1;
  const shown = entries.slice(0, terse ? MAX_CELLS.terms : MAX_CELLS.commands);
  const more = entries.length - shown.length;
  const maxChars = shown.some(({ configuration }) => configuration) ? 7 : 5;
  const width = terse ? CELL_PX.term : (CELL_PX.letter * maxChars) / scale;
  const inner = shown.length * (width + CELL_PX.gap) - CELL_PX.gap + (more > 0 ? 26 : 0);
  const extent = drawCapsuleOutline(group, inner + 2 * CELL_PX.pad);
  shown.forEach(({ term, command }, i) => {
    const x = -inner / 2 + i * (width + CELL_PX.gap) + width / 2;
    const cell = group.append('g').attr('class', `cell ${termColorClass(term)}`);
    drawRect(cell, { halfWidth: width / 2, halfHeight: CELL_PX.height / 2, cornerRadius: 3 }, x);
    drawText(cell, terse ? `t${term}` : truncate(shortCommand(command), maxChars), x, scale);
  });
  if (more > 0) drawText(group, `+${more}`, inner / 2 - 11, scale).attr('class', 'more');
  return extent;
}

function drawCommand(
  group: SvgGroupSelection,
  { command, sequence }: ExchangeBodiesByPath['/request']['request'],
  scale: number,
): MessageShapeSize {
  const text = (sequence === undefined ? '' : `#${sequence} `) + truncate(shortCommand(command), 6);
  const extent = drawCapsuleOutline(group, (text.length * 7.5) / scale + 30);
  group
    .append('path')
    .attr('class', 'client')
    .attr('d', `M${7 - extent.halfWidth},-4h11l-5.5,9z`);
  drawText(group, text, 9, scale).attr('class', 'more');
  return extent;
}

function drawCrown(group: SvgGroupSelection): MessageShapeSize {
  const extent = drawCapsuleOutline(group, 36);
  group.append('path').attr('class', 'crown').attr('d', CROWN_PATH);
  return extent;
}

/** A bound block as in the log. Its spine has the term of its last entry. */
function drawSnapshot(
  group: SvgGroupSelection,
  { lastIncludedIndex, lastIncludedTerm }: ExchangeBodiesByPath['/install_snapshot']['request'],
  scale: number,
): MessageShapeSize {
  const { spine, halfHeight } = SNAPSHOT_PX;
  const text = `1–${lastIncludedIndex}`;
  const halfWidth = (text.length * CELL_PX.letter) / scale / 2 + spine + 3;
  const extent = drawCapsuleOutline(group, 2 * halfWidth + 9);
  const block = group.append('g').attr('class', `cell ${termColorClass(lastIncludedTerm)}`);
  drawRect(block, { halfWidth, halfHeight, cornerRadius: 3 }).attr('class', 'pages');
  drawRect(block, { halfWidth: spine / 2, halfHeight, cornerRadius: 2 }, spine / 2 - halfWidth);
  drawText(group, text, spine / 2, scale).attr('class', 'more');
  return extent;
}

function drawCapsuleOutline(group: SvgGroupSelection, width: number): MessageShapeSize {
  const extent = {
    halfWidth: width / 2,
    halfHeight: CELL_PX.height / 2 + CELL_PX.pad,
    cornerRadius: 8,
  };
  drawRect(group, extent).attr('class', 'body outlined');
  return extent;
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

/** Centres text on a point. Its letters keep their size in a small glyph. */
function drawText(group: SvgGroupSelection, text: string, x: number, scale: number) {
  return group
    .append('text')
    .attr('x', x)
    .attr('dy', '0.35em')
    .style('font-size', `${CELL_FONT_PX / scale}px`)
    .text(text);
}

function truncate(text: string, maxChars: number): string {
  return text.length <= maxChars ? text : `${text.slice(0, maxChars - 1)}…`;
}
