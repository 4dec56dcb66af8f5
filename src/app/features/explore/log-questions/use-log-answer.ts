import { useEffect, useState } from 'react';
import { answerLogQuestion } from '../../../../teaching/log-questions/solver/answer-log-question.js';
import type { LogAnswer, LogQuestion } from '../../../../teaching/log-questions/log-question.js';

export interface AnsweredQuestion {
  readonly question: LogQuestion;
  readonly answer: LogAnswer;
}

/**
 * Returns the most recently computed answer, together with the question that it answers. While the user types, the
 * result can lag behind `question`.
 */
export function useLogAnswer(question: LogQuestion): AnsweredQuestion | null {
  const [answered, setAnswered] = useState<AnsweredQuestion | null>(null);
  const [answerer] = useState(() => createAnswerer(setAnswered));
  useEffect(() => answerer.close, [answerer]);
  useEffect(() => answerer.ask(question), [answerer, question]);
  return answered;
}

/**
 * Creates an object that answers questions in a worker, because a hard question takes many frames. Of the questions
 * that arrive meanwhile, only the last is answered. A page opened from a file has no workers, so it uses the main
 * thread.
 */
function createAnswerer(onAnswer: (answered: AnsweredQuestion) => void) {
  let worker: Worker | null = null;
  let hasWorkers = true;
  let running: LogQuestion | null = null;
  let latest: LogQuestion | null = null;

  function finish(answer: LogAnswer): void {
    const question = running;
    running = null;
    if (question !== null) onAnswer({ question, answer });
    if (latest !== null && latest !== question) ask(latest);
  }

  function answerInPage(): void {
    hasWorkers = false;
    // Defer the work, so that the typed entry is rendered first.
    setTimeout(() => running !== null && finish(answerLogQuestion(running)));
  }

  function ask(question: LogQuestion): void {
    latest = question;
    if (running !== null) return;
    running = question;
    if (!hasWorkers) return answerInPage();
    try {
      worker ??= startWorker();
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
      worker.postMessage(question);
    } catch {
      answerInPage();
    }
  }

  function startWorker(): Worker {
    const started = new Worker(new URL('./answer-worker.js', import.meta.url), { type: 'module' });
    started.addEventListener('message', ({ data }: MessageEvent<LogAnswer>) => finish(data));
    started.addEventListener('error', answerInPage);
    return started;
  }

  function close(): void {
    worker?.terminate();
    worker = running = latest = null;
  }

  return { ask, close };
}
