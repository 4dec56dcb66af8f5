import { CurrentEventHeadline } from '../../../diagrams/headline/event-headline.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { MembershipDraftHeadline } from './draft-headline.js';
import { MembershipDraftPanel } from './draft-panel.js';
import { QuorumQuizPanel } from './quorum-quiz.js';
import { useMemberSelection } from './member-selection.js';
import { useMembershipChangeWords } from './hooks.js';

export function MembershipPanel() {
  const selection = useMemberSelection();
  if (selection === null || selection.kind === 'majorities') return null;
  return selection.kind === 'draft' ? (
    <MembershipDraftPanel draft={selection} />
  ) : (
    <QuorumQuizPanel guess={selection} />
  );
}

/** Explains what a click on a server does, until the run continues. */
export function MembershipHeadline() {
  const { bet } = useMembershipChangeWords();
  const selection = useMemberSelection();
  if (selection === null || selection.kind === 'majorities' || selection.isRunning)
    return <CurrentEventHeadline />;
  if (selection.kind === 'draft') return <MembershipDraftHeadline draft={selection} />;
  const { index, change } = selection.question;
  return <HeadlineText title={bet.ask(index)} why={bet.about(...change)} isAnnounced />;
}
