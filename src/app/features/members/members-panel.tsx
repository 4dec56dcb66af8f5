import { CurrentEventHeadline } from '../../diagrams/headline/event-headline.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { DraftHeadline } from './draft-headline.js';
import { DraftPanel } from './draft-panel.js';
import { QuorumQuizPanel } from './quorum-quiz.js';
import { useMemberSelection } from './member-selection.js';
import { useMemberWords } from './hooks.js';

export function MembershipPanel() {
  const selection = useMemberSelection();
  if (selection === null) return null;
  return selection.kind === 'draft' ? (
    <DraftPanel draft={selection} />
  ) : (
    <QuorumQuizPanel guess={selection} />
  );
}

/** Explains what a click on a server does, until the run continues. */
export function MembershipHeadline() {
  const { bet } = useMemberWords();
  const selection = useMemberSelection();
  if (selection === null || selection.isRunning) return <CurrentEventHeadline />;
  if (selection.kind === 'draft') return <DraftHeadline draft={selection} />;
  const { index, change } = selection.question;
  return <HeadlineText title={bet.ask(index)} why={bet.about(...change)} isAnnounced />;
}
