import { groups, max, scaleLinear, type ScaleLinear } from 'd3';
import type { Point } from '../../../diagrams/stage/geometry.js';
import type { Size } from '../../../ui/use-element-size.js';

export interface TrialDot {
  readonly seed: number;
  /** It is Infinity for a trial that gave up waiting. */
  readonly value: number;
  readonly isHollow?: boolean;
}

/** The trials of one setup. */
export interface TrialSeries {
  /** The dots, lowest value first. */
  readonly dots: readonly TrialDot[];
  /** Its heading in several forms, longest first. The first that fits is shown. */
  readonly headings?: readonly string[];
  /** The value of the run that the page shows, which gets a marker. */
  readonly shown?: number | null;
}

export interface TrialAxis {
  /** The highest value on the axis. */
  readonly end: number;
  /** The label of the block beside the axis, which holds all higher values. Without it, there is no such block. */
  readonly overflow?: string;
  readonly formatTick: (value: number) => string;
}

/** The place of one series, in px. */
export interface DotStrip {
  readonly top: number;
  readonly baseline: number;
  readonly dots: readonly (TrialDot & Point)[];
}

export interface TrialPlotLayout {
  readonly strips: readonly DotStrip[];
  readonly radius: number;
  readonly scale: ScaleLinear<number, number>;
  readonly overflowX: number;
}

const TICKS_HEIGHT_EM = 1.5;
const HEADING_HEIGHT_EM = 1.25;
/** The room below a strip that has another below it. The least of it holds the marker. */
const STRIP_GAP_EM = { min: 0.45, max: 1.2 };
/** The room at each end of the axis, for half of a tick's label. */
const MARGIN_EM = 1.2;
const OVERFLOW_GAP_EM = 1.6;
/** The distance between two dots. */
const PITCH_EM = { min: 0.36, max: 0.7 };
/** The dots of one value, and those above the axis's end, form a block of up to this many columns. */
const BLOCK_COLUMNS = 5;

/** Computes the position of each dot. Each series has a strip, in which its dots are stacked above the shared axis. */
export function layOutTrialDots(
  series: readonly TrialSeries[],
  { end, overflow }: Pick<TrialAxis, 'end' | 'overflow'>,
  { width, height }: Size,
  em: number,
): TrialPlotLayout {
  const within = ({ min: least, max: most }: typeof PITCH_EM, px: number): number =>
    Math.max(least * em, Math.min(most * em, px));
  const pitch = within(PITCH_EM, Math.min(width / 32, height / series.length / 12));
  const gap = within(STRIP_GAP_EM, height / 25);
  const margin = Math.max(MARGIN_EM * em, (BLOCK_COLUMNS / 2) * pitch);
  const overflowX = width - margin - pitch;
  const right = overflow === undefined ? width - margin : overflowX - margin - OVERFLOW_GAP_EM * em;
  const scale = scaleLinear([0, end], [margin, right]);
  const columnOf = ({ value }: TrialDot): number =>
    value > end ? overflowX : margin + Math.round((scale(value) - margin) / pitch) * pitch;
  const stripHeight = (height - TICKS_HEIGHT_EM * em + gap) / series.length;

  const strips = series.map(({ dots, headings }, i): DotStrip => {
    const top = i * stripHeight;
    const baseline = top + stripHeight - gap;
    const room =
      baseline - top - (headings === undefined ? 0 : HEADING_HEIGHT_EM * em) - 1.2 * pitch;
    const columns = groups(dots, columnOf);
    const blocks = columns.map(([x, members], n) => {
      const isUniform = x === overflowX || members[0]!.value === members.at(-1)!.value;
      const neighbours = [columns[n - 1]?.[0] ?? -Infinity, columns[n + 1]?.[0] ?? Infinity];
      const free = Math.min(...neighbours.map((other) => Math.abs(other - x))) / pitch - 1;
      const needed = Math.ceil((members.length * pitch) / Math.max(pitch, room));
      const wide = isUniform ? Math.max(1, Math.min(BLOCK_COLUMNS, Math.floor(free), needed)) : 1;
      return { x, members, wide };
    });
    const tallest = max(blocks, ({ members, wide }) => Math.ceil(members.length / wide)) ?? 1;
    const rowHeight = Math.min(pitch, Math.max(0, room) / Math.max(1, tallest - 1));
    const placed = blocks.flatMap(({ x, members, wide }) =>
      members.map((dot, n) => ({
        ...dot,
        x: x + ((n % wide) - (wide - 1) / 2) * pitch,
        y: baseline - 0.7 * pitch - Math.floor(n / wide) * rowHeight,
      })),
    );
    return { top, baseline, dots: placed };
  });
  return { strips, radius: 0.36 * pitch, scale, overflowX };
}
