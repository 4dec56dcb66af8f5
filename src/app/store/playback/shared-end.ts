import type { Moment } from '../../../core/history/moment.js';
import type { AppState } from '../state/app-state.js';
import { isAtMoment } from '../state/moment-id.js';

/** Returns whether a moment of the current branch is the end of the run at which a link opened. */
export const isSharedEnd = ({ sharedEnd, branch }: AppState, moment: Moment): boolean =>
  isAtMoment({ branch, moment }, sharedEnd);
