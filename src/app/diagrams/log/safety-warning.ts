import { visibleClientRequests } from '../../../core/history/tracked-client-requests.js';
import type { Words } from '../../../i18n/en/words.js';
import { localizeText } from '../../../i18n/localized-text.js';
import { reachedDemonstrationEnd } from '../../store/playback/reached-demonstration-end.js';
import type { AppState } from '../../store/state/app-state.js';

/** Says what is wrong although no safety property is violated, because a tick would suggest that all is well. */
export function findSafetyWarning(state: AppState, { safety, language }: Words): string | null {
  const { moment } = state;
  if (moment.safety.hasImpossibleDisks) return safety.impossibleDisks;
  // Figure 3 says nothing about reads.
  if (visibleClientRequests(moment).some(({ end }) => end?.isStale)) return safety.staleRead;
  if (moment.world.servers.some(({ panic }) => panic !== null)) return safety.panicked;
  const end = reachedDemonstrationEnd(state, moment);
  return end?.badge && end.event === moment.world.events ? localizeText(end.badge, language) : null;
}
