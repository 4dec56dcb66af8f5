import { bisector, extent } from 'd3';
import { CLOCK_AXIS, type RunAxis } from '../../../core/history/run-axis.js';
import {
  storyItemPosition,
  type StoryEvent,
  type StoryItem,
  type StoryStop,
} from '../../../teaching/scenarios/story-items.js';
import { formatMs } from '../../ui/formatting.js';
import { textWidth } from '../../ui/text-width.js';
import { MARKER_KIND_BY_EVENT, MARKER_KINDS_BY_PRIORITY, type MarkerKind } from './marker-kinds.js';
import { isStopNameShown } from './hidden-future.js';
import { timeTicks } from './time-ticks.js';
import type { HorizontalBounds, TimelineLayout, TimeScale } from './timeline-layout.js';

/** Returns the label under an item's marker, which can be empty. */
export type MarkerLabelGetter = (item: StoryItem) => string;

/** A text under the band, centred at `x` in px. */
export interface PlacedTimelineLabel {
  readonly text: string;
  readonly x: number;
}

export interface PlacedTimelineMarker {
  readonly item: StoryItem;
  readonly kind: MarkerKind | 'stop';
  readonly x: number;
  readonly label: PlacedTimelineLabel | null;
}

/* All of these are in em of the labels. */
const MARKER_WIDTH_EM = 0.75;
const LABEL_GAP_EM = 0.5;
const TICK_GAP_EM = 12;
/** Width of a stop's button, in em and at least in px (WCAG 2.2, 2.5.8). */
const STOP_WIDTH = { em: 1.6, px: 24 };

/**
 * Places markers for the visible events, from left to right. Less important markers and labels are dropped to avoid
 * overlaps.
 */
export function placeTimelineEvents(
  events: readonly StoryEvent[],
  labelOf: MarkerLabelGetter,
  scale: TimeScale,
  layout: TimelineLayout,
  axis: RunAxis = CLOCK_AXIS,
): readonly PlacedTimelineMarker[] {
  const markers = new Row(layout.width, 0);
  const labels = new Row(layout.width, LABEL_GAP_EM * layout.fontSize);
  const radius = (MARKER_WIDTH_EM * layout.fontSize) / 2;
  // Thin out the events first, because a long run has far more than the timeline can show.
  const candidates = spacedEvents(
    itemsInView(events, scale, axis),
    scale.invert(radius) - scale.invert(0),
    axis,
  );
  return MARKER_KINDS_BY_PRIORITY.flatMap((kind) =>
    candidates[kind].flatMap((item) => {
      const x = scale(storyItemPosition(item, axis));
      if (markers.claim(x, radius, 0) === null) return [];
      return [{ item, kind, x, label: placeLabel(labelOf(item), x, labels, layout) }];
    }),
  ).toSorted((a, b) => a.x - b.x);
}

/** Groups events by kind of marker, keeping only those that are at least `gap` apart on the axis. */
function spacedEvents(
  events: readonly StoryEvent[],
  gap: number,
  axis: RunAxis,
): Record<MarkerKind, readonly StoryEvent[]> {
  const kept: Record<MarkerKind, StoryEvent[]> = { fault: [], major: [], medium: [], minor: [] };
  for (const event of events) {
    const kind = MARKER_KIND_BY_EVENT[event.kind];
    // An automatic request has only its mark above the band.
    if (kind === null || (event.kind === 'request' && event.isAutomatic)) continue;
    const last = kept[kind].at(-1);
    if (!last || storyItemPosition(event, axis) >= storyItemPosition(last, axis) + gap)
      kept[kind].push(event);
  }
  return kept;
}

/**
 * Places the visible scenario stops, moving them aside to avoid overlaps. A label must not extend under another stop,
 * and the current stop's label is placed first.
 */
export function placeTimelineStops(
  stops: readonly StoryStop[],
  current: StoryStop | undefined,
  labelOf: MarkerLabelGetter,
  scale: TimeScale,
  layout: TimelineLayout,
  axis: RunAxis = CLOCK_AXIS,
): readonly PlacedTimelineMarker[] {
  const visible = itemsInView(stops, scale, axis);
  const positions = spreadWithoutOverlap(
    visible.map((stop) => scale(storyItemPosition(stop, axis))),
    layout.hasMarkerRow ? stopMarkerWidthPx(layout) : MARKER_WIDTH_EM * layout.fontSize,
    layout.width,
  );
  const labels = new Row(layout.width, LABEL_GAP_EM * layout.fontSize);
  const radius = stopMarkerWidthPx(layout) / 2;
  const place = (item: StoryStop): PlacedTimelineMarker => {
    const i = visible.indexOf(item);
    const [before = -Infinity, x = 0, after = Infinity] = [i - 1, i, i + 1].map(
      (at) => positions[at],
    );
    const label = isStopNameShown(item, current)
      ? placeLabel(labelOf(item), x, labels, layout, [before + radius, after - radius])
      : null;
    return { item, kind: 'stop', x, label };
  };
  const first = current !== undefined && visible.includes(current) ? place(current) : null;
  return visible.map((item) => (item === first?.item ? first : place(item)));
}

