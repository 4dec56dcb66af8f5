import type { LogRepair, LostElection, LostWrites } from '../core/history/record/outcome-types.js';
import type { StoryOutcome } from '../teaching/story/outcome-rows.js';
import {
  lateWinPhrases,
  lossReasonPhrases,
  splitCountPhrase,
} from './describe/election-outcomes.js';
import type { StoryWords } from './en/story.js';
import { withoutFullStop, type StoryLine } from './format-story-event.js';
import { formatWriteName } from './format-write-name.js';
import { formatPhrases, type PhraseTemplates } from './phrases.js';

/** More writes than this are counted instead of named. */
const MAX_NAMED_WRITES = 3;

/** Says why an election was lost, in the headline's words. */
const formatLossReason = (loss: LostElection, facts: PhraseTemplates): string =>
  formatPhrases(facts, lossReasonPhrases(loss));

/** Formats the row of the Story tab for an outcome. The detail is its reason. `doubts` is as in `formatStoryEvent`. */
export function formatStoryOutcome(
  outcome: StoryOutcome,
  { lines, outcomes: words }: StoryWords,
  facts: PhraseTemplates,
  doubts: { readonly copies: boolean } = { copies: false },
): StoryLine {
  switch (outcome.kind) {
    case 'lost-election': {
      const { candidate, term, isPreVote, absent } = outcome;
      const [ofPreVote, ofElection] =
        absent.length > 0
          ? [words.preVoteStalled, words.stalled]
          : [words.preVoteFailed, words.notElected];
      return {
        text: isPreVote ? ofPreVote(candidate) : ofElection(candidate, term),
        detail: withoutFullStop(formatLossReason(outcome, facts)),
      };
    }
    case 'split-election':
      return {
        text: words.split(outcome.term, outcome.absent),
        detail: withoutFullStop(formatPhrases(facts, [splitCountPhrase(outcome)])),
      };
    case 'won-election':
      return { text: withoutFullStop(formatPhrases(facts, lateWinPhrases(outcome))) };
    case 'log-repair': {
      const text = words.caughtUp(outcome.followers, outcome.leader);
      const detail = describeDeletions(outcome, lines, words);
      return detail === null ? { text } : { text, detail };
    }
    case 'stuck-write':
      return {
        text: words.stuck(outcome.leader, nameWrites(outcome, words, facts)),
        detail: words.missingMajority[outcome.reason],
      };
    case 'committed-write': {
      const names = nameWrites(outcome, words, facts);
      return {
        text: doubts.copies
          ? words.markedCommitted(outcome.leader, names)
          : words.committed(names, outcome.writes.length),
      };
    }
    case 'lost-write':
      return {
        text: words.lost(nameWrites(outcome, words, facts), outcome.writes.length),
        detail: words.overruled(outcome.leader),
      };
  }
}

const nameWrites = (
  { writes }: Pick<LostWrites, 'writes'>,
  words: StoryWords['outcomes'],
  facts: PhraseTemplates,
): string =>
  writes.length > MAX_NAMED_WRITES
    ? words.writes(writes.length)
    : facts.grammar.list(writes.map((write) => formatWriteName(write, facts)));

/** Names every server that deleted entries, and the entries too if they all deleted the same range. */
function describeDeletions(
  { deletions }: LogRepair,
  lines: StoryWords['lines'],
  words: StoryWords['outcomes'],
): string | null {
  const [first] = deletions;
  if (first === undefined) return null;
  const areSame = deletions.every(({ from, to }) => from === first.from && to === first.to);
  const text = words.deleted(
    [...new Set(deletions.map(({ node }) => node))].toSorted(),
    areSame ? lines.entries(first.from, first.to, []) : words.someEntries,
  );
  return deletions.some(({ despite }) => despite === 'no-conflict') ? text : words.conflicted(text);
}
