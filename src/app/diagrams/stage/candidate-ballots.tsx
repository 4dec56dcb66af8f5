import { isPreCandidate } from '../../../core/raft/node.js';
import { tallyVoterSet, voterSetsOf } from '../../../core/raft/quorum.js';
import type { Server } from '../../../core/server/server.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { useWords, useAppState } from '../../ui/app-context.js';
import { BallotIcon } from '../../ui/icons.js';
import { termColorClass } from '../../ui/formatting.js';
import type { StageGeometry, NodePlacement } from './geometry.js';
import { placeInSpareArea, layOutNodeLabel, spareAreaTextProps } from './node-label-layout.js';

/** In em: distance between ballots, ballot width, height of a row, and line height. */
const [BALLOT_PITCH_EM, BALLOT_WIDTH_EM, ROW_HEIGHT_EM, LINE_HEIGHT_EM] = [1.92, 1.85, 1.65, 1.15];
/** Gap between the number of votes and the timer, in em. */
const GAP_EM = 0.35;
/** Width of a ballot in its own drawing, in px. */
const BALLOT_ICON_WIDTH_PX = 34;

/**
 * A ballot for each voter and the number of votes, in a candidate's label; only the number where space is short. With
 * two sets of voters, the members feature draws their tallies instead.
 */
export function CandidateBallots({
  server,
  spot,
  geometry,
  hasClient = false,
  countedOnly = false,
}: {
  readonly server: Server;
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
  /** True if a client needs the space of the ballots. */
  readonly hasClient?: boolean;
  /** True to show only the votes that the candidate has counted, without those on their way. */
  readonly countedOnly?: boolean;
}) {
  const { stage } = useWords();
  const ballotStateOf = useBallotStateLookup(server, countedOnly);
  const rules = useAppState(({ moment }) => rulesOf(moment.world));
  const lines = layOutNodeLabel(spot, geometry);
  const { em, level } = geometry;
  const { candidacy, currentTerm } = server.node;
  if (candidacy === null || lines === null || level === null) return null;
  const sets = voterSetsOf(server.node);
  const [voters = []] = sets;
  const voterCount = voters.length;
  const counts = sets.map((set) => tallyVoterSet(set, candidacy.granted).count);
  const [votes = 0] = counts;
  if (sets.length > 1 && !countedOnly) return null;
  if (sets.length > 1 || hasClient || level.client === 'mark') {
    // It replaces the role's shape but is wider, so it grows away from the text beside it.
    const { x, y, anchor } = lines.textStart;
    const [side, away] =
      anchor === 'start' ? (['end', -GAP_EM] as const) : (['start', GAP_EM] as const);
    return (
      <text className="ballots strong" textAnchor={side} x={x + away * em} y={y}>
        {sets.length > 1 ? counts.join('|') : `${votes}/${voterCount}`}
      </text>
    );
  }
  const showsBallots = voterCount <= level.ballots;
  const box = placeInSpareArea(lines, {
    width: ((voterCount - 1) * BALLOT_PITCH_EM + BALLOT_WIDTH_EM) * em,
    height: ((showsBallots ? ROW_HEIGHT_EM : 0) + LINE_HEIGHT_EM) * em,
  });
  const isLong = level.client === 'all';
  const formatCount = isPreCandidate(server.node) ? stage.support : stage.ballots;
  return (
    <g className={`ballots ${termColorClass(currentTerm)}`} aria-hidden="true">
      {showsBallots &&
        voters.map((id, i) => (
          <g
            key={id}
            transform={`translate(${box.x + i * BALLOT_PITCH_EM * em},${box.y}) scale(${(BALLOT_WIDTH_EM * em) / BALLOT_ICON_WIDTH_PX})`}
          >
            <BallotIcon name={id} state={ballotStateOf(id)} />
          </g>
        ))}
      <text {...spareAreaTextProps(lines, box.y + box.height - 0.3 * em)}>
        <tspan className="strong">
          {isLong ? formatCount(votes, voterCount) : `${votes}/${voterCount}`}
        </tspan>
        <tspan>{stage.needs(rules.majority(voterCount))}</tspan>
      </text>
    </g>
  );
}

function useBallotStateLookup({ id, node }: Server, countedOnly: boolean) {
  const votes = useAppState((state) => state.moment.votes);
  const term = votes
    .slice(Math.max(1, votes.length - 5))
    .find((item) => item.term === node.currentTerm);
  return (voter: string) => {
    if (node.candidacy?.granted.includes(voter)) return 'counted';
    if (node.candidacy?.refused.includes(voter)) return 'refused';
    if (countedOnly || isPreCandidate(node)) return 'pending';
    const ballot = term?.ballots.find((item) => item.voter === voter && item.candidate === id);
    return ballot?.state === 'granted' ? 'granted' : 'pending';
  };
}
