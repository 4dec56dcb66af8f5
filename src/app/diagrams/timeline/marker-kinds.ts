import type { StoryEventKind } from '../../../core/history/fact-traits.js';

/** The kinds of timeline marker, in the order in which they claim space. */
export const MARKER_KINDS_BY_PRIORITY = ['fault', 'major', 'medium', 'minor'] as const;

export type MarkerKind = (typeof MARKER_KINDS_BY_PRIORITY)[number];

/**
 * The kind of marker for each event. `store` has none, because each write is stored several times, which would crowd
 * the timeline. A read is already marked by its request.
 */
export const MARKER_KIND_BY_EVENT: Readonly<Record<StoryEventKind, MarkerKind | null>> = {
  store: null,
  read: null,
  'catch-up': 'medium',
  crash: 'fault',
  elected: 'major',
  restart: 'major',
  cut: 'fault',
  heal: 'major',
  commit: 'medium',
  snapshot: 'medium',
  request: 'minor',
  election: 'minor',
  unreachable: 'fault',
  'step-down': 'minor',
  freeze: 'minor',
  resume: 'minor',
  other: 'minor',
};
