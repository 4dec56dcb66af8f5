import { sum } from 'd3';
import type { NodeId } from '../../../../core/raft/node.js';
import { BallotIcon } from '../../../ui/icons.js';
import { useHighlightAnimation } from '../../../ui/use-highlight.js';
import type { PlacedLabel } from './label-placement.js';
import { textPositionInBox } from '../caption-layout.js';
import type { Size } from '../geometry.js';
import {
  ballotRowWidthOf,
  lineHeightOf,
  lineWidthOf,
  type MultilineStageLabel,
  type NoteBallotLine,
  type TallyBallot,
} from './note-forms.js';

/** Width of a ballot in its own drawing, in px. */
const BALLOT_ICON_WIDTH_PX = 34;
/** Distance of the baseline from the top of a line. */
const BASELINE_EM = 0.88;
/** How far the yellow background extends beyond a row of ballots. */
const SPOT_MARGIN_EM = { x: 0.3, y: 0.2 } as const;

/** A few words on the stage, with the ballots of a tally. */
export function StageNote({
  note,
  em,
}: {
  readonly note: PlacedLabel<MultilineStageLabel>;
  readonly em: number;
}) {
  const { className, description, newestVoter = null, isHighlighted = false } = note;
  const { lines = [], isCard = false } = note.forms[note.formIndex] ?? {};
  const { x, y, width, height } = note.box;
  const box = isCard
    ? {
        ...note.box,
        y: y + (height - sum(lines, lineHeightOf) * em) / 2,
        anchor: 'middle' as const,
      }
    : note.box;
  const motion = useHighlightAnimation<SVGGElement>(newestVoter !== null);
  return (
    <g className={`stage-note ${className}`} ref={motion} aria-hidden={description === undefined}>
      {description && <title>{description}</title>}
      {isCard && <rect {...{ x, y, width, height }} rx={0.5 * em} />}
      {lines.map((line, i) => {
        const top = sum(lines.slice(0, i), lineHeightOf) * em;
        if ('text' in line)
          return (
            <text
              key={top}
              className={line.style}
              {...textPositionInBox(box, top + BASELINE_EM * em)}
            >
              {line.text}
            </text>
          );
        const spare = width - lineWidthOf(line) * em;
        const left = x + { start: 0, middle: spare / 2, end: spare }[box.anchor];
        return (
          <g key={top} transform={`translate(${left},${box.y + top})`}>
            {isHighlighted && <BallotRowSpot line={line} em={em} />}
            <BallotRow line={line} newestVoter={newestVoter} em={em} />
          </g>
        );
      })}
    </g>
  );
}

function BallotRowSpot({ line, em }: { readonly line: NoteBallotLine; readonly em: number }) {
  const { x, y } = SPOT_MARGIN_EM;
  return (
    <rect
      className="tally-spot"
      x={-x * em}
      y={-y * em}
      width={(lineWidthOf(line) + 2 * x) * em}
      height={(lineHeightOf(line) + 2 * y) * em}
      rx={x * em}
    />
  );
}

/** A row of ballots. After a failed election, places without a vote are grey, and empty ones are struck through. */
function BallotRow({
  line: { ballots, shape, hasFailed },
  newestVoter,
  em,
}: {
  readonly line: NoteBallotLine;
  readonly newestVoter: NodeId | null;
  readonly em: number;
}) {
  const [width, height] = [shape.width * em, shape.height * em];
  const draw = ({ voter, state }: TallyBallot) =>
    shape.isNamed ? (
      <g transform={`scale(${width / BALLOT_ICON_WIDTH_PX})`}>
        <BallotIcon name={voter} state={state} />
      </g>
    ) : (
      <BlankBallot {...{ state, width, height }} />
    );
  const votes = ballots.filter(({ state }) => state === 'counted').length;
  const empty = ballots.filter(({ state }) => state === 'pending').length;
  return (
    <g className={hasFailed ? 'failed' : undefined}>
      {ballots
        .map((ballot, i) => ({ ballot, x: i * shape.pitch * em }))
        .map(({ ballot, x }) => (
          <g key={x} className="ballot-place" transform={`translate(${x},0)`}>
            {ballot.voter === newestVoter ? (
              <>
                {draw({ voter: '', state: 'pending' })}
                <g className="newest-ballot phase">{draw(ballot)}</g>
              </>
            ) : (
              draw(ballot)
            )}
          </g>
        ))}
      {hasFailed && empty > 0 && (
        <path
          className="strike"
          d={`M${votes * shape.pitch * em},${height / 2}h${ballotRowWidthOf(empty, shape) * em}`}
        />
      )}
    </g>
  );
}

/** A ballot that is too small for a name. Its size is in px. */
function BlankBallot({ state, width, height }: Size & Pick<TallyBallot, 'state'>) {
  const [fold, arm] = [0.3 * width, 0.24 * width];
  const [x, y] = [width / 2, 0.55 * height];
  return (
    <g className={`ballot blank ${state}`}>
      <path className="paper" d={`M0,0H${width - fold}L${width},${fold}V${height}H0Z`} />
      {state === 'refused' && (
        <path
          className="refusal-cross"
          d={`M${x - arm},${y - arm}L${x + arm},${y + arm}M${x + arm},${y - arm}L${x - arm},${y + arm}`}
        />
      )}
    </g>
  );
}
