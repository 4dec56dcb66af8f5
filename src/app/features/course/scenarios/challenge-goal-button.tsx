import { useMemo, type ReactNode } from 'react';
import { goalsOfChallenge } from '../../../../teaching/scenarios/challenge-goals.js';
import type { ExpectationStatuses } from '../../../../teaching/scenarios/expectation.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { useExpectationStatuses } from './goal-checklist.js';
import { useChallengeVerdict } from './use-challenge-verdict.js';
import { useScenarioWords } from './words.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';

function useGoalStatuses(): ExpectationStatuses {
  const runDescription = useAppState((state) => state.runDescription);
  return useExpectationStatuses(
    useMemo(() => (runDescription ? goalsOfChallenge(runDescription) : []), [runDescription]),
  );
}

/** Announces a win beside the headline, where the user is looking. */
export function ChallengeSolvedButton(): Markup {
  const { raftarium } = useApp();
  const { card } = useScenarioWords();
  const { solvedAt } = useChallengeVerdict(useGoalStatuses());
  if (solvedAt === null) return null;
  return (
    <div className="headline-actions">
      <button
        type="button"
        className="primary"
        onClick={() => {
          raftarium.pause();
          raftarium.selectTab('story');
        }}
      >
        {card.toResult}
      </button>
    </div>
  );
}

/**
 * The button beside a safety violation in a challenge, where causing a violation can be part of the goal. If the user
 * has missed a goal or the attempt does not count, `children` is rendered instead.
 */
export function ChallengeGoalButton({ children }: { readonly children: ReactNode }): Markup {
  const { raftarium } = useApp();
  const { card } = useScenarioWords();
  const statuses = useGoalStatuses();
  const { solvedAt, voidedBy } = useChallengeVerdict(statuses);
  if (voidedBy !== null || statuses.some(({ is }) => is === 'missed')) return <>{children}</>;
  const isSolved = solvedAt !== null;
  return (
    <button
      type="button"
      className="primary"
      onClick={() => (isSolved ? raftarium.selectTab('story') : raftarium.play())}
    >
      {isSolved ? card.toResult : card.playOn}
    </button>
  );
}
