/*
 * The questions whose logs or meaning changed while their lesson kept its version. A result does not say which form its
 * student saw, so it is shown without the logs, and in words that fit every form.
 */
import type { LocalizedText } from './localized-text.js';

/** The texts that replace those of the lesson. Answers are listed by their id. */
export interface CommonWording {
  readonly ask?: LocalizedText;
  readonly answers?: Readonly<Record<number, LocalizedText>>;
}

const ALL_FIVE_AGREE: CommonWording = {
  answers: { 1: { en: 'The agreement of all five servers', zh: '五台服务器全部同意' } },
};

/** Maps a `lessonVersionKey` to its changed questions, by their id. */
export const CHANGED_QUESTIONS: ReadonlyMap<
  string,
  Readonly<Record<number, CommonWording>>
> = new Map([
  ['30-minutes', { 29: {}, 30: {} }],
  ['five-logs', { 0: {}, 2: {} }],
  [
    'one-two@2',
    {
      0: {
        ask: { en: 'What becomes of x = 1 when S1 crashes?', zh: 'S1 宕机后，x = 1 会怎样？' },
        answers: {
          0: { en: 'It is lost', zh: '它丢失了' },
          1: { en: 'It is out of reach until S1 restarts', zh: 'S1 重启之前读不到它' },
        },
      },
    },
  ],
  ['test-a', { 9: ALL_FIVE_AGREE }],
  ['test-b', { 9: ALL_FIVE_AGREE }],
]);
