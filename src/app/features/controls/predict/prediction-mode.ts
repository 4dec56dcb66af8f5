/*
 * Predict asks the user what a server will decide. It installs a `Tool` whose `stopAt` callback looks one event ahead,
 * and pauses playback if that event contains a decision. Answering plays the event and updates the score. Questions
 * that the user has mastered (see `isWorthAsking`) are skipped for the rest of the run.
 */
import {
  OUTCOMES_BY_DECISION,
  predictionQuestionFor,
  type DecisionOutcome,
  type PredictionQuestion,
} from '../../../../teaching/explain/predictions/prediction-question.js';
import { isWorthAsking } from '../../../../teaching/explain/predictions/question-selection.js';
import { isRightAnswer } from '../../../../teaching/explain/predictions/right-answers.js';
import { findQuorumQuiz } from '../../../../teaching/explain/members/quorum-quiz.js';
import {
  predictionStateOf,
  type PredictionState,
  type Tool,
  type PredictionQuestionState,
} from '../../../store/state/app-state.js';
import { isAtQuestion, predictionAtPlayhead } from '../../../store/state/prediction-at-playhead.js';
import type { Raftarium } from '../../../store/store.js';
import { loadMembers } from '../members/lazy.js';
import { questionHeadlineOf } from './question-headline.js';

/** Turns prediction on or off. While it is on, the run pauses before each decision and asks for its outcome. */
export function togglePredictionMode(raftarium: Raftarium): void {
  const { tool, liveSource } = raftarium.store.getState();
  if (liveSource !== null) return;
  if (tool?.name === 'predict') {
    raftarium.setTool(null);
  } else {
    // Switch to the Story tab for the questions, because the panel may be showing something else, such as a challenge.
    raftarium.selectTab('story');
    // Collapse the panel, because on a phone it would cover the cluster that the questions are about.
    raftarium.setPanelExpanded(false);
    continuePredicting(raftarium, INITIAL_STATE);
  }
}

/** Turns prediction on with an earlier score. The run must play to reach the next question, or to ask the open one again. */
export function continuePredicting(
  raftarium: Raftarium,
  { answerCount, correctCount }: Pick<PredictionState, 'answerCount' | 'correctCount'>,
): void {
  raftarium.setTool(
    createPredictionTool(raftarium, { ...INITIAL_STATE, answerCount, correctCount }),
  );
  raftarium.play();
}

const INITIAL_STATE: PredictionState = {
  pending: null,
  answerCount: 0,
  correctCount: 0,
  masteredQuestions: [],
  run: null,
};

/** Records a prediction and lets the event happen. */
export function submitPrediction(
  raftarium: Raftarium,
  prediction: DecisionOutcome | 'shown',
): void {
  const predicting = predictionStateOf(raftarium.store.getState().tool);
  if (predicting?.pending == null) return;
  const { pending, answerCount, correctCount } = predicting;
  const isRight =
    prediction !== 'shown' && isRightAnswer(pending.question, pending.moment.world, prediction);
  const known = masteredInRun(predicting, raftarium);
  raftarium.setTool(
    createPredictionTool(raftarium, {
      pending: { ...pending, answer: prediction },
      answerCount: answerCount + (prediction === 'shown' ? 0 : 1),
      correctCount: correctCount + (isRight ? 1 : 0),
      masteredQuestions: isRight ? [...known, pending.question] : known,
      run: raftarium.run(),
    }),
  );
  raftarium.stepEvent();
}

/** Returns the questions that were answered correctly in the current run. */
export function masteredInRun(
  { masteredQuestions, run }: PredictionState,
  raftarium: Raftarium,
): readonly PredictionQuestion[] {
  return run === raftarium.run() ? masteredQuestions : [];
}

/** Replaces Predict with the quorum quiz, which asks which servers are enough during a joint membership change. */
async function askQuorumQuiz(raftarium: Raftarium): Promise<void> {
  const { startQuorumQuiz } = await loadMembers();
  const { tool, moment } = raftarium.store.getState();
  const quiz = findQuorumQuiz(moment.world);
  if (tool?.name === 'predict' && quiz !== null) startQuorumQuiz(raftarium, quiz);
}

function createPredictionTool(raftarium: Raftarium, prediction: PredictionState): Tool {
  const setPending = (pending: PredictionQuestionState | null) =>
    raftarium.setTool(createPredictionTool(raftarium, { ...prediction, pending }));
  return {
    name: 'predict',
    prediction,
    headlineAt: questionHeadlineOf,
    highlightTargetAt(moment) {
      const { pending } = prediction;
      return pending?.answer === null &&
        isAtQuestion({ branch: raftarium.branch(), moment }, pending)
        ? { servers: [pending.question.node] }
        : undefined;
    },
    actionForDigit(digit) {
      const pending = predictionAtPlayhead(raftarium.store.getState());
      const outcome =
        pending?.answer === null
          ? OUTCOMES_BY_DECISION[pending.question.decision][digit - 1]
          : undefined;
      return outcome === undefined ? null : () => submitPrediction(raftarium, outcome);
    },
    onSeek() {
      // Forget the question, so that it is asked again when the run returns to its moment.
      if (prediction.pending !== null) setPending(null);
    },
    stopAt(moment) {
      const { pending } = prediction;
      const branch = raftarium.branch();
      if (pending !== null && isAtQuestion({ branch, moment }, pending)) {
        // Continuing without an answer reveals the outcome.
        if (pending.answer === null) setPending({ ...pending, answer: 'shown' });
        return 'after';
      }
      if (findQuorumQuiz(moment.world) !== null) {
        void askQuorumQuiz(raftarium);
        return 'before';
      }
      const after = raftarium.run().peek(branch.id, moment);
      const question = predictionQuestionFor(moment.world, after.world);
      if (question === null) return null;
      if (!isWorthAsking(question, masteredInRun(prediction, raftarium))) return null;
      setPending({ question, branch, moment, answer: null });
      raftarium.selectTab('story');
      return 'before';
    },
  };
}
