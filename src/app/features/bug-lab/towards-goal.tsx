import { useMemo, type ReactNode } from 'react';
import { expectedOf } from '../../../teaching/scenarios/library.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { useStandings } from '../scenarios/expectations.js';
import { useScenarioWords } from '../scenarios/words.js';

/** In a challenge, a violation can be the goal or a step towards it. Once a goal is missed, this shows its children. */
export function TowardsGoal({ children }: { readonly children: ReactNode }): ReactNode {
  const { raftarium } = useApp();
  const { card } = useScenarioWords();
  const subject = useSlice((state) => state.subject);
  const standings = useStandings(useMemo(() => (subject ? expectedOf(subject) : []), [subject]));
  if (standings.some(({ is }) => is === 'missed')) return children;
  const isSolved = standings.every(({ is }) => is === 'met');
  return (
    <button
      type="button"
      className="primary"
      onClick={() => (isSolved ? raftarium.turnTo('subject') : raftarium.play())}
    >
      {isSolved ? card.toResult : card.playOn}
    </button>
  );
}
