import {
  displayedConfiguration,
  withoutNodes,
} from '../../../teaching/explain/members/voter-change.js';
import { newestVoterSet } from '../../../core/raft/configuration.js';
import { useNodeIds, useWorldIgnoringTimers } from '../../ui/app-context.js';
import { CurrentEventHeadline } from '../../diagrams/headline/event-headline.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { QuorumQuizPanel } from './quorum-quiz.js';
import { useMemberSelection } from './member-selection.js';
import { useMemberWords } from './hooks.js';
import { MembershipChangeForm } from './change-form.js';

export function MembershipPanel() {
  const selection = useMemberSelection();
  if (selection === null) return null;
  return selection.kind === 'wish' ? (
    <MembershipChangeForm desired={selection} />
  ) : (
    <QuorumQuizPanel guess={selection} />
  );
}

/** Explains what a press on a server does, until the run continues. */
export function MembershipHeadline() {
  const { plan, bet } = useMemberWords();
  const selection = useMemberSelection();
  const ids = useNodeIds();
  const currentVoters = newestVoterSet(displayedConfiguration(useWorldIgnoringTimers()));
  if (selection === null || selection.isRunning) return <CurrentEventHeadline />;
  if (selection.kind === 'guess') {
    const { index, change } = selection.question;
    return <HeadlineText title={bet.ask(index)} why={bet.about(...change)} isAnnounced />;
  }
  const { voters } = selection.wanted;
  return (
    <HeadlineText
      title={plan.headline(
        withoutNodes(currentVoters, voters),
        withoutNodes(voters, currentVoters),
      )}
      why={withoutNodes(ids, currentVoters).length > 0 ? plan.hint : plan.allVote}
      isAnnounced
    />
  );
}
