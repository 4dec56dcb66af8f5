import { skipUnchangedWrites } from '../../../ui/frame-loop.js';
import { drawnScaleOf, type StageMessage } from './messages-in-flight.js';
import type { Point } from '../geometry.js';
import {
  drawMessageWithArrow,
  appendSvgMarker,
  type SvgGroupSelection,
} from './draw-message-shapes.js';
import { hitAreaOf } from './message-hit-area.js';
import { formatSvgPoints, lanePolylinePoints } from './message-lanes.js';
import type { PlacedStageMessage } from './message-placement.js';

/** An invisible hit area follows its message in steps of this many px, which saves most of its updates. */
const HIT_AREA_STEP_PX = 12;
/** Turning an arrowhead redraws the whole glyph, so it turns in steps of this many degrees. */
const ARROW_STEP_DEGREES = 3;

/** Moves a drawn message to its position. `showsHalo` is true if its clickable area may be visible. */
export type MessageMover = (
  placed: PlacedStageMessage,
  all: readonly PlacedStageMessage[],
  showsHalo: boolean,
) => void;

/**
 * Draws a message and returns a function that updates its position. For performance, the message's icon is an SVG
 * `<marker>` attached to an invisible polyline, and it is moved by changing the polyline's points. Moving an SVG group
 * instead would make the browser recheck all of the page's rendering layers.
 */
export function createMessageMover(
  group: SvgGroupSelection,
  trailGroup: SvgGroupSelection,
  message: StageMessage,
  em: number,
): MessageMover {
  const { exchange, lane, glyph, count } = message;
  const halo = group.append('polygon').attr('class', 'halo');
  const trail = trailGroup.append('polyline').attr('class', 'trail');
  const { marker, url } = appendSvgMarker(group);
  const rotateArrow = drawMessageWithArrow(
    marker,
    exchange,
    glyph,
    drawnScaleOf(message) * em,
    count,
  );
  const anchor = group.append('polyline').attr('class', 'anchor').attr('marker-end', url);

  let haloAt: Point = { x: Infinity, y: Infinity };
  const setHalo = skipUnchangedWrites((points: string) => halo.attr('points', points));
  const setTrail = skipUnchangedWrites((points: string) => trail.attr('points', points));
  const setAnchor = skipUnchangedWrites((points: string) => anchor.attr('points', points));
  const setGone = skipUnchangedWrites((isGone: boolean) => {
    group.classed('gone', isGone);
    trail.classed('pale', isGone || exchange.reply?.failure != null);
  });
  return (placed, all, showsHalo) => {
    const { along, angle, position, shift, isGone } = placed;
    setTrail(lanePolylinePoints(lane, along, shift));
    setAnchor(formatSvgPoints([position, position]));
    rotateArrow(Math.round(angle / ARROW_STEP_DEGREES) * ARROW_STEP_DEGREES);
    setGone(isGone);
    const lag = Math.hypot(position.x - haloAt.x, position.y - haloAt.y);
    if (!showsHalo && lag <= HIT_AREA_STEP_PX) return;
    haloAt = position;
    setHalo(formatSvgPoints(hitAreaOf(placed, all, em)));
  };
}
