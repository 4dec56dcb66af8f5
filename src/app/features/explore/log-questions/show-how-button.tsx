import { Play } from 'lucide-react';
import type { LogQuestion, PossibleLogs } from '../../../../teaching/log-questions/log-question.js';
import type { LogDemoGoal } from '../../../../teaching/log-questions/witness/witness-scenario.js';
import { useApp } from '../../../ui/app-context.js';
import { playRunProducingLogs } from './open-witness.js';
import { useLogSheetWords } from './words.js';

export interface QuestionWithPossibleLogs {
  readonly question: LogQuestion;
  readonly answer: PossibleLogs;
}

export function PlayExampleRunButton({
  question,
  answer,
  goal,
  about,
}: QuestionWithPossibleLogs & {
  readonly goal?: LogDemoGoal;
  /** The claim that the run demonstrates. It gives each button a distinct label for screen readers. */
  readonly about: string;
}) {
  const { raftarium } = useApp();
  const { showHow } = useLogSheetWords();
  return (
    <button
      type="button"
      aria-label={`${showHow}: ${about}`}
      onClick={() => void playRunProducingLogs(raftarium, question, answer, goal)}
    >
      <Play size="0.75em" fill="currentColor" aria-hidden="true" /> {showHow}
    </button>
  );
}
