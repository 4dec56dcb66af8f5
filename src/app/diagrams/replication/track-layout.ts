/* Fits the messages on a track. All lengths are in em. */
import { sum } from 'd3';

/** The widths that a message can have, from the form that says the most to its icon. */
export type MessageWidths = readonly number[];

const GAP_EM = 0.15;
/** The share of a track that one message may take, so that it can still be seen to move. */
const MAX_SHARE = 0.85;

/**
 * Chooses a form for each message, and returns its position in the message's list. The messages come in the order of
 * their importance. Each gets an icon before any gets more, and those without room for an icon are left out.
 */
export function chooseMessageForms(
  messages: readonly MessageWidths[],
  trackEm: number,
): readonly number[] {
  const iconOf = (widths: MessageWidths): number => widths.at(-1) ?? 0;
  const needed = (some: readonly MessageWidths[]): number =>
    sum(some, (one) => iconOf(one) + GAP_EM) - GAP_EM;
  const shown = messages.filter((_, i) => needed(messages.slice(0, i + 1)) <= trackEm);
  let spare = trackEm - needed(shown);
  return shown.map((widths) => {
    const limit = Math.min(iconOf(widths) + spare, MAX_SHARE * trackEm);
    const form = widths.findIndex((width, i) => width <= limit || i === widths.length - 1);
    spare -= (widths[form] ?? 0) - iconOf(widths);
    return form;
  });
}

export interface TrackPlace {
  readonly width: number;
  /** From 0 at the log to 1 at the records. */
  readonly place: number;
}

/** Returns the left edge of each message. Messages that would overlap are moved apart, but stay on the track. */
export function spreadMessages(
  messages: readonly TrackPlace[],
  trackEm: number,
): readonly number[] {
  const boxes = messages.map(({ width, place }) => ({
    width,
    place,
    left: place * (trackEm - width),
  }));
  const ordered = boxes.toSorted((a, b) => a.place - b.place);
  let edge = 0;
  for (const box of ordered) {
    box.left = Math.max(box.left, edge);
    edge = box.left + box.width + GAP_EM;
  }
  edge = trackEm;
  for (const box of ordered.toReversed()) {
    box.left = Math.min(box.left, edge - box.width);
    edge = box.left - GAP_EM;
  }
  return boxes.map(({ left }) => left);
}
