import { isAsking } from '../../../core/raft/node.js';
import { tallyIn, votersOf } from '../../../core/raft/quorum.js';
import type { Server } from '../../../core/server/server.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { useMessages, useSlice } from '../../ui/app-context.js';
import { Slip } from '../../ui/icons.js';
import { termClass } from '../../ui/terms.js';
import type { Geometry, Spot } from './geometry.js';
import { inRest, linesOf, textBy } from './node-label.js';

/** In em: distance between ballots, ballot width, height of a row, and line height. */
const [PITCH, SLIP, ROW, LINE] = [1.92, 1.85, 1.65, 1.15];
/** Gap between the number of votes and the timer, in em. */
const GAP = 0.35;
/** Width of a ballot in its own drawing, in px. */
const DRAWN = 34;

/**
 * A ballot for each voter and the number of votes, in a candidate's label; only the number where space is short. With
 * two sets of voters, the members feature draws their tallies instead.
 */
export function Ballots({
  server,
  spot,
  geometry,
  asked = false,
  counted = false,
}: {
  readonly server: Server;
  readonly spot: Spot;
  readonly geometry: Geometry;
  /** True if a client needs the space of the ballots. */
  readonly asked?: boolean;
  /** True to show only the votes that the candidate has counted, without those on their way. */
  readonly counted?: boolean;
}) {
  const { stage } = useMessages();
  const stateOf = useBallots(server, counted);
  const rules = useSlice(({ moment }) => rulesOf(moment.world));
  const lines = linesOf(spot, geometry);
  const { em, level } = geometry;
  const { candidacy, currentTerm } = server.node;
  if (candidacy === null || lines === null || level === null) return null;
  const sets = votersOf(server.node);
  const [voters = []] = sets;
  const n = voters.length;
  const counts = sets.map((set) => tallyIn(set, candidacy.granted).count);
  const [votes = 0] = counts;
  if (sets.length > 1 && !counted) return null;
  if (sets.length > 1 || asked || level.client === 'mark') {
    // It replaces the role's shape but is wider, so it grows away from the text beside it.
    const { x, y, anchor } = lines.first;
    const [side, away] = anchor === 'start' ? (['end', -GAP] as const) : (['start', GAP] as const);
    return (
      <text className="ballots strong" textAnchor={side} x={x + away * em} y={y}>
        {sets.length > 1 ? counts.join('|') : `${votes}/${n}`}
      </text>
    );
  }
  const slips = n <= level.ballots;
  const box = inRest(lines, {
    width: ((n - 1) * PITCH + SLIP) * em,
    height: ((slips ? ROW : 0) + LINE) * em,
  });
  const isLong = level.client === 'all';
  const inWords = isAsking(server.node) ? stage.support : stage.ballots;
  return (
    <g className={`ballots ${termClass(currentTerm)}`} aria-hidden="true">
      {slips &&
        voters.map((id, i) => (
          <g
            key={id}
            transform={`translate(${box.x + i * PITCH * em},${box.y}) scale(${(SLIP * em) / DRAWN})`}
          >
            <Slip name={id} state={stateOf(id)} />
          </g>
        ))}
      <text {...textBy(lines, box.y + box.height - 0.3 * em)}>
        <tspan className="strong">{isLong ? inWords(votes, n) : `${votes}/${n}`}</tspan>
        <tspan>{stage.needs(rules.majority(n))}</tspan>
      </text>
    </g>
  );
}

function useBallots({ id, node }: Server, counted: boolean) {
  const votes = useSlice((state) => state.moment.votes);
  const term = votes
    .slice(Math.max(1, votes.length - 5))
    .find((one) => one.term === node.currentTerm);
  return (voter: string) => {
    if (node.candidacy?.granted.includes(voter)) return 'counted';
    if (node.candidacy?.refused.includes(voter)) return 'refused';
    if (counted || isAsking(node)) return 'pending';
    const ballot = term?.ballots.find((one) => one.voter === voter && one.candidate === id);
    return ballot?.state === 'granted' ? 'granted' : 'pending';
  };
}