export function stopMarkerWidthPx({ fontSize }: TimelineLayout): number {
  return Math.max(STOP_WIDTH.px, STOP_WIDTH.em * fontSize);
}

/** Places tick labels at round times, wherever the items' labels leave room. */
export function placeTicks(
  placed: readonly PlacedTimelineMarker[],
  scale: TimeScale,
  { width, fontSize }: TimelineLayout,
  axis: RunAxis = CLOCK_AXIS,
): readonly PlacedTimelineLabel[] {
  const labels = new Row(width, 2 * LABEL_GAP_EM * fontSize);
  const claim = ({ text, x }: PlacedTimelineLabel) =>
    labels.claim(x, textWidth(text, fontSize, 'bold') / 2, 0) !== null;
  for (const { label } of placed) {
    if (label !== null) labels.add(label.x, textWidth(label.text, fontSize, 'bold') / 2);
  }
  const [from = 0, to = 0] = extent(scale.domain);
  return timeTicks(axis, [from, to], scale, TICK_GAP_EM * fontSize)
    .map(({ time, position }) => ({ text: `${formatMs(time)} ms`, x: scale(position) }))
    .filter(claim);
}

function itemsInView<Item extends StoryItem>(
  items: readonly Item[],
  scale: TimeScale,
  axis: RunAxis,
): readonly Item[] {
  const byPosition = bisector((item: StoryItem) => storyItemPosition(item, axis));
  const [from = 0, to = 0] = extent(scale.domain);
  return items.slice(byPosition.left(items, from), byPosition.right(items, to));
}

/**
 * Places a marker's label, or returns null if there is no room. It may shift sideways as long as it stays under the
 * marker.
 */
function placeLabel(
  text: string,
  x: number,
  row: Row,
  layout: TimelineLayout,
  bounds?: HorizontalBounds,
): PlacedTimelineLabel | null {
  if (!layout.hasMarkerRow || text === '') return null;
  const radius = textWidth(text, layout.fontSize, 'bold') / 2;
  const at = row.claim(x, radius, Math.max(0, radius - layout.fontSize / 2), bounds);
  return at === null ? null : { text, x: at };
}

const byLeftEdge = bisector(([left]: HorizontalBounds) => left);

/** Keeps track of the space that is taken in one line, in px. */
class Row {
  readonly #taken: HorizontalBounds[] = [];
  readonly #width: number;
  readonly #gap: number;

  constructor(width: number, gap: number) {
    this.#width = width;
    this.#gap = gap;
  }

  add(x: number, radius: number): void {
    const bounds: HorizontalBounds = [x - radius - this.#gap, x + radius + this.#gap];
    this.#taken.splice(byLeftEdge.left(this.#taken, bounds[0]), 0, bounds);
  }

  /** Takes the free place nearest to `x` within some bounds, and returns its middle; null if there is none within `maxShift`. */
  claim(
    x: number,
    radius: number,
    maxShift: number,
    [left, right]: HorizontalBounds = [0, this.#width],
  ): number | null {
    const index = byLeftEdge.left(this.#taken, x);
    const min = Math.max(left, this.#taken[index - 1]?.[1] ?? 0) + radius;
    const max = Math.min(right, this.#taken[index]?.[0] ?? this.#width) - radius;
    const at = Math.max(min, Math.min(max, x));
    if (min > max || Math.abs(at - x) > maxShift) return null;
    this.add(at, radius);
    return at;
  }
}

/**
 * Positions items of equal width so that none overlap or pass the end. Each stays as close to its own place as the
 * items before it allow. Places are in px, from left to right.
 */
export function spreadWithoutOverlap(
  positions: readonly number[],
  width: number,
  end: number,
): readonly number[] {
  const spread: number[] = [];
  for (const wanted of positions)
    spread.push(Math.max(wanted, (spread.at(-1) ?? -Infinity) + width));
  return spread.map((at, i) => Math.min(at, end - width * (positions.length - i - 0.5)));
}
