import type { MembershipChangeWords } from '../../../../i18n/en/membership-change.js';
import type { Words } from '../../../../i18n/en/words.js';
import { membersOf, newestVoterSet } from '../../../../core/raft/configuration.js';
import { whyCannotChangeMembers } from '../../../../core/raft/membership-change.js';
import { rulesOf } from '../../../../core/simulation/world.js';
import { formatPhrase, phrase } from '../../../../i18n/phrases.js';
import { displayedConfiguration } from '../../../../teaching/explain/members/displayed-configuration.js';
import { withoutNodes } from '../../../../teaching/explain/members/node-sets.js';
import { useApp, useIsLive, useWords, useAppState } from '../../../ui/app-context.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { startDraftedMembershipChange } from './draft-actions.js';
import {
  missingCapabilities,
  needsNewCluster,
  planMembershipDraft,
  runningLeader,
  commandsToCopyClusterData,
  type MembershipDraft,
} from './draft-plan.js';
import { useMembershipChangeWords } from './hooks.js';
import type { Moment } from '../../../../core/history/moment.js';

/** The texts that describe a drafted membership change. `button` is null if the change cannot start. */
interface DraftSummary {
  readonly title: string;
  readonly why: string;
  readonly button: string | null;
}

export function summarizeMembershipDraft(
  moment: Moment,
  draft: MembershipDraft,
  isLive: boolean,
  { draft: words }: MembershipChangeWords,
  { facts }: Words,
): DraftSummary {
  const { world } = moment;
  const { voters, learners } = draft.wanted;
  const members = displayedConfiguration(world);
  const changes = {
    joining: withoutNodes(voters, newestVoterSet(members)),
    learning: withoutNodes(learners, members.learners),
    leaving: withoutNodes(membersOf(members), [...voters, ...learners]),
  };
  if (Object.values(changes).flat().length === 0)
    return { title: words.choose, why: words.hint, button: null };
  const title = words.title(changes);
  if (voters.length === 0) return { title, why: words.noVoters, button: null };
  const missing = missingCapabilities(world, draft);
  if (isLive && missing.length > 0) return { title, why: words.liveLacks(missing), button: null };
  if (needsNewCluster(world, draft)) {
    const reason = missing.length > 0 ? words.needs(missing) : words.changesHistory;
    const data = commandsToCopyClusterData(moment) === null ? words.startsEmpty : words.getsData;
    return { title, why: `${reason} ${data}`, button: words.restart };
  }
  const [leader, plan] = [runningLeader(world), planMembershipDraft(world, draft)];
  if (leader === null || plan === null) return { title, why: words.noLeader, button: null };
  const reason = whyCannotChangeMembers(leader, plan.next, rulesOf(world, leader.id));
  if (reason !== null) {
    return { title, why: formatPhrase(facts, phrase(`change-${reason}`)), button: null };
  }
  if (plan.stuck !== null)
    return { title, why: words.stuck(leader.id, plan.stuck.silent), button: words.anyway };
  const why = plan.vital.length > 0 ? words.vital(plan.vital) : words.hint;
  return { title, why, button: words.start };
}

/** The headline that describes a drafted membership change, with the button that starts the change. */
export function MembershipDraftHeadline({ draft }: { readonly draft: MembershipDraft }) {
  const { raftarium } = useApp();
  const words = useMembershipChangeWords();
  const moment = useAppState((state) => state.moment);
  const isLive = useIsLive();
  const { title, why, button } = summarizeMembershipDraft(moment, draft, isLive, words, useWords());
  return (
    <>
      <HeadlineText title={title} why={why} isAnnounced />
      <div className="headline-actions">
        <button
          type="button"
          className="primary"
          disabled={button === null}
          data-acts
          onClick={() => void startDraftedMembershipChange(raftarium, draft)}
        >
          {button ?? words.draft.start}
        </button>
      </div>
    </>
  );
}
