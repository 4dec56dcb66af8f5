export { MembershipActionButtons, StartQuorumQuizButton } from './acts.js';
export { MembershipHeadline, MembershipPanel } from './panel.js';
export { InlineQuorumQuiz } from './quorum-quiz.js';
export { MembershipChangeSteps } from './steps.js';
export { VoterSetTallies } from './tallies.js';
