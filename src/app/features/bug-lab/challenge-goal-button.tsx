import { useMemo, type ReactNode } from 'react';
import { expectationsFromMetadata } from '../../../teaching/scenarios/load-scenario.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { useExpectationStatuses } from '../scenarios/goal-checklist.js';
import { useScenarioWords } from '../scenarios/words.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';

/**
 * The button beside a safety violation in a challenge, where causing a violation can be part of the goal. If the user
 * has missed a goal, `children` is rendered instead.
 */
export function ChallengeGoalButton({ children }: { readonly children: ReactNode }): Markup {
  const { raftarium } = useApp();
  const { card } = useScenarioWords();
  const runDescription = useAppState((state) => state.runDescription);
  const statuses = useExpectationStatuses(
    useMemo(
      () => (runDescription ? expectationsFromMetadata(runDescription) : []),
      [runDescription],
    ),
  );
  if (statuses.some(({ is }) => is === 'missed')) return <>{children}</>;
  const isSolved = statuses.every(({ is }) => is === 'met');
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
