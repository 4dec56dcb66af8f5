import type { LatestWriteStatus } from '../../teaching/explain/latest-write-status.js';
import { withoutSetKeyword } from '../short-command-formats.js';
import { phrase, type PhrasesReturnedBy } from '../phrases.js';

type WriteOf<Kind extends LatestWriteStatus['kind']> = Extract<LatestWriteStatus, { kind: Kind }>;

/** The description of a running cluster for newcomers. */
const full = {
  copying: (write: WriteOf<'copying'>) => [
    phrase('copies-to', { ...write, value: withoutSetKeyword(write.command) }),
    phrase('safe-once', write),
  ],
  safe: (write: WriteOf<'safe'>) => [
    phrase(write.copies === write.nodes ? 'leads-all-have' : 'leads-some-have', {
      ...write,
      value: withoutSetKeyword(write.command),
    }),
  ],
};

/** The same for a narrow page. */
const brief = {
  copying: (write: WriteOf<'copying'>) => [
    phrase('copies', { ...write, value: withoutSetKeyword(write.command) }),
  ],
  safe: (write: WriteOf<'safe'>) => [
    phrase(write.copies === write.nodes ? 'all-have' : 'some-have', {
      ...write,
      value: withoutSetKeyword(write.command),
    }),
  ],
};

export type GreetingPhrase = PhrasesReturnedBy<typeof full> | PhrasesReturnedBy<typeof brief>;

/** The description of a running cluster, in full or in brief. */
export function greetingPhrases(
  write: LatestWriteStatus,
  isBrief = false,
): readonly GreetingPhrase[] {
  const { copying, safe } = isBrief ? brief : full;
  return write.kind === 'safe' ? safe(write) : copying(write);
}
