import { lazyComponent } from '../../ui/lazy-component.js';

export const loadMembers = () => import('./index.js');

export const VoterSetTallies = lazyComponent(
  async () => (await loadMembers()).VoterSetTallies,
  null,
);
export const MembershipPanel = lazyComponent(async () => (await loadMembers()).MembershipPanel);
export const MembershipHeadline = lazyComponent(
  async () => (await loadMembers()).MembershipHeadline,
);
export const MembershipActionButtons = lazyComponent(
  async () => (await loadMembers()).MembershipActionButtons,
  null,
);
export const StartQuorumQuizButton = lazyComponent(
  async () => (await loadMembers()).StartQuorumQuizButton,
  null,
);
export const InlineQuorumQuiz = lazyComponent(async () => (await loadMembers()).InlineQuorumQuiz);
export const MembershipChangeSteps = lazyComponent(
  async () => (await loadMembers()).MembershipChangeSteps,
  null,
);
