import type { AnnotatedEvent } from './annotation-types.js';

/**
 * Compares two events of one branch by their numbers, because they can come from different replays. The kind of fact
 * tells an event from something that an author highlights at the same moment.
 */
export const isSameEvent = (a: AnnotatedEvent, b?: AnnotatedEvent | null): boolean =>
  a.after.events === b?.after.events && a.fact.kind === b.fact.kind;

export const includesEvent = (events: readonly AnnotatedEvent[], event: AnnotatedEvent): boolean =>
  events.some((one) => isSameEvent(one, event));
