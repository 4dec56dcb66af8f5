import { select } from 'd3';
import { skipUnchangedWrites } from '../../../ui/frame-loop.js';
import { appendSvgMarker } from './draw-message-shapes.js';
import { LABEL_LINE_HEIGHT_EM, type PlacedMovingMessageLabel } from './message-label-placement.js';
import { formatSvgPoints } from './message-lanes.js';
import type { StageMessage } from './messages-in-flight.js';
import type { StillLabel } from './still-label-placement.js';

export interface DrawnLabel {
  readonly parent: SVGGElement;
  readonly move: (placed: PlacedMovingMessageLabel) => void;
  readonly remove: () => void;
}

/**
 * Draws a label into its message's group, so it has that message's colour and is hidden with it. The text is an SVG
 * `<marker>`, which moves without being laid out again.
 */
export function drawLabel(
  parent: SVGGElement,
  message: StageMessage,
  lines: readonly string[],
): DrawnLabel {
  const group = select(parent)
    .append('g')
    .attr('class', 'message-label')
    .classed('refusal', message.glyph.kind === 'cross')
    .attr('aria-hidden', true);
  const { marker, url } = appendSvgMarker(group);
  for (const [i, line] of lines.entries()) {
    const offset = (i - (lines.length - 1) / 2) * LABEL_LINE_HEIGHT_EM;
    marker
      .append('text')
      .attr('dy', `${0.35 + offset}em`)
      .text(line);
  }
  const anchor = group.append('polyline').attr('class', 'anchor').attr('marker-end', url);
  const setPoints = skipUnchangedWrites((points: string) => anchor.attr('points', points));
  const setOpacity = skipUnchangedWrites((opacity: string) => group.attr('opacity', opacity));
  return {
    parent,
    move({ box, opacity }) {
      setPoints(opacity === 0 ? '' : formatSvgPoints([box, box]));
      setOpacity(opacity.toFixed(1));
    },
    remove: () => group.remove(),
  };
}

/** Draws a label of a stopped picture into the groups of its message. Returns a function that removes it. */
export function drawStillLabel(
  glyphGroup: SVGGElement,
  trailGroup: SVGGElement,
  { message, lines, box, connector }: StillLabel,
): () => void {
  const line =
    connector &&
    select(trailGroup)
      .append('polyline')
      .attr('class', 'label-line')
      .attr('points', formatSvgPoints(connector));
  const text = drawLabel(glyphGroup, message, lines);
  text.move({ box, opacity: 1 });
  return () => {
    line?.remove();
    text.remove();
  };
}
