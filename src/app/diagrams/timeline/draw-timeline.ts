import type { TermPeriod, RolePeriod, RunTimeline } from '../../../core/history/timeline.js';
import { TIMELINE_MARK_KINDS } from '../../../core/history/fact-traits.js';
import type { Words } from '../../../i18n/en/words.js';
import { PersistentList } from '../../../core/util/persistent-list.js';
import { timelineLaneY, type TimelineLayout, type TimeScale } from './timeline-layout.js';
import { termColorVariable, type CanvasPen } from './canvas-painter.js';
import { drawTimelineLane, drawTimelineMark } from './draw-lanes-and-marks.js';
import {
  visibleTimelineMarks,
  visiblePixelSpans,
  type HorizontalBounds,
  type PixelSpan,
} from './visible-spans.js';

/** Another branch, drawn as a thin line from where it leaves this one to its end, in ms. */
export interface TimelineBranchLine {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

interface TimelineScene {
  /** The whole branch. */
  readonly timeline: RunTimeline;
  /** The playhead and the end of the branch, in ms. */
  readonly time: number;
  readonly end: number;
  /**
   * The picture extends this many px beyond both, as if nothing else happened. That part is hidden under a veil
   * until it is needed.
   */
  readonly overdrawPx: number;
  readonly branchLines: readonly TimelineBranchLine[];
  /** The time of the first violation, in ms; null if there is none. */
  readonly violationAt: number | null;
  readonly scale: TimeScale;
  readonly layout: TimelineLayout;
  readonly words: Words;
  readonly ids: readonly string[];
}

/** Draws the run. Everything after the playhead is paler. */
export function drawTimeline(pen: CanvasPen, scene: TimelineScene): void {
  const { context } = pen;
  const { scale, layout } = scene;
  const { left, width, height } = layout;
  const flag = violationFlagEdges(pen, scene);
  context.clearRect(0, 0, width, height);
  context.save();
  context.beginPath();
  context.rect(left, 0, width - left, height);
  context.clip();
  drawRun(pen, scene, flag);
  fade(pen, Math.max(left, scale(scene.time) + scene.overdrawPx), width, height);
  context.restore();
  if (layout.hasNames) drawNames(pen, scene);
  drawBranchLines(pen, scene);
  if (flag !== null) drawViolationFlag(pen, scene, flag);
}

/** Fades a part of the drawing. */
function fade({ context }: CanvasPen, from: number, to: number, height: number): void {
  if (from >= to) return;
  context.globalCompositeOperation = 'destination-out';
  context.globalAlpha = 0.5;
  context.fillRect(from, 0, to - from, height);
  context.globalAlpha = 1;
  context.globalCompositeOperation = 'source-over';
}

/** Maximum distance of a drawing from its position, in px. */
const EDGE_MARGIN_PX = 8;

/** Draws everything that touches the visible part. */
function drawRun(pen: CanvasPen, scene: TimelineScene, flag: HorizontalBounds | null): void {
  const { timeline, scale, layout } = scene;
  const edges: HorizontalBounds = [layout.left - EDGE_MARGIN_PX, layout.width + EDGE_MARGIN_PX];
  const end = scale.invert(scale(scene.end) + scene.overdrawPx);
  const termSpans = visiblePixelSpans(timeline.termPeriods, end, scale, edges, termPriority);
  drawTermBands(pen, scene, termSpans, flag);
  if (layout.pitch > 0) {
    timeline.lanes.forEach((lane, i) => {
      const spans = visiblePixelSpans(lane, end, scale, edges, rolePriority);
      drawTimelineLane(pen, spans, timelineLaneY(layout, i), layout.pitch * 0.78);
    });
  }
  if (layout.marksHeight > 0) drawMarks(pen, scene, edges);
}

/** The order in which marks get space: rare kinds first. Marks never overlap. */
const MARK_PRIORITY = ['crash', 'restart', 'election', 'cut', 'commit', 'request'] as const;

function drawMarks(
  pen: CanvasPen,
  { timeline, scale, layout }: TimelineScene,
  edges: HorizontalBounds,
): void {
  const width = 0.85 * layout.fontSize;
  /** Marks by slots as wide as a mark. A mark that is too close stands in the same slot or in a neighbouring one. */
  const taken = new Map<number, number>();
  const isFree = (x: number, slot: number) =>
    [slot - 1, slot, slot + 1].every(
      (neighbor) => Math.abs((taken.get(neighbor) ?? Infinity) - x) >= width,
    );
  for (const kind of MARK_PRIORITY) {
    const marks = timeline.marks[TIMELINE_MARK_KINDS.indexOf(kind)] ?? PersistentList.empty;
    for (const { at } of visibleTimelineMarks(marks, scale, edges)) {
      const x = scale(at);
      const slot = Math.round(x / width);
      if (!isFree(x, slot)) continue;
      taken.set(slot, x);
      drawTimelineMark(pen, kind, x, layout.height - layout.marksHeight / 2, layout.fontSize / 12);
    }
  }
}

function termPriority({ leader }: TermPeriod): number {
  return leader === null ? 0 : 1;
}

function rolePriority({ role }: RolePeriod): number {
  return ROLE_PRIORITY[role];
}

/** Determines the role that shows if several share a pixel. */
const ROLE_PRIORITY: Readonly<Record<RolePeriod['role'], number>> = {
  leader: 3,
  candidate: 2,
  down: 1,
  unreachable: 1,
  follower: 0,
  absent: 0,
};

/** A band for each term. Its label avoids the flag, and is left out if it does not fit. */
function drawTermBands(
  { context, colour, fontFamily }: CanvasPen,
  { scale, end, words, layout }: TimelineScene,
  termSpans: readonly PixelSpan<TermPeriod>[],
  flag: HorizontalBounds | null,
): void {
  const { left, bandHeight, fontSize } = layout;
  const endX = scale(end);
  context.font = `650 ${fontSize}px ${fontFamily}`;
  context.textAlign = 'left';
  for (const { item, x: start, until } of termSpans) {
    const { term, leader } = item;
    const x = Math.max(left, start);
    context.fillStyle = colour(`${termColorVariable(term)}-tint`);
    context.fillRect(x, 0, until - x, bandHeight);
    if (until - x < MIN_LABELED_BAND_PX) continue;
    context.fillStyle = colour(`${termColorVariable(term)}-line`);
    const labels =
      term === 0
        ? [item.from > 0 ? words.newCluster : words.noTerm]
        : leader === null
          ? [words.term(term)]
          : [words.playback.leads(term, leader), words.term(term)];
    const free = splitAroundFlag([x, Math.min(until, endX)], flag);
    const fits = (text: string, [from, to]: HorizontalBounds) =>
      context.measureText(text).width + 14 < to - from;
    const label = labels.find((text) => free.some((part) => fits(text, part)));
    const part = free.find((candidate) => label !== undefined && fits(label, candidate));
    if (label !== undefined && part !== undefined)
      context.fillText(label, part[0] + 7, baseline(bandHeight / 2, fontSize));
  }
}

/** The parts of a band before and after a flag. */
function splitAroundFlag(
  [from, to]: HorizontalBounds,
  flag: HorizontalBounds | null,
): readonly HorizontalBounds[] {
  if (flag === null || flag[1] < from || flag[0] > to) return [[from, to]];
  return [
    [from, flag[0]],
    [flag[1], to],
  ];
}

/** The edges of the flag. It stands after the violation or, if there is no room, before it. */
function violationFlagEdges(
  { context, fontFamily }: CanvasPen,
  { scale, words, violationAt, layout }: TimelineScene,
): HorizontalBounds | null {
  if (violationAt === null) return null;
  const at = scale(violationAt);
  if (at < layout.left || at > layout.width) return null;
  context.font = `650 ${layout.fontSize}px ${fontFamily}`;
  const width = context.measureText(words.playback.stopped).width + 16;
  const x = at + 10 + width < layout.width ? at + 10 : at - 10 - width;
  return [x, x + width];
}

/** The baseline at which letters of a given size are vertically centred. */
function baseline(middle: number, fontSize: number): number {
  return middle + fontSize * 0.36;
}

function drawViolationFlag(
  { context, colour, fontFamily }: CanvasPen,
  { words, layout: { bandHeight, fontSize } }: TimelineScene,
  [x, until]: HorizontalBounds,
): void {
  const height = Math.min(bandHeight, fontSize + 5);
  context.font = `650 ${fontSize}px ${fontFamily}`;
  context.fillStyle = colour('--no');
  context.fillRect(x, (bandHeight - height) / 2, until - x, height);
  context.fillStyle = colour('--no-on');
  context.textAlign = 'left';
  context.fillText(words.playback.stopped, x + 8, baseline(bandHeight / 2, fontSize));
}

/** Minimum width of a band with a label, in px. */
const MIN_LABELED_BAND_PX = 40;

function drawNames(
  { context, colour, fontFamily }: CanvasPen,
  { ids, layout }: TimelineScene,
): void {
  context.font = `600 ${layout.fontSize}px ${fontFamily}`;
  context.fillStyle = colour('--ink2');
  context.textAlign = 'left';
  ids.forEach((id, i) =>
    context.fillText(id, 0, baseline(timelineLaneY(layout, i), layout.fontSize)),
  );
}

/** A line for each other branch that fits, with a ring at its end and, if there is room, its name. */
function drawBranchLines(
  { context, colour, fontFamily }: CanvasPen,
  { branchLines, scale, layout }: TimelineScene,
): void {
  const { left, width, fontSize, branchRowHeight } = layout;
  const top = layout.height - layout.marksHeight - layout.branchRows * branchRowHeight;
  context.font = `${fontSize}px ${fontFamily}`;
  context.textAlign = 'right';
  context.lineWidth = 1.2;
  branchLines.slice(branchLines.length - layout.branchRows).forEach(({ name, from, to }, i) => {
    const y = top + (i + 0.5) * branchRowHeight;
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
    if (branchRowHeight < fontSize || context.measureText(name).width > x - left - 8) return;
    context.fillStyle = colour('--ink2');
    context.fillText(name, x - 5, baseline(y, fontSize));
  });
}
