import { max, sum } from 'd3';
import type { NodeId } from '../../../../core/raft/node.js';
import { SMALL_TEXT_EM, textWidth } from '../../../ui/text-width.js';
import type { Size } from '../geometry.js';
import type { LabelToPlace } from './label-placement.js';

/** One slot in a vote tally. `voter` is empty while the slot is pending. */
export interface TallyBallot {
  readonly voter: NodeId;
  readonly state: 'counted' | 'refused' | 'pending';
}

export interface NoteTextLine {
  readonly text: string;
  readonly style: 'plain' | 'strong' | 'verdict';
}

/** The size of a ballot, and the distance from one ballot to the next. */
export interface BallotShape extends Size {
  readonly pitch: number;
  /** True if it has room for the voter's name. */
  readonly isNamed: boolean;
}

export interface NoteBallotLine {
  readonly ballots: readonly TallyBallot[];
  readonly shape: BallotShape;
  /** True if the candidate can no longer win. */
  readonly hasFailed: boolean;
}

export type NoteLine = NoteTextLine | NoteBallotLine;

/** One way to lay out a note beside the ring of servers. All lengths here are in em. */
export interface NoteLayout extends Size {
  readonly lines: readonly NoteLine[];
  /** True if the note is drawn on a background. */
  readonly isCard?: boolean;
}

/** A label that consists of lines. */
export interface MultilineStageLabel extends LabelToPlace {
  readonly forms: readonly NoteLayout[];
  readonly className: string;
  /** The text for screen readers. It is omitted if the stage's screen reader lists already say the same. */
  readonly description?: string;
  /** The voter whose ballot drops in during the highlight animation. */
  readonly newestVoter?: NodeId | null;
  /** True if its ballots get a yellow background. */
  readonly isHighlighted?: boolean;
}

export const NAMED_BALLOT: BallotShape = { pitch: 1.85, width: 1.75, height: 1.5, isNamed: true };

export const blankBallotOf = (pitch: number): BallotShape => ({
  pitch,
  width: 0.85 * pitch,
  height: Math.max(1, 0.9 * pitch),
  isNamed: false,
});

export const ballotRowWidthOf = (count: number, { pitch, width }: BallotShape): number =>
  (count - 1) * pitch + width;

const LINE_HEIGHT_EM = 1.15;
const FONTS = { plain: 'sans', strong: 'bold', verdict: 'serif' } as const;
/** The space between the text of a card and its edge. */
const CARD_PADDING_EM = { x: 0.4, y: 0.15 } as const;

export const plainLine = (text: string): NoteTextLine => ({ text, style: 'plain' });
export const strongLine = (text: string): NoteTextLine => ({ text, style: 'strong' });
export const verdictLine = (text: string): NoteTextLine => ({ text, style: 'verdict' });

export const lineHeightOf = (line: NoteLine): number =>
  'ballots' in line ? line.shape.height : LINE_HEIGHT_EM;

/** Replaces each digit with the widest one, so that a note's measured size does not change with its count. */
const withWidestDigits = (text: string): string => text.replaceAll(/\d/g, '4');

export const lineWidthOf = (line: NoteLine): number =>
  'ballots' in line
    ? ballotRowWidthOf(line.ballots.length, line.shape)
    : textWidth(
        withWidestDigits(line.text),
        line.style === 'verdict' ? 1 : SMALL_TEXT_EM,
        FONTS[line.style],
      );

/**
 * Measures a note's lines. The width also fits the `later` lines, so that the note does not move when its text changes.
 */
export function measureNoteLayout(
  lines: readonly NoteLine[],
  later: readonly NoteLine[] = [],
): NoteLayout {
  return {
    lines,
    width: max([...lines, ...later], lineWidthOf) ?? 0,
    height: sum(lines, lineHeightOf),
  };
}

export const withCardPadding = (form: NoteLayout): NoteLayout => ({
  ...form,
  isCard: true,
  width: form.width + 2 * CARD_PADDING_EM.x,
  height: form.height + 2 * CARD_PADDING_EM.y,
});
