import { isPreCandidate } from '../../../core/raft/node.js';
import { tallyVoterSet, voterSetsOf } from '../../../core/raft/quorum.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { useWords, useAppState } from '../../ui/app-context.js';
import { BallotIcon } from '../../ui/icons.js';
import { termColorClass } from '../../ui/formatting.js';
import type { StageGeometry, NodePlacement } from './geometry.js';
import {
  layOutNodeLabel,
  textPositionInBox,
  alignInCornerNearestNode,
} from './node-label-layout.js';
import { useVisibleClients } from './use-visible-clients.js';

/** In em: distance between ballots, ballot width, height of their row, and line height. */
const [BALLOT_PITCH_EM, BALLOT_WIDTH_EM, ROW_HEIGHT_EM, LINE_HEIGHT_EM] = [1.8, 1.75, 1.65, 1.15];
/** Width that "1 of 3 votes, needs 2" needs, in em. */
const LONG_COUNT_WIDTH_EM = 9;
/** Width of a ballot in its own drawing, in px. */
const BALLOT_ICON_WIDTH_PX = 34;

/**
 * A ballot for each voter and the number of votes, beside a candidate; only the numbers where space is short, or with
 * two sets of voters.
 */
export function CandidateBallots({
  server,
  spot,
  geometry,
  countedOnly = false,
}: {
  readonly server: RaftServer;
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
  /** True to show only the votes that the candidate has counted, without those on their way. */
  readonly countedOnly?: boolean;
}) {
  const { stage } = useWords();
  const ballotStateOf = useBallotStateLookup(server, countedOnly);
  const rules = useAppState(({ moment }) => rulesOf(moment.world));
  const lines = layOutNodeLabel(spot, geometry);
  const hasClient = useVisibleClients().some(({ node }) => node === server.id) && !countedOnly;
  const { em } = geometry;
  const { noteBox } = spot;
  const { candidacy, currentTerm } = server.node;
  if (candidacy === null) return null;
  const sets = voterSetsOf(server.node);
  const [voters = []] = sets;
  const voterCount = voters.length;
  const tallies = sets.map((set) => tallyVoterSet(set, candidacy.granted));
  const votes = tallies[0]?.count ?? 0;
  if (noteBox === undefined || hasClient) {
    if (lines === null || (hasClient && noteBox === undefined)) return null;
    const { x, y } = lines.mark;
    return (
      <text
        className="ballots strong"
        textAnchor="middle"
        x={x}
        y={y}
        dy="0.35em"
        aria-hidden="true"
      >
        {sets.length > 1 ? tallies.map(({ count }) => count).join('|') : `${votes}/${voterCount}`}
      </text>
    );
  }
  const rowWidth = ((voterCount - 1) * BALLOT_PITCH_EM + BALLOT_WIDTH_EM) * em;
  const showsBallots =
    sets.length === 1 &&
    rowWidth <= noteBox.width &&
    noteBox.height >= (ROW_HEIGHT_EM + LINE_HEIGHT_EM) * em;
  const box = alignInCornerNearestNode(spot, noteBox, {
    width: rowWidth,
    height: ((showsBallots ? ROW_HEIGHT_EM : 0) + LINE_HEIGHT_EM) * em,
  });
  const isLong = sets.length === 1 && noteBox.width >= LONG_COUNT_WIDTH_EM * em;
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
      <text {...textPositionInBox(noteBox, box.y - noteBox.y + box.height - 0.25 * em)}>
        <tspan className="strong">
          {isLong
            ? formatCount(votes, voterCount)
            : tallies.map(({ count, size }) => `${count}/${size}`).join(' + ')}
        </tspan>
        {sets.length === 1 && <tspan>{stage.needs(rules.majority(voterCount))}</tspan>}
      </text>
    </g>
  );
}

function useBallotStateLookup({ id, node }: RaftServer, countedOnly: boolean) {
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
