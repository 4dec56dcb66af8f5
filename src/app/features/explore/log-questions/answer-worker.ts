import { answerLogQuestion } from '../../../../teaching/log-questions/solver/answer-log-question.js';
import type { LogQuestion } from '../../../../teaching/log-questions/log-question.js';

/** The worker that answers questions about logs. */
addEventListener('message', ({ data }: MessageEvent<LogQuestion>) => {
  postMessage(answerLogQuestion(data));
});
