import type { Branch } from '../../../core/history/run-source.js';
import { positionAfterEvent } from '../../../teaching/explain/recent-facts.js';

/** A kind of event that users look for: an election, a commit, or their own actions. */
export type LandmarkEventKind = 'election' | 'commit' | 'action';

const FACT_KIND_BY_LANDMARK = { election: 'election-started', commit: 'committed' } as const;

/** The number of the next or previous event of a kind, or null. */
export function findLandmarkEvent(
  { tip, actions }: Branch,
  landmark: LandmarkEventKind,
  events: number,
  direction: 1 | -1,
): number | null {
  const liesInDirection = (event: number) => (event - events) * direction > 0;
  if (landmark === 'action') {
    const candidates = actions.map(({ after }) => after + 1).filter(liesInDirection);
    return (direction === 1 ? candidates[0] : candidates.at(-1)) ?? null;
  }
  const kind = FACT_KIND_BY_LANDMARK[landmark];
  const { feed } = tip;
  const after = positionAfterEvent(feed, events);
  for (let i = direction === 1 ? after : after - 1; ; i += direction) {
    if (i < 1 || i > feed.length) return null;
    const { event, fact } = feed.at(i);
    if (fact.kind === kind && liesInDirection(event)) return event;
  }
}
