import type { RolePeriod } from '../../../core/history/timeline.js';
import type { TimelineMarkKind } from '../../../core/history/fact-traits.js';
import { termColorVariable, type CanvasPen } from './canvas-painter.js';
import type { PixelSpan } from './visible-spans.js';

/**
 * The colour shows the term, and the line shows the role: thin for a follower, hatched for a candidate, full for a
 * leader, dotted while down.
 */
export function drawTimelineLane(
  { context, colour }: CanvasPen,
  lane: readonly PixelSpan<RolePeriod>[],
  middle: number,
  height: number,
): void {
  for (const { item, x, until } of lane) {
    const { term, role } = item;
    if (role === 'absent') continue;
    const width = Math.max(until - x, 0.5);
    const name = termColorVariable(term);
    if (role === 'down' || role === 'unreachable') {
      context.fillStyle = colour('--ctl');
      for (let dot = x; dot < until; dot += 5) context.fillRect(dot, middle - 0.75, 2, 1.5);
      continue;
    }
    const thickness = role === 'follower' ? Math.max(2, height * 0.4) : height;
    context.fillStyle = colour(role === 'candidate' ? '--bg' : name);
    context.fillRect(x, middle - thickness / 2, width, thickness);
    context.strokeStyle = colour(`${name}-line`);
    context.lineWidth = 1;
    if (role === 'candidate') drawHatching(context, x, middle - thickness / 2, width, thickness);
    if (role !== 'follower')
      context.strokeRect(
        x + 0.5,
        middle - thickness / 2 + 0.5,
        Math.max(0, width - 1),
        thickness - 1,
      );
  }
}

function drawHatching(
  context: CanvasPen['context'],
  x: number,
  y: number,
  width: number,
  height: number,
): void {
  context.save();
  context.beginPath();
  context.rect(x, y, width, height);
  context.clip();
  context.beginPath();
  for (let at = x - height; at < x + width; at += 4) {
    context.moveTo(at, y + height);
    context.lineTo(at + height, y);
  }
  context.stroke();
  context.restore();
}

/** The marks as path data around the origin. */
const MARK_PATHS: Readonly<Record<TimelineMarkKind, string>> = {
  request: 'M-4.5,-4H4.5L0,5Z',
  commit: 'M-5,0L-1.5,4L5,-4.5',
  election: 'M-4,-4H4V4H-4Z',
  crash: 'M-4,-4L4,4M4,-4L-4,4',
  restart: 'M-4.5,4H4.5L0,-4.5Z',
  cut: 'M-4.5,4.5L-0.5,-4.5M0.5,4.5L4.5,-4.5',
};

/** Draws a mark around a point in px, with a scale. */
export function drawTimelineMark(
  { context, colour }: CanvasPen,
  kind: TimelineMarkKind,
  x: number,
  y: number,
  scale = 1,
): void {
  context.save();
  context.translate(x, y);
  context.scale(scale, scale);
  context.lineWidth = 2;
  context.strokeStyle = colour(kind === 'crash' ? '--no-line' : '--ink');
  context.fillStyle = colour('--ink');
  const path = new Path2D(MARK_PATHS[kind]);
  if (kind === 'request') context.fill(path);
  else context.stroke(path);
  context.restore();
}
