import { sum } from 'd3';
import type { NodeId } from '../../../../core/raft/node.js';
import { BallotIcon } from '../../../ui/icons.js';
import { useHighlightAnimation } from '../../../ui/use-highlight.js';
import type { PlacedLabel } from './label-placement.js';
import { textPositionInBox } from '../caption-layout.js';
import {
  BALLOT_SIZE_EM,
  lineHeightOf,
  lineWidthOf,
  type MultilineStageLabel,
  type TallyBallot,
} from './note-forms.js';

/** Width of a ballot in its own drawing, in px. */
const BALLOT_ICON_WIDTH_PX = 34;
/** Distance of the baseline from the top of a line. */
const BASELINE_EM = 0.88;

/** A few words on the stage, with the ballots of a tally. */
export function StageNote({
  note,
  em,
}: {
  readonly note: PlacedLabel<MultilineStageLabel>;
  readonly em: number;
}) {
  const { className, description, newestVoter = null } = note;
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
          <g key={top} transform={`translate(${left},${box.y + top + 0.15 * em})`}>
            <BallotRow ballots={line.ballots} newestVoter={newestVoter} em={em} />
          </g>
        );
      })}
    </g>
  );
}

function BallotRow({
  ballots,
  newestVoter,
  em,
}: {
  readonly ballots: readonly TallyBallot[];
  readonly newestVoter: NodeId | null;
  readonly em: number;
}) {
  const scale = (BALLOT_SIZE_EM.width * em) / BALLOT_ICON_WIDTH_PX;
  return ballots
    .map((ballot, i) => ({ ...ballot, x: i * BALLOT_SIZE_EM.pitch * em }))
    .map(({ voter, state, x }) => (
      <g key={x} className="ballot-place" transform={`translate(${x},0) scale(${scale})`}>
        {voter === newestVoter ? (
          <>
            <BallotIcon name="" state="pending" />
            <g className="newest-ballot phase">
              <BallotIcon name={voter} state={state} />
            </g>
          </>
        ) : (
          <BallotIcon name={voter} state={state} />
        )}
      </g>
    ));
}
