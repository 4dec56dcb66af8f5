import type { BaseType, Selection } from 'd3';
import { shortCommand } from '../../../i18n/short.js';
import type { Entry } from '../../../core/raft/node.js';
import type { CallPath, Calls, Exchange } from '../../../core/simulation/exchange.js';
import { whenChanged } from '../../ui/frame-loop.js';
import { CROWN } from '../../ui/icons.js';
import { termClass } from '../../ui/terms.js';
import { edgeOf, times, type Extent } from './extent.js';
import { round } from './lanes.js';
import { saysYes } from './message-words.js';
import './capability-glyphs.css';

export type Group = Selection<SVGGElement, unknown, null, undefined>;

const TICK = 'M-6,0.5L-2,5L6.5,-5';
const CROSS = 'M-5,-5L5,5M5,-5L-5,5';
/** The cross at the end of a lost message. */
const LOST_CROSS = 'M-7,-7L7,7M7,-7L-7,7';
const CELL = { letter: 7.6, term: 22, height: 20, gap: 3, pad: 5 };
/** In px: the width of a snapshot's spine, and half its height. */
const SNAPSHOT = { spine: 8, up: 11 };
const MOST_CELLS = { commands: 3, terms: 2 };
/** Letter size in a cell, in px. */
const LETTERS = 12.5;

/** The amount of detail: a whole message, one with less padding, or a dot. */
export type Form = 'whole' | 'small' | 'bead';

/** Scale of each form. Letters keep their size. */
const SCALES = { whole: 1, small: 0.78, bead: 1 };

/** Text size in px for which glyphs are designed. */
const DRAWN_FOR = 14;

