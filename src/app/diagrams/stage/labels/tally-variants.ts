import { cross } from 'd3';
import { tallyVoterSet } from '../../../../core/raft/quorum.js';
import { FIGURE_2_RULES, type Rules } from '../../../../core/raft/rules.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { TallyAnnotation } from '../../../../teaching/annotations/annotation-types.js';
import { MAX_ROOMY_SERVERS } from '../geometry.js';
import {
  measureNoteLayout,
  plainLine,
  strongLine,
  verdictLine,
  type NoteLayout,
  type NoteLine,
  type TallyBallot,
} from './note-forms.js';

/** If one of these rules is edited, a candidate may count something that is not a vote in its election. */
const COUNTING_RULES = ['isCurrentReply', 'countVote', 'isExpectedVoteReply'] as const;

/** Formats the vote count in each set of voters, and the verdict on the election. */
function describeTally(
  { voters, granted, isPreVote, result }: TallyAnnotation,
  rules: Rules,
  { stage: { tally: words } }: Words,
): { readonly counts: readonly string[]; readonly verdict: string } {
  const isReliable = COUNTING_RULES.every((name) => rules[name] === FIGURE_2_RULES[name]);
  const formatVotes = isReliable ? words.votes : words.counted;
  const formatCount = isPreVote ? words.preVotes : formatVotes;
  const counts = voters.map((set, i) => {
    const { count, size } = tallyVoterSet(set, granted);
    const text = formatCount(count, size);
    if (voters.length === 1) return text;
    return i === 0 ? words.ofOld(text) : words.ofNew(text);
  });
  const needed = voters.map((set) => rules.majority(set.length));
  return { counts, verdict: result === 'open' ? words.needs(needed) : words[result] };
}

/** Formats a tally's counts and verdict as one line. */
export function formatTallyLine(tally: TallyAnnotation, rules: Rules, words: Words): string {
  const { counts, verdict } = describeTally(tally, rules, words);
  const { open, decided } = words.stage.tally;
  return tally.result === 'open' ? open(counts, verdict) : decided(counts, verdict);
}

/**
 * Returns the layouts of a vote tally, from largest (ballots and a line of text) to smallest (only the count). Each
 * layout keeps its size until the election ends.
 */
export function voteTallyLayouts(
  tally: TallyAnnotation,
  rules: Rules,
  hasPreVote: boolean,
  words: Words,
): readonly NoteLayout[] {
  const { voters } = tally;
  const inOneLine = (one: TallyAnnotation): readonly NoteLine[] => [
    {
      text: formatTallyLine(one, rules, words),
      style: one.result === 'open' ? 'plain' : 'verdict',
    },
  ];
  const stacked = (one: TallyAnnotation): readonly NoteLine[] => {
    const { counts, verdict } = describeTally(one, rules, words);
    const lastLine = one.result === 'open' ? strongLine(verdict) : verdictLine(verdict);
    return [...counts.map(plainLine), lastLine];
  };
  const later = cross(
    ['open', 'elected', 'split', 'lost'] as const,
    new Set([false, hasPreVote || tally.isPreVote]),
    (result, isPreVote) => ({ ...tally, result, isPreVote }),
  );
  const formOf = (linesOf: typeof stacked, ballots: readonly NoteLine[]) =>
    measureNoteLayout([...linesOf(tally), ...ballots], later.flatMap(linesOf));
  const layouts = voters.length === 1 ? [inOneLine, stacked] : [stacked];
  const ballots = voters.map((set) => ({ ballots: ballotsOf(set, tally) }));
  const hasBallots = voters.every((set) => set.length <= MAX_ROOMY_SERVERS);
  return [
    ...(hasBallots ? layouts.map((layout) => formOf(layout, ballots)) : []),
    ...layouts.map((layout) => formOf(layout, [])),
    formOf((one) => describeTally(one, rules, words).counts.map(strongLine), []),
    measureNoteLayout(
      voters.map((set) => strongLine(`${tallyVoterSet(set, tally.granted).count}/${set.length}`)),
    ),
  ];
}

/**
 * Lists the ballots of a voter set. Votes fill the row from the left and rejections from the right, so no ballot ever
 * moves.
 */
function ballotsOf(
  set: readonly string[],
  { granted, refused }: TallyAnnotation,
): readonly TallyBallot[] {
  const votes = granted.filter((id) => set.includes(id));
  const refusals = refused.filter((id) => set.includes(id) && !votes.includes(id));
  return set.map((_, i) => {
    const [voter, refuser] = [votes[i], refusals[set.length - 1 - i]];
    if (voter !== undefined) return { voter, state: 'counted' };
    return { voter: refuser ?? '', state: refuser === undefined ? 'pending' : 'refused' };
  });
}
