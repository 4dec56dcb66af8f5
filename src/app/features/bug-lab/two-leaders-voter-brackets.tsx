import { cross, least } from 'd3';
import type { Moment } from '../../../core/history/moment.js';
import { buildViolationProof } from '../../../teaching/explain/violation-proof.js';
import type { SafetyViolation } from '../../../core/safety/check-safety.js';
import { useAppState } from '../../ui/app-context.js';
import {
  boxesCollide,
  distanceToBox,
  type Box,
  type StageGeometry,
} from '../../diagrams/stage/geometry.js';
import { formatSvgPoints, pointOnCircle } from '../../diagrams/stage/message-lanes.js';
import { useViolationProofWords } from './words.js';
import './two-leaders-voter-brackets.css';

/** Distance between a bracket and the ring of its node. */
const BRACKET_GAP_EM = 0.25;
/** The opening of a bracket at the top and bottom, and the length of each straight segment. */
const [OPENING_DEGREES, SEGMENT_DEGREES] = [28, 8];
/** The size of the key, which has a line for each leader, and its distance from the stage's edge. */
const KEY_EM = { width: 8, line: 1.4, margin: 1 };

/**
 * Marks the voters of two leaders in one term: a bracket on the left for the first leader, and on the right for the
 * second. A node with both brackets voted twice.
 */
export function TwoLeadersVoterBrackets({
  geometry,
  violation,
}: {
  readonly geometry: StageGeometry;
  readonly violation: SafetyViolation;
}) {
  const words = useViolationProofWords();
  const moment: Moment = useAppState((state) => state.moment);
  const proof = buildViolationProof(moment, violation);
  if (proof?.kind !== 'majorities') return null;
  const { majorities, shared } = proof;
  const radius = geometry.outerRadius + BRACKET_GAP_EM * geometry.em;
  const label = [
    ...majorities.map(({ leader, voters }) => `${words.majority(leader)}: ${words.voters(voters)}`),
    ...(shared.length === 0 ? [] : [`${words.inBoth(shared)}, ${words.countedTwice}`]),
  ].join('; ');
  const { em } = geometry;
  const key = placeKey(geometry, majorities.length);
  return (
    <g className="majorities" role="img" aria-label={label}>
      {geometry.spots.map(({ id, x, y }) => (
        <g key={id} transform={`translate(${x},${y})`}>
          {shared.includes(id) && <circle className="shared" r={radius} />}
          {majorities.map(
            ({ leader, voters }, i) =>
              voters.includes(id) && (
                <polyline key={leader} points={bracketPoints(radius, i === 0 ? 'left' : 'right')} />
              ),
          )}
        </g>
      ))}
      {majorities.map(({ leader }, i) => (
        <g
          key={leader}
          transform={`translate(${key.x + em / 2},${key.y + (i + 0.5) * KEY_EM.line * em})`}
        >
          <polyline
            transform={`translate(${(i === 0 ? 0.35 : -0.35) * em})`}
            points={bracketPoints(em / 2, i === 0 ? 'left' : 'right')}
          />
          <text x={0.6 * em}>{words.majority(leader)}</text>
        </g>
      ))}
    </g>
  );
}

/** The corner of the stage in which the key covers the fewest servers and labels. */
function placeKey(geometry: StageGeometry, lines: number): Box {
  const { width, height, em, tabs, spots, outerRadius } = geometry;
  const size = { width: KEY_EM.width * em, height: lines * KEY_EM.line * em };
  const margin = KEY_EM.margin * em;
  const topLeft = { ...size, x: margin, y: (tabs?.height ?? 0) + margin / 2 };
  const corners = cross(
    [topLeft.y, height - size.height],
    [topLeft.x, width - size.width - margin],
    (y, x) => ({ ...size, x, y }),
  );
  const labels = spots.flatMap(({ labelBox }) => labelBox ?? []);
  const coveredBy = (box: Box) =>
    labels.filter((label) => boxesCollide(box, label)).length +
    spots.filter((spot) => distanceToBox(box, spot) < outerRadius).length;
  return least(corners, coveredBy) ?? topLeft;
}

/** A half ring around the origin. */
function bracketPoints(radius: number, side: 'left' | 'right'): string {
  const startAngle = side === 'right' ? OPENING_DEGREES : 180 + OPENING_DEGREES;
  const corners = Math.round((180 - 2 * OPENING_DEGREES) / SEGMENT_DEGREES);
  return formatSvgPoints(
    Array.from({ length: corners + 1 }, (_, i) =>
      pointOnCircle(radius, startAngle + i * SEGMENT_DEGREES),
    ),
  );
}
