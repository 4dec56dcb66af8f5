import { useMemo, type ReactNode } from 'react';
import { goalsOfChallenge } from '../../../../teaching/scenarios/challenge-goals.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { useExpectationStatuses } from './goal-checklist.js';
import { useChallengeVerdict } from './use-challenge-verdict.js';
import { useScenarioWords } from './words.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';

/**
 * The button beside a safety violation in a challenge, where causing a violation can be part of the goal. If the user
 * has missed a goal or the attempt does not count, `children` is rendered instead.
 */
export function ChallengeGoalButton({ children }: { readonly children: ReactNode }): Markup {
  const { raftarium } = useApp();
  const { card } = useScenarioWords();
  const runDescription = useAppState((state) => state.runDescription);
  const statuses = useExpectationStatuses(
    useMemo(() => (runDescription ? goalsOfChallenge(runDescription) : []), [runDescription]),
  );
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
