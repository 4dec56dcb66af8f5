/* Adds to a result what today's built-in lessons no longer contain: the questions that have been replaced. */
import earlierQuestions from './earlier-questions.json';
import earlierWrittenQuestions from './earlier-written-questions.json';
import { versionForMarking } from './earlier-versions.js';
import { lessonVersionKey } from '../../../teaching/scenarios/lesson-versions.js';
import type { LocalizedText } from '../../../teaching/scenarios/localized-text.js';
import { choiceTextsOf, type QuestionTexts } from '../../choice-texts.js';
import type { ChosenAnswer, LessonResult } from '../../lesson-result.js';

type Question = QuestionTexts & { readonly id: number };

/** The questions of built-in lessons before they were rewritten, by `lessonVersionKey`. */
const EARLIER_QUESTIONS = new Map<string, readonly Question[]>(Object.entries(earlierQuestions));
const WRITTEN_QUESTIONS = new Map<string, LocalizedText>(Object.entries(earlierWrittenQuestions));

/** The ids of the questions whose logs changed while their lesson kept its version. */
const CHANGED_LOGS = new Map([
  ['30-minutes', [29, 30]],
  ['five-logs', [0, 2]],
]);

const numbered = (texts: readonly LocalizedText[]): Question['answers'] =>
  texts.map((say, id) => ({ id, say }));

const SLOW_NETWORK_ANSWERS = numbered([
  { en: 'Nothing', zh: '什么都不用' },
  { en: 'All servers have to confirm each entry', zh: '每个条目都要所有服务器确认' },
  { en: 'The election timers have to be longer', zh: '选举计时器必须更长' },
]);

/**
 * The questions that were replaced while their lesson kept its version. A result from before `replacedAt`, in ms since
 * 1970, can only have had this form.
 */
const REPLACED_QUESTIONS = new Map<string, Question & { readonly replacedAt: number }>([
  [
    'one-two@2',
    {
      id: 0,
      replacedAt: 1_798_504_310_000,
      ask: { en: 'Is x = 1 lost?', zh: 'x = 1 丢了吗？' },
      answers: numbered([
        { en: 'Yes, it went down with the server', zh: '丢了，和服务器一起没了' },
        { en: 'No, but nobody can get at it now', zh: '没丢，只是现在谁也读不到' },
      ]),
    },
  ],
  [
    'test-a',
    {
      id: 9,
      replacedAt: 1_798_075_660_000,
      ask: {
        en: 'Five servers are moved from one room to three continents. What has to change?',
        zh: '五台服务器从一个房间搬到了三个大洲。什么必须改变？',
      },
      answers: SLOW_NETWORK_ANSWERS,
    },
  ],
  [
    'test-b',
    {
      id: 9,
      replacedAt: 1_798_075_660_000,
      ask: {
        en: 'Messages now take a hundred times as long. What has to change?',
        zh: '现在消息要花一百倍的时间。什么必须改变？',
      },
      answers: SLOW_NETWORK_ANSWERS,
    },
  ],
]);

/** Completes the result of a built-in lesson with the texts of its replaced questions, and the version that asks the same. */
export function withEarlierQuestions(result: LessonResult): LessonResult {
  const { about, version, title, run, wording, attempt, finishedAt, written } = result;
  // A teacher's lesson or a challenge may have the name of a built-in lesson.
  if (title !== undefined || run !== null) return result;
  const sameAsVersion = versionForMarking(about, version);
  const key = lessonVersionKey(about, sameAsVersion);
  const hasLaterTwin = sameAsVersion !== undefined && sameAsVersion !== version;
  // The very first results have neither of these times.
  const date = finishedAt ?? attempt ?? 0;
  const replaced = REPLACED_QUESTIONS.get(key);
  const isBeforeReplacement =
    replaced !== undefined && wording === undefined && (hasLaterTwin || date < replaced.replacedAt);
  const questions = [
    ...(isBeforeReplacement ? [replaced] : []),
    ...(EARLIER_QUESTIONS.get(key) ?? []),
  ];
  function complete(given: ChosenAnswer): ChosenAnswer {
    if (given.ask !== undefined) return given;
    const hasUnknownLogs = wording === undefined && CHANGED_LOGS.get(key)?.includes(given.id);
    const choice = hasUnknownLogs ? { ...given, hasUnknownLogs } : given;
    const question = questions.find(({ id }) => id === choice.id);
    return question === undefined ? choice : { ...choice, ...choiceTextsOf(choice, question) };
  }
  const ask = WRITTEN_QUESTIONS.get(lessonVersionKey(about, version));
  return {
    ...result,
    choices: result.choices.map(complete),
    ...(ask && written && { written: written.map((one) => ({ ask, ...one })) }),
    ...(hasLaterTwin && { sameAsVersion }),
  };
}
