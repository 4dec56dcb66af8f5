import type { Branch } from '../../core/history/run-source.js';
import { firstWhere } from '../../core/util/binary-search.js';

/** A kind of event that users look for: an election, a commit, or their own actions. */
export type Landmark = 'election' | 'commit' | 'action';

const FACT = { election: 'election-started', commit: 'committed' } as const;

/** The number of the next or previous event of a kind, or null. */
export function landmarkFrom(
  { tip, actions }: Branch,
  landmark: Landmark,
  events: number,
  direction: 1 | -1,
): number | null {
  const isBeyond = (event: number) => (event - events) * direction > 0;
  if (landmark === 'action') {
    const at = actions.map(({ after }) => after + 1).filter(isBeyond);
    return (direction === 1 ? at[0] : at.at(-1)) ?? null;
  }
  const kind = FACT[landmark];
  const { feed } = tip;
  const after = firstWhere(1, feed.length + 1, (i) => feed.at(i).event > events);
  for (let i = direction === 1 ? after : after - 1; ; i += direction) {
    if (i < 1 || i > feed.length) return null;
    const { event, fact } = feed.at(i);
    if (fact.kind === kind && isBeyond(event)) return event;
  }
}
