import {
  findVoterChange,
  type VoterChange,
} from '../../../../teaching/explain/members/voter-change.js';
import type { MembershipChangeWords } from '../../../../i18n/en/membership-change.js';
import { membershipChangeWords } from '../../../../i18n/catalogs/membership-change.js';
import type { AppState } from '../../../store/state/app-state.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';

export const useMembershipChangeWords = (): MembershipChangeWords =>
  useLocalizedCatalog(membershipChangeWords);

/** How long a finished change stays visible, in ms. Live nodes run in real time, so they need longer. */
const [LINGER_MS, LIVE_LINGER_MS] = [80, 4000];

export const visibleMembershipChange = ({ moment, liveSource }: AppState): VoterChange | null =>
  findVoterChange(moment, liveSource === null ? LINGER_MS : LIVE_LINGER_MS);
