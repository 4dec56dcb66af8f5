import type { Reign, Stretch, Timeline } from '../../../core/history/timeline.js';
import { MARKS } from '../../../core/history/fact-traits.js';
import type { Messages } from '../../../i18n/en/messages.js';
import { Sequence } from '../../../core/util/persistent-list.js';
import { middleOf, type Layout, type TimeScale } from './layout.js';
import { termName, type Pen } from './pen.js';
import { drawLane, drawMark } from './signs.js';
import { marksIn, spansOf, type Edges, type Span } from './spans.js';

/** Another branch, drawn as a thin line from where it leaves this one to its end, in ms. */
export interface Course {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

interface Picture {
  /** The whole branch. */
  readonly timeline: Timeline;
  /** The playhead and the end of the branch, in ms. */
  readonly time: number;
  readonly end: number;
  /**
   * The picture extends this many px beyond both, as if nothing else happened. That part is hidden under a veil
   * until it is needed.
   */
  readonly ahead: number;
  readonly courses: readonly Course[];
  /** The time of the first violation, in ms; null if there is none. */
  readonly stopped: number | null;
  readonly scale: TimeScale;
  readonly layout: Layout;
  readonly words: Messages;
  readonly ids: readonly string[];
}

/** Draws the run. Everything after the playhead is paler. */
export function draw(pen: Pen, picture: Picture): void {
  const { context } = pen;
  const { scale, layout } = picture;
  const { left, width, height } = layout;
  const flag = flagOf(pen, picture);
  context.clearRect(0, 0, width, height);
  context.save();
  context.beginPath();
  context.rect(left, 0, width - left, height);
  context.clip();
  drawRun(pen, picture, flag);
  fade(pen, Math.max(left, scale(picture.time) + picture.ahead), width, height);
  context.restore();
  if (layout.hasNames) drawNames(pen, picture);
  drawCourses(pen, picture);
  if (flag !== null) drawFlag(pen, picture, flag);
}

/** Fades a part of the drawing. */
function fade({ context }: Pen, from: number, to: number, height: number): void {
  if (from >= to) return;
  context.globalCompositeOperation = 'destination-out';
  context.globalAlpha = 0.5;
  context.fillRect(from, 0, to - from, height);
  context.globalAlpha = 1;
  context.globalCompositeOperation = 'source-over';
}

/** Maximum distance of a drawing from its position, in px. */
const REACH = 8;

/** Draws everything that touches the visible part. */
function drawRun(pen: Pen, picture: Picture, flag: Edges | null): void {
  const { timeline, scale, layout } = picture;
  const edges: Edges = [layout.left - REACH, layout.width + REACH];
  const end = scale.invert(scale(picture.end) + picture.ahead);
  const reigns = spansOf(timeline.reigns, end, scale, edges, strengthOfReign);
  drawReigns(pen, picture, reigns, flag);
  if (layout.pitch > 0) {
    timeline.lanes.forEach((lane, i) => {
      const spans = spansOf(lane, end, scale, edges, strengthOfStretch);
      drawLane(pen, spans, middleOf(layout, i), layout.pitch * 0.78);
    });
  }
  if (layout.marks > 0) drawMarks(pen, picture, edges);
}

/** The order in which marks get space: rare kinds first. Marks never overlap. */
const RARE_FIRST = ['crash', 'restart', 'election', 'cut', 'commit', 'request'] as const;

function drawMarks(pen: Pen, { timeline, scale, layout }: Picture, edges: Edges): void {
  const width = 0.85 * layout.text;
  /** Marks by slots as wide as a mark. A mark that is too close stands in the same slot or in a neighbouring one. */
  const taken = new Map<number, number>();
  const isFree = (x: number, spot: number) =>
    [spot - 1, spot, spot + 1].every((one) => Math.abs((taken.get(one) ?? Infinity) - x) >= width);
  for (const kind of RARE_FIRST) {
    const marks = timeline.marks[MARKS.indexOf(kind)] ?? Sequence.empty;
    for (const { at } of marksIn(marks, scale, edges)) {
      const x = scale(at);
      const spot = Math.round(x / width);
      if (!isFree(x, spot)) continue;
      taken.set(spot, x);
      drawMark(pen, kind, x, layout.height - layout.marks / 2, layout.text / 12);
    }
  }
}

function strengthOfReign({ leader }: Reign): number {
  return leader === null ? 0 : 1;
}

function strengthOfStretch({ role }: Stretch): number {
  return STRENGTH[role];
}

/** Determines the role that shows if several share a pixel. */
const STRENGTH: Readonly<Record<Stretch['role'], number>> = {
  leader: 3,
  candidate: 2,
  down: 1,
  unreachable: 1,
  follower: 0,
  absent: 0,
};

/** A band for each term. Its label avoids the flag, and is left out if it does not fit. */
function drawReigns(
  { context, colour, face }: Pen,
  { scale, end, words, layout }: Picture,
  reigns: readonly Span<Reign>[],
  flag: Edges | null,
): void {
  const { left, band, text: letters } = layout;
  const unveiled = scale(end);
  context.font = `650 ${letters}px ${face}`;
  context.textAlign = 'left';
  for (const { item, x: start, until } of reigns) {
    const { term, leader } = item;
    const x = Math.max(left, start);
    context.fillStyle = colour(`${termName(term)}-tint`);
    context.fillRect(x, 0, until - x, band);
    if (until - x < NARROWEST) continue;
    context.fillStyle = colour(`${termName(term)}-line`);
    const labels =
      term === 0
        ? [item.from > 0 ? words.newCluster : words.noTerm]
        : leader === null
          ? [words.term(term)]
          : [words.transport.leads(term, leader), words.term(term)];
    const free = besides([x, Math.min(until, unveiled)], flag);
    const fits = (text: string, [from, to]: Edges) =>
      context.measureText(text).width + 14 < to - from;
    const label = labels.find((text) => free.some((part) => fits(text, part)));
    const part = free.find((one) => label !== undefined && fits(label, one));
    if (label !== undefined && part !== undefined)
      context.fillText(label, part[0] + 7, baseline(band / 2, letters));
  }
}

/** The parts of a band before and after a flag. */
function besides([from, to]: Edges, flag: Edges | null): readonly Edges[] {
  if (flag === null || flag[1] < from || flag[0] > to) return [[from, to]];
  return [
    [from, flag[0]],
    [flag[1], to],
  ];
}

/** The edges of the flag. It stands after the violation or, if there is no room, before it. */
function flagOf({ context, face }: Pen, { scale, words, stopped, layout }: Picture): Edges | null {
  if (stopped === null) return null;
  const at = scale(stopped);
  if (at < layout.left || at > layout.width) return null;
  context.font = `650 ${layout.text}px ${face}`;
  const width = context.measureText(words.transport.stopped).width + 16;
  const x = at + 10 + width < layout.width ? at + 10 : at - 10 - width;
  return [x, x + width];
}

/** The baseline at which letters of a given size are vertically centred. */
function baseline(middle: number, letters: number): number {
  return middle + letters * 0.36;
}

function drawFlag(
  { context, colour, face }: Pen,
  { words, layout: { band, text } }: Picture,
  [x, until]: Edges,
): void {
  const height = Math.min(band, text + 5);
  context.font = `650 ${text}px ${face}`;
  context.fillStyle = colour('--no');
  context.fillRect(x, (band - height) / 2, until - x, height);
  context.fillStyle = colour('--no-on');
  context.textAlign = 'left';
  context.fillText(words.transport.stopped, x + 8, baseline(band / 2, text));
}

/** Minimum width of a band with a label, in px. */
const NARROWEST = 40;

function drawNames({ context, colour, face }: Pen, { ids, layout }: Picture): void {
  context.font = `600 ${layout.text}px ${face}`;
  context.fillStyle = colour('--ink2');
  context.textAlign = 'left';
  ids.forEach((id, i) => context.fillText(id, 0, baseline(middleOf(layout, i), layout.text)));
}

/** A line for each other branch that fits, with a ring at its end and, if there is room, its name. */
function drawCourses({ context, colour, face }: Pen, { courses, scale, layout }: Picture): void {
  const { left, width, text, course } = layout;
  const top = layout.height - layout.marks - layout.courses * course;
  context.font = `${text}px ${face}`;
  context.textAlign = 'right';
  context.lineWidth = 1.2;
  courses.slice(courses.length - layout.courses).forEach(({ name, from, to }, i) => {
    const y = top + (i + 0.5) * course;
    const x = Math.max(left, scale(from));
    const end = scale(to);
    if (end < left || x > width) return;
    context.strokeStyle = colour('--ink3');
    context.beginPath();
    context.moveTo(x, y - 4);
    context.quadraticCurveTo(x, y, Math.min(x + 6, end), y);
    context.lineTo(Math.max(x, end - 2), y);
    context.moveTo(end + 2, y);
    context.arc(end, y, 2, 0, 2 * Math.PI);
    context.stroke();
    if (course < text || context.measureText(name).width > x - left - 8) return;
    context.fillStyle = colour('--ink2');
    context.fillText(name, x - 5, baseline(y, text));
  });
}
