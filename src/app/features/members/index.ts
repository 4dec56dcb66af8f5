export { MembershipActionButtons, StartQuorumQuizButton } from './member-action-buttons.js';
export { MembershipHeadline, MembershipPanel } from './members-panel.js';
export { InlineQuorumQuiz } from './quorum-quiz.js';
export { MembershipChangeSteps } from './change-steps.js';
export { startQuorumQuiz } from './member-selection.js';
export { VoterSetTallies } from './voter-set-tallies.js';
export { startAddServerDraft, startRemoveServerDraft } from './member-selection.js';
