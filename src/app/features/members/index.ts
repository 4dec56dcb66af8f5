export { MemberActs, ToBet } from './acts.js';
export { MembersHeadline, MembersPanel } from './panel.js';
export { Bet } from './quorum-quiz.js';
export { ChangeSteps } from './steps.js';
export { Tallies } from './tallies.js';
