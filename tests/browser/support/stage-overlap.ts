import type { Page } from '@playwright/test';
import { measureDiagrams, type DiagramPart, type Edges } from './diagram-parts.js';

/** Parts may reach this many px into each other. */
const TOLERANCE_PX = 1;

/** Half the width of what counts as the middle of a message, in px. */
const MESSAGE_MIDDLE_PX = 4;

/** Finds text in the cluster and the logs that meets another text or its background, a message, its trail or a server. */
export function findCoveredText(parts: readonly DiagramPart[]): readonly string[] {
  const found = parts.flatMap((text, index) => {
    if (text.kind !== 'text') return [];
    const background = parts.findLastIndex((part, i) => i < index && isBackgroundOf(text, part));
    function isObstacle(part: DiagramPart, i: number): boolean {
      // Two texts are reported once. A text that is drawn twice in the same place looks like one.
      if (part.kind === 'text')
        return i > index && !(part.name === text.name && contains(part, text));
      // A trail does no harm below a text, and an opaque background hides the shapes below it.
      return part.kind !== 'figure' && i > (part.kind === 'trail' ? index : background);
    }
    return parts
      .filter((part, i) => isObstacle(part, i) && overlap(text, part))
      .map(({ name }) => `${text.name} in the ${text.place} meets ${name}`);
  });
  return [...new Set(found)];
}

/**
 * Finds text, servers, messages, votes and clients that overlap or leave the stage. It counts only the middle of a
 * message, because the smallest windows and the largest clusters have no room for more.
 */
export async function findStageOverlaps(page: Pick<Page, 'evaluate'>): Promise<readonly string[]> {
  const { parts, stage } = await measureDiagrams(page);
  if (stage === null) return [];
  const solid = parts.filter(
    ({ place, kind }) => place === 'stage' && kind !== 'plate' && kind !== 'trail',
  );
  const messages = [...new Set(parts.filter(isMessage).map(({ owner }) => owner))].map((owner) =>
    middleOf(parts.filter((part) => isMessage(part) && part.owner === owner)),
  );
  // Among nine servers, a small window has no free place for a label. An opaque one may then hide faded messages.
  const isCrowded = solid.filter(({ kind }) => kind === 'server').length >= 9;
  const mayHide = (text: DiagramPart, message: DiagramPart) =>
    isCrowded && message.opacity < 1 && parts.some((part) => isBackgroundOf(text, part));
  const found = [
    ...[...solid, ...messages]
      .filter((part) => !contains(stage, part))
      .map(({ name }) => `${name} beyond the edge`),
    ...solid.flatMap((a, i) =>
      [...solid.slice(i + 1), ...messages.filter((message) => !mayHide(a, message))]
        .filter((b) => overlap(a, b))
        .map((b) => `${b.name} on ${a.name}`),
    ),
  ];
  return [...new Set(found)];
}

const isMessage = ({ kind }: DiagramPart): boolean => kind === 'message';

const middle = (edges: readonly number[]) => (Math.min(...edges) + Math.max(...edges)) / 2;

function middleOf(shapes: readonly DiagramPart[]): DiagramPart {
  const x = middle(shapes.flatMap(({ left, right }) => [left, right]));
  const y = middle(shapes.flatMap(({ top, bottom }) => [top, bottom]));
  return {
    ...shapes[0]!,
    left: x - MESSAGE_MIDDLE_PX,
    right: x + MESSAGE_MIDDLE_PX,
    top: y - MESSAGE_MIDDLE_PX,
    bottom: y + MESSAGE_MIDDLE_PX,
    cornerRadius: 0,
  };
}

const isBackgroundOf = (text: DiagramPart, part: DiagramPart): boolean =>
  part.kind !== 'text' &&
  part.kind !== 'trail' &&
  part.owner === text.owner &&
  part.opacity === 1 &&
  contains(part, text);

const contains = (outer: Edges, inner: Edges): boolean =>
  inner.left >= outer.left - TOLERANCE_PX &&
  inner.right <= outer.right + TOLERANCE_PX &&
  inner.top >= outer.top - TOLERANCE_PX &&
  inner.bottom <= outer.bottom + TOLERANCE_PX;

/** True if parts of two different things overlap. Each part is a rectangle with rounded corners. */
function overlap(a: DiagramPart, b: DiagramPart): boolean {
  if (a.owner === b.owner) return false;
  const radii = a.cornerRadius + b.cornerRadius;
  // The gaps between the two rectangles, after each has been shrunk by its radius.
  const x = Math.max(a.left - b.right, b.left - a.right) + radii;
  const y = Math.max(a.top - b.bottom, b.top - a.bottom) + radii;
  const distance = x > 0 && y > 0 ? Math.hypot(x, y) : Math.max(x, y);
  return distance < radii - TOLERANCE_PX;
}
