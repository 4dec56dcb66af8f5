import { isSameNodeSet, type NodeIds } from '../../../../teaching/explain/members/node-sets.js';
import type { VoterChange } from '../../../../teaching/explain/members/voter-change.js';
import { quorumProgressIn } from '../../../../teaching/explain/members/quorum-progress.js';
import { findHighlightedCommit } from '../../../../teaching/annotations/highlighted-commit.js';
import type { MembershipChangeWords } from '../../../../i18n/en/membership-change.js';
import { configurationOf } from '../../../../core/raft/node.js';
import { tallyVoterSet } from '../../../../core/raft/quorum.js';
import { findLeader } from '../../../../core/simulation/world.js';
import { hasOpenLessonQuestion } from '../../../store/modes/is-awaiting-quiz-answer.js';
import { visibleHighlight } from '../../../store/playback/visible-highlight.js';
import type { AppState } from '../../../store/state/app-state.js';
import { useAppState, useUnrecordedFields } from '../../../ui/app-context.js';
import {
  measureNoteLayout,
  plainLine,
  strongLine,
  verdictLine,
} from '../../../diagrams/stage/labels/note-forms.js';
import type { ServerGroup } from '../../../diagrams/stage/server-groups.js';
import type { MemberSelection } from './member-selection.js';
import { useMembershipChangeWords } from './hooks.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';

const MAX_LIST_OVERHANG_EM = 0.5;

/**
 * Returns the old and the new set of voters, each labelled with a count of its servers. If the user is editing a draft
 * or answering a quiz, the counts are based on that selection (`choice`).
 */
export function useVoterSetGroups(
  change: VoterChange | null,
  choice: MemberSelection,
): readonly ServerGroup[] {
  const words = useMembershipChangeWords();
  const knowsCopies = !useUnrecordedFields().has('matchIndex');
  // Hide the counts during a lesson's question, because they reveal which set the leader uses.
  const hidesCounts = useAppState(hasOpenLessonQuestion);
  return useDeepEqualSlice((state) =>
    (change ?? []).map((set, i): ServerGroup => {
      const name = i === 0 ? words.sets.old : words.sets.new;
      const title = name + words.counts.servers(set);
      const tone = i === 0 ? 'cool' : 'warm';
      if (hidesCounts) {
        const forms = [[title], [name, set.join(' ')], [name]].map((lines) =>
          measureNoteLayout(lines.map(plainLine)),
        );
        return { ids: set, tone, forms, description: title };
      }
      const [count, ending] = describeVoterSetCount(set, choice, state, knowsCopies, words);
      const { confirmed, votes, majority } = words.counts;
      const later = [confirmed, votes, majority].map((format) => format(set.length, set.length));
      const formOf = (heading: string, countLine: typeof strongLine) => {
        const lines = [plainLine(heading), countLine(count), plainLine(ending)];
        // Reserve space for the text after the count, so that the note's size does not change with that text.
        return {
          ...measureNoteLayout(lines, later.map(countLine)),
          lines: ending === '' ? lines.slice(0, -1) : lines,
        };
      };
      // A partition divides the set's band, so even a short form lists the servers if that takes little room.
      const shortFormOf = (countLine: typeof strongLine) => {
        const [listed, unlisted] = [formOf(title, countLine), formOf(name, countLine)];
        return listed.width <= unlisted.width + MAX_LIST_OVERHANG_EM ? listed : unlisted;
      };
      return {
        ids: set,
        tone,
        // Every form keeps the ending, because it may name the server that the count is about.
        forms: [formOf(title, verdictLine), shortFormOf(verdictLine), shortFormOf(strongLine)],
        description: `${title} · ${count} ${ending}`.trim(),
      };
    }),
  );
}

/**
 * Returns the two parts of a voter set's label: a count of votes or copies, and an ending, such as how many are needed.
 * If nothing is being counted, the label gives the size of a majority, or says that the leader does not use this set.
 *
 * While a commit is highlighted, the label has that commit's count, as the logs and the headline do. The leader may
 * have received more replies since then, or may already be counting a later entry.
 */
export function describeVoterSetCount(
  set: NodeIds,
  choice: MemberSelection,
  state: AppState,
  knowsCopies: boolean,
  { counts: words }: MembershipChangeWords,
): readonly [count: string, ending: string] {
  const { moment } = state;
  const progress = choice === null ? quorumProgressIn(set, moment) : null;
  const leader = choice === null && progress === null ? findLeader(moment.world) : null;
  if (leader && !configurationOf(leader.node).voters.some((used) => isSameNodeSet(used, set)))
    return words.unusedBy(leader.id);
  const isKnown = progress !== null && (knowsCopies || progress.index === null);
  const knownIds = isKnown ? progress.ids : null;
  const ids = choice?.kind === 'guess' ? choice.chosen : knownIds;
  const { size, needed, count: currentCount } = tallyVoterSet(set, ids ?? []);
  const commit = progress?.index == null ? null : findHighlightedCommit(visibleHighlight(state));
  const atCommit = commit?.sets.find(({ voters }) => isSameNodeSet(voters, set));
  if (ids === null) return [words.majority(needed, size), ''];
  const count = atCommit?.count ?? currentCount;
  const formatCopies = progress === null ? words.copies : words.confirmed;
  const formatCount = progress?.index === null ? words.votes : formatCopies;
  const counted = formatCount(count, size);
  // Omit the ending until the guess is checked, because the ending says whether the count is enough.
  if (choice?.kind === 'guess' && !choice.isChecked) return [counted, ''];
  if (progress?.index === null) return [counted, words.votesFor(progress.by)];
  // Name the leader that is counting, if the highlighted commit is another leader's.
  if (progress !== null && commit !== null && atCommit === undefined)
    return [
      counted,
      count >= needed ? words.enoughFor(progress.by) : words.neededBy(progress.by, needed),
    ];
  return [counted, count >= needed ? words.enough : words.needs(needed)];
}
