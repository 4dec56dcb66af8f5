import { max, sum } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import { textWidthInChars } from '../../ui/text-width.js';
import type { Size } from './geometry.js';

/** A voter's place in a tally. A place that is still open has no name. */
export interface TallyBallot {
  readonly voter: NodeId;
  readonly state: 'counted' | 'refused' | 'pending';
}

export interface NoteTextLine {
  readonly text: string;
  readonly style: 'plain' | 'strong' | 'verdict';
}

export type NoteLine = NoteTextLine | { readonly ballots: readonly TallyBallot[] };

/** One way to lay out a note beside the ring of servers. All lengths here are in em. */
export interface NoteForm extends Size {
  readonly lines: readonly NoteLine[];
}

export const BALLOT_EM = { pitch: 1.85, width: 1.75, rowHeight: 1.65 } as const;
const LINE_HEIGHT_EM = 1.15;
/** The average width of a letter in each style. */
const CHAR_WIDTH_EM = { plain: 0.44, strong: 0.49, verdict: 0.5 } as const;

export const plainLine = (text: string): NoteTextLine => ({ text, style: 'plain' });
export const strongLine = (text: string): NoteTextLine => ({ text, style: 'strong' });
export const verdictLine = (text: string): NoteTextLine => ({ text, style: 'verdict' });

export const lineHeightOf = (line: NoteLine): number =>
  'ballots' in line ? BALLOT_EM.rowHeight : LINE_HEIGHT_EM;

export const lineWidthOf = (line: NoteLine): number =>
  'ballots' in line
    ? (line.ballots.length - 1) * BALLOT_EM.pitch + BALLOT_EM.width
    : textWidthInChars(line.text) * CHAR_WIDTH_EM[line.style];

/** A form is also wide enough for the lines that it may show later, so that the note keeps its place. */
export function noteFormOf(lines: readonly NoteLine[], later: readonly NoteLine[] = []): NoteForm {
  return {
    lines,
    width: max([...lines, ...later], lineWidthOf) ?? 0,
    height: sum(lines, lineHeightOf),
  };
}
