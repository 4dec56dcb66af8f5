export { MembershipHeadline, MembershipPanel } from './members-panel.js';
export { InlineQuorumQuiz } from './quorum-quiz.js';
export { startQuorumQuiz } from './member-selection.js';
export { VoterSetTallies } from './voter-set-tallies.js';
export { openMembershipDraft, startRemoveServerDraft } from './draft-actions.js';
