import { tallyVoterSet } from '../../../../core/raft/quorum.js';
import type { MembershipChangeWords } from '../../../../i18n/en/membership-change.js';
import { ClusterDiagram } from '../../../diagrams/stage/cluster-diagram.js';
import { namedServerGroup } from '../../../diagrams/stage/server-groups.js';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useMembershipChangeWords } from './hooks.js';
import {
  createMajorityPair,
  openGroupOf,
  sharedServersOf,
  type MajorityPair,
} from './majority-pair.js';
import { setMemberSelection, toggleSelectedMember } from './member-selection.js';
import { QuorumOutcomeMessage, ServerPicker, type QuorumOutcomeText } from './panel-elements.js';

interface Props {
  readonly pair: MajorityPair;
}

/** Says what to select next or, once both groups are majorities, which servers they share. */
export function describeMajorityPair(
  pair: MajorityPair,
  words: MembershipChangeWords['majorities'],
): QuorumOutcomeText {
  const { count, needed, size } = tallyVoterSet(pair.voters, pair.second);
  if (openGroupOf(pair) === 'first') return ['open', words.pickFirst(needed, size)];
  if (count < needed) return ['open', words.pickSecond, words.avoid(pair.first)];
  return ['yes', words.shared(sharedServersOf(pair)), words.always(size - needed, needed)];
}

/** The text and the buttons of the quiz. The buttons come first, so that the changing text does not move them. */
export function MajorityPairQuiz({ pair }: Props): Markup {
  const words = useMembershipChangeWords().majorities;
  const { raftarium } = useApp();
  const group = openGroupOf(pair);
  const outcome = describeMajorityPair(pair, words);
  return (
    <div className="members-panel stack">
      <ServerPicker label={words[group]} ids={pair.voters} chosen={pair[group]} />
      <QuorumOutcomeMessage outcome={outcome} />
      {outcome[0] === 'yes' && (
        <p>
          <button
            type="button"
            onClick={() => setMemberSelection(raftarium, createMajorityPair(pair.voters))}
          >
            {words.again}
          </button>
        </p>
      )}
    </div>
  );
}

/** The cluster with a band around each of the two groups. */
export function MajorityPairStage({ pair }: Props): Markup {
  const words = useMembershipChangeWords().majorities;
  const { raftarium } = useApp();
  const groups = (['first', 'second'] as const)
    .filter((group) => pair[group].length > 0)
    .map((group) =>
      namedServerGroup(words[group], pair[group], group === 'first' ? 'cool' : 'warm'),
    );
  return (
    <ClusterDiagram
      voterSets={groups}
      decorationOf={({ id }) => ({ selected: sharedServersOf(pair).includes(id) })}
      onNodePress={(id) => toggleSelectedMember(raftarium, id)}
    />
  );
}