/** The term of a message, which determines its colour. A client's command has none, and a pre-vote its sender's. */
export function termOf(exchange: Exchange): number {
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
export interface Shape {
  readonly glyph: SVGGElement;
  readonly turn: (angle: number) => void;
  readonly extent: Extent;
  /** Distance in px from the glyph to the tip of its arrowhead. */
  readonly ahead: number;
}

/** Draws a message's glyph around the origin, for the given text size in px. */
export function drawShape(group: Group, exchange: Exchange, form: Form, em: number): Shape {
  const size = (SCALES[form] * em) / DRAWN_FOR;
  const glyph = group.append('g').attr('class', 'glyph').attr('transform', `scale(${size})`);
  const arrow = form === 'bead' ? null : glyph.append('path').attr('class', 'arrow');
  const extent =
    form === 'bead' ? drawBead(glyph, exchange) : drawGlyph(glyph, exchange, SCALES[form]);
  const [gap, half] = isHeartbeat(exchange) ? [3, 4] : [5, 6];
  arrow?.attr('d', `M${gap},${-half}L${gap + 2 * half - 1},0L${gap},${half}Z`);
  const turn = whenChanged(
    (angle: number) =>
      void arrow?.attr('transform', `rotate(${angle}) translate(${round(edgeOf(extent, angle))})`),
  );
  turn(0);
  return {
    glyph: elementOf(glyph),
    turn,
    extent: times(size, extent),
    ahead: arrow === null ? 0 : size * (gap + 2 * half - 1),
  };
}

/** Draws the request of each RPC. */
type Drawings = {
  readonly [Path in CallPath]: (
    group: Group,
    request: Calls[Path]['request'],
    scale: number,
  ) => Extent;
};

const drawings: Drawings = {
  '/request_vote': drawQuestion,
  '/append_entries': (group, { entries }, scale) =>
    entries.length === 0 ? drawDot(group) : drawCapsule(group, entries, scale),
  '/install_snapshot': drawSnapshot,
  '/pre_vote': (group) => drawQuestion(group.classed('tentative', true)),
  '/timeout_now': drawCrown,
  '/request': drawCommand,
};

const drawDot = (group: Group) => circle(group, 6.5, 'filled');

/** Votes are drawn as squares. */
const isAboutVote = ({ request }: Exchange) => 'candidateId' in request;

/** The smallest form of a message: a square for a vote, a capsule for entries, otherwise a dot. */
function drawBead(group: Group, exchange: Exchange): Extent {
  const kind = exchange.phase === 'reply' ? 'outlined' : 'filled';
  const isVote = isAboutVote(exchange);
  if (!isVote && (kind === 'outlined' || isHeartbeat(exchange))) return circle(group, 5.5, kind);
  const extent = { aside: isVote ? 5.5 : 8, up: 5.5, corner: isVote ? 2 : 3.5 };
  rect(group, extent).attr('class', `body ${kind}`);
  // A snapshot has light pages beside its spine, as in the log.
  if (exchange.path === '/install_snapshot')
    rect(group, { ...extent, aside: 6, corner: 1 }, 3).attr('class', 'body outlined');
  return extent;
}

/** The CSS classes for a message's direction and for the colour of its term. */
export function messageClass(exchange: Exchange): string {
  const beat = isHeartbeat(exchange) ? 'heartbeat' : '';
  const vote = isAboutVote(exchange) ? 'vote' : '';
  const tentative = exchange.path === '/pre_vote' ? 'tentative' : '';
  const doomed = exchange.lost ? 'doomed' : '';
  const failed = exchange.phase === 'reply' && exchange.reply?.failure != null ? 'failed' : '';
  return `message ${exchange.phase} ${termClass(termOf(exchange))} ${beat}${vote} ${tentative} ${doomed} ${failed}`;
}

/** Number of markers so far, for unique names. */
let count = 0;

/** A marker with a unique name; lines refer to it by `url`. Its unit is a px. */
export function markerIn(group: Group): { readonly marker: Group; readonly url: string } {
  const id = `marker-${++count}`;
  const marker = group
    .append<SVGGElement>('marker')
    .attr('id', id)
    .attr('markerUnits', 'userSpaceOnUse')
    .attr('markerWidth', 1)
    .attr('markerHeight', 1)
    .attr('overflow', 'visible');
  return { marker, url: `url(#${id})` };
}

export function elementOf<E extends BaseType>(
  selection: Selection<E, unknown, null, undefined>,
): E {
  return selection.node() as E;
}

/**
 * Draws a message around the origin: a square for a vote, a capsule or circle for AppendEntries, a dot for a
 * heartbeat. Requests are filled, and replies are outlined. Returns the size.
 */
export function drawGlyph(group: Group, exchange: Exchange, scale = 1): Extent {
  const extent =
    exchange.phase === 'reply' ? drawReply(group, exchange) : drawRequest(group, exchange, scale);
  group
    .append('path')
    .attr('class', 'lost-cross')
    .attr('d', LOST_CROSS)
    .attr('transform', `translate(${extent.aside + 4},0)`);
  return extent;
}

function drawRequest<Path extends CallPath>(
  group: Group,
  { path, request }: Exchange<Path>,
  scale: number,
): Extent {
  return drawings[path](group, request, scale);
}

function drawQuestion(group: Group): Extent {
  const extent = square(group, 'filled');
  group.append('text').attr('class', 'mark').attr('dy', '0.36em').text('?');
  return extent;
}

function drawReply(group: Group, exchange: Exchange): Extent {
  const yes = saysYes(exchange);
  if (yes && isHeartbeat(exchange)) return circle(group, 5.5, 'outlined');
  const extent = isAboutVote(exchange) ? square(group, 'outlined') : circle(group, 13, 'outlined');
  group
    .classed('refusal', !yes)
    .classed('failure', exchange.reply?.failure != null)
    .append('path')
    .attr('class', 'sign')
    .attr('d', yes ? TICK : CROSS);
  return extent;
}

function square(group: Group, kind: string): Extent {
  const extent = { aside: 13, up: 13, corner: 4 };
  rect(group, extent).attr('class', `body ${kind}`);
  return extent;
}

function circle(group: Group, r: number, kind: string): Extent {
  group.append('circle').attr('class', `body ${kind}`).attr('r', r);
  return { aside: r, up: r, corner: r };
}

/**
 * A small log cell for each entry, in the colour of its term, and the number of entries that did not fit. In the
 * small form, several entries show only their terms.
 */
function drawCapsule(group: Group, entries: readonly Entry[], scale: number): Extent {
  const terse = scale < 1 && entries.length > 1;
  const shown = entries.slice(0, terse ? MOST_CELLS.terms : MOST_CELLS.commands);
  const more = entries.length - shown.length;
  const letters = shown.some(({ configuration }) => configuration) ? 7 : 5;
  const width = terse ? CELL.term : (CELL.letter * letters) / scale;
  const inner = shown.length * (width + CELL.gap) - CELL.gap + (more > 0 ? 26 : 0);
  const extent = capsule(group, inner + 2 * CELL.pad);
  shown.forEach(({ term, command }, i) => {
    const x = -inner / 2 + i * (width + CELL.gap) + width / 2;
    const cell = group.append('g').attr('class', `cell ${termClass(term)}`);
    rect(cell, { aside: width / 2, up: CELL.height / 2, corner: 3 }, x);
    write(cell, terse ? `t${term}` : clip(shortCommand(command), letters), x, scale);
  });
  if (more > 0) write(group, `+${more}`, inner / 2 - 11, scale).attr('class', 'more');
  return extent;
}

function drawCommand(
  group: Group,
  { command, sequence }: Calls['/request']['request'],
  scale: number,
): Extent {
  const text = (sequence === undefined ? '' : `#${sequence} `) + clip(shortCommand(command), 6);
  const extent = capsule(group, (text.length * 7.5) / scale + 30);
  group
    .append('path')
    .attr('class', 'client')
    .attr('d', `M${7 - extent.aside},-4h11l-5.5,9z`);
  write(group, text, 9, scale).attr('class', 'more');
  return extent;
}

function drawCrown(group: Group): Extent {
  const extent = capsule(group, 36);
  group.append('path').attr('class', 'crown').attr('d', CROWN);
  return extent;
}

/** A bound block as in the log. Its spine has the term of its last entry. */
function drawSnapshot(
  group: Group,
  { lastIncludedIndex, lastIncludedTerm }: Calls['/install_snapshot']['request'],
  scale: number,
): Extent {
  const { spine, up } = SNAPSHOT;
  const text = `1–${lastIncludedIndex}`;
  const aside = (text.length * CELL.letter) / scale / 2 + spine + 3;
  const extent = capsule(group, 2 * aside + 9);
  const block = group.append('g').attr('class', `cell ${termClass(lastIncludedTerm)}`);
  rect(block, { aside, up, corner: 3 }).attr('class', 'pages');
  rect(block, { aside: spine / 2, up, corner: 2 }, spine / 2 - aside);
  write(group, text, spine / 2, scale).attr('class', 'more');
  return extent;
}

function capsule(group: Group, width: number): Extent {
  const extent = { aside: width / 2, up: CELL.height / 2 + CELL.pad, corner: 8 };
  rect(group, extent).attr('class', 'body outlined');
  return extent;
}

function rect(group: Group, { aside, up, corner }: Extent, x = 0) {
  return group
    .append('rect')
    .attr('x', x - aside)
    .attr('y', -up)
    .attr('width', 2 * aside)
    .attr('height', 2 * up)
    .attr('rx', corner);
}

/** Centres text on a point. Its letters keep their size in a small glyph. */
function write(group: Group, text: string, x: number, scale: number) {
  return group
    .append('text')
    .attr('x', x)
    .attr('dy', '0.35em')
    .style('font-size', `${LETTERS / scale}px`)
    .text(text);
}

function clip(text: string, letters: number): string {
  return text.length <= letters ? text : `${text.slice(0, letters - 1)}…`;
}
