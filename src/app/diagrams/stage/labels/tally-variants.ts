import { tallyVoterSet } from '../../../../core/raft/quorum.js';
import { FIGURE_2_RULES, type Rules } from '../../../../core/raft/rules.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { TallyAnnotation } from '../../../../teaching/annotations/annotation-types.js';
import {
  measureNoteLayout,
  plainLine,
  strongLine,
  type BallotShape,
  type NoteBallotLine,
  type NoteLayout,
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

/** Formats a tally for a place without room for ballots. */
export const formatShortTally = (tally: TallyAnnotation, rules: Rules, words: Words): string =>
  tally.result === 'open'
    ? words.facts.grammar.list(describeTally(tally, rules, words).counts)
    : formatTallyLine(tally, rules, words);

/** Returns the row of ballots for one set of voters. */
export function ballotLineOf(
  set: readonly string[],
  tally: TallyAnnotation,
  shape: BallotShape,
): NoteBallotLine {
  const hasFailed = tally.result === 'split' || tally.result === 'lost';
  return { ballots: ballotsOf(set, tally), shape, hasFailed };
}

/**
 * Returns the layouts of a tally in joint consensus, from largest to smallest. It needs words, because it counts the
 * old and the new voters separately.
 */
export function jointTallyLayouts(
  tally: TallyAnnotation,
  shape: BallotShape,
  { stage: { tally: words } }: Words,
): readonly NoteLayout[] {
  const sets = tally.voters.map((set, i) => {
    const count = `${tallyVoterSet(set, tally.granted).count}/${set.length}`;
    const name = (i === 0 ? words.ofOld : words.ofNew)(count);
    return { count, name, row: ballotLineOf(set, tally, shape) };
  });
  return [
    sets.flatMap(({ name, row }) => [plainLine(name), row]),
    sets.map(({ name }) => strongLine(name)),
    sets.map(({ count }) => strongLine(count)),
  ].map((lines) => measureNoteLayout(lines));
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
