import { hiddenPagePartsAt } from '../../../teaching/scenarios/hidden-page-parts.js';
import {
  textInFirstLanguage,
  type LessonStep,
  type LocalizedText,
} from '../../../teaching/scenarios/lesson-steps.js';
import type { ActiveLessonStep } from './lesson-runner.js';

/** What stands beside a step's text. */
export type StepPicture = 'none' | 'figure' | 'only-cluster' | 'diagrams';

export const showsRun = (picture: StepPicture): boolean =>
  picture !== 'none' && picture !== 'figure';

/** Chooses the picture of a step. The diagrams keep their sizes from the step's question to its outcome. */
export function pictureOfStep(current: ActiveLessonStep | null): StepPicture {
  if (current === null) return 'diagrams';
  const { lesson, step, progress, phase, hasPlayedOn } = current;
  if (phase !== 'other-branch') {
    if (lesson.test) return 'none';
    // The run could give the answer away, so it replaces the figure only when there is something to watch.
    const isWatched = hasPlayedOn && (phase === 'running' || phase === 'complete');
    if (step.figure !== undefined && !isWatched) return 'figure';
  }
  return hiddenPagePartsAt(lesson, progress.step).includes('log') ? 'only-cluster' : 'diagrams';
}

/** Words for what only the cluster shows, and for acting in it. */
const CLUSTER_WORDS =
  /\b(?:[Ss]elect|picture|request|repl(?:y|ies)|message|heartbeat|timer|client|reach|set)s?\b|选中|图中|请求|应答|消息|心跳|计时器|客户端|通信|配置/;
/** Words for what only the logs show, and writes such as `x = 2`. */
const LOG_WORDS = /\b(?:logs?|entry|entries|index|commit\w*)\b|=|日志|条目|索引|提交/i;

const mentions = (words: RegExp, texts: readonly (LocalizedText | undefined)[]): boolean =>
  texts.some((text = '') => words.test(textInFirstLanguage(text)));

/**
 * Returns the only diagram that a step needs from its question to its outcome, or undefined if it may need both. The
 * step's highlights choose the diagram, and its text must not mention anything that only the other one shows.
 */
export function soleDiagramOf(step: LessonStep): 'cluster' | 'logs' | undefined {
  const { about, seenAbout, say, ask, seen, answers = [] } = step;
  const diagrams = new Set(
    [about, seenAbout].flatMap((target) => {
      if (target === undefined || 'event' in target) return [];
      return 'entry' in target || 'index' in target ? 'logs' : 'cluster';
    }),
  );
  if (step.bet === true) diagrams.add('cluster');
  if (diagrams.size !== 1) return undefined;
  if (diagrams.has('logs')) return mentions(CLUSTER_WORDS, [say, ask, seen]) ? undefined : 'logs';
  const texts = [say, ask, seen, step.do, ...answers.map((answer) => answer.say)];
  return mentions(LOG_WORDS, texts) ? undefined : 'cluster';
}
