import type { Moment } from '../../../core/history/moment.js';
import { proofOf } from '../../../teaching/explain/proof.js';
import type { Violation } from '../../../core/safety/safety.js';
import { useSlice } from '../../ui/app-context.js';
import type { Geometry } from '../../diagrams/stage/geometry.js';
import { listed, onRing } from '../../diagrams/stage/lanes.js';
import { useProofWords } from './words.js';
import './majorities.css';

/** Distance between a bracket and the ring of its node. */
const AROUND = 0.25;
/** The opening of a bracket at the top and bottom, and the length of each straight segment. */
const [OPEN, PIECE] = [28, 8];

/**
 * Marks the voters of two leaders in one term: a bracket on the left for the first leader, and on the right for the
 * second. A node with both brackets voted twice.
 */
export function Majorities({
  geometry,
  violation,
}: {
  readonly geometry: Geometry;
  readonly violation: Violation;
}) {
  const words = useProofWords();
  const moment: Moment = useSlice((state) => state.moment);
  const proof = proofOf(moment, violation);
  if (proof?.kind !== 'majorities') return null;
  const { majorities, shared } = proof;
  const radius = geometry.reach + AROUND * geometry.em;
  const label = [
    ...majorities.map(({ leader, voters }) => `${words.majority(leader)}: ${words.voters(voters)}`),
    ...(shared.length === 0 ? [] : [`${words.inBoth(shared)}, ${words.soTwice}`]),
  ].join('; ');
  return (
    <g className="majorities" role="img" aria-label={label}>
      {geometry.spots.map(({ id, x, y }) => (
        <g key={id} transform={`translate(${x},${y})`}>
          {shared.includes(id) && <circle className="shared" r={radius} />}
          {majorities.map(
            ({ leader, voters }, i) =>
              voters.includes(id) && (
                <polyline key={leader} points={bracket(radius, i === 0 ? 'left' : 'right')} />
              ),
          )}
        </g>
      ))}
    </g>
  );
}

/** A half ring around the origin. */
function bracket(radius: number, side: 'left' | 'right'): string {
  const first = side === 'right' ? OPEN : 180 + OPEN;
  const corners = Math.round((180 - 2 * OPEN) / PIECE);
  return listed(Array.from({ length: corners + 1 }, (_, i) => onRing(radius, first + i * PIECE)));
}
