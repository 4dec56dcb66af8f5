import {
  judgeChallengeAttempt,
  type ChallengeVerdict,
} from '../../../../teaching/scenarios/challenge-verdict.js';
import type { ExpectationStatuses } from '../../../../teaching/scenarios/expectation.js';
import type { AppState } from '../../../store/state/app-state.js';
import { useAppState } from '../../../ui/app-context.js';

/** The verdict on the open challenge at the playhead. Each field is selected separately, to render only on a change. */
export function useChallengeVerdict(statuses: ExpectationStatuses): ChallengeVerdict {
  const judge = ({ runDescription, branch, moment }: AppState): ChallengeVerdict =>
    judgeChallengeAttempt(
      runDescription?.name ?? null,
      statuses,
      branch.actions,
      moment.world.events,
    );
  return {
    solvedAt: useAppState((state) => judge(state).solvedAt),
    steps: useAppState((state) => judge(state).steps),
    voidedBy: useAppState((state) => judge(state).voidedBy),
  };
}
