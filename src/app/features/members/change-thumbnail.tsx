import type { VoterChange, NodeIds } from '../../../teaching/explain/members/voter-change.js';
import { leavingStayingJoining } from './change-columns-layout.js';

/** Each column has two dots. */
const COLUMN_WIDTH = 34;

/** A small picture of a change: a dot for each server, filled for `ids`, and one or both outlines. */
export function MembershipChangeThumbnail({
  change,
  ids,
  step = 'joint',
}: {
  readonly change: VoterChange;
  readonly ids: NodeIds;
  readonly step?: 'old' | 'joint' | 'new';
}) {
  const zones = leavingStayingJoining(change);
  const [left = 0, middle = 0, right = 0] = zones.map(
    ({ length }) => COLUMN_WIDTH * Math.ceil(length / 2),
  );
  const starts = [0, left, left + middle];
  return (
    <svg className="sketch" viewBox={`-4 0 ${left + middle + right + 8} 62`} aria-hidden="true">
      {step !== 'new' && <rect x="-2" y="1" width={left + middle} height="56" rx="8" />}
      {step !== 'old' && (
        <rect x={left + 2} y="5" width={middle + right} height="56" rx="8" strokeDasharray="6 4" />
      )}
      {zones.flatMap((zone, z) =>
        zone.map((id, i) => (
          <circle
            key={id}
            className={ids.includes(id) ? 'counts' : ''}
            cx={(starts[z] ?? 0) + COLUMN_WIDTH * (Math.floor(i / 2) + 0.5)}
            cy={i % 2 === 1 ? 43 : i === zone.length - 1 ? 31 : 19}
            r="8"
          />
        )),
      )}
    </svg>
  );
}
