import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadMembers = () => import('./index.js');

export const VoterSetTallies = lazyComponent(
  async () => (await loadMembers()).VoterSetTallies,
  null,
);
export const MembershipPanel = lazyComponent(async () => (await loadMembers()).MembershipPanel);
export const MembershipHeadline = lazyComponent(
  async () => (await loadMembers()).MembershipHeadline,
);
export const InlineQuorumQuiz = lazyComponent(async () => (await loadMembers()).InlineQuorumQuiz);
