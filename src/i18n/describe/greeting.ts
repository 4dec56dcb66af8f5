import type { AtWork } from '../../teaching/explain/latest-write.js';
import { asValue } from '../short.js';
import { say, type SayingsOf } from '../texts.js';

type Of<Kind extends AtWork['kind']> = Extract<AtWork, { kind: Kind }>;

/** The description of a running cluster for newcomers. */
const atLength = {
  copying: (work: Of<'copying'>) => [
    say('copies-to', { ...work, value: asValue(work.command) }),
    say('safe-once', work),
  ],
  safe: (work: Of<'safe'>) => [
    say(work.copies === work.nodes ? 'leads-all-have' : 'leads-some-have', {
      ...work,
      value: asValue(work.command),
    }),
  ],
};

/** The same for a narrow page. */
const inBrief = {
  copying: (work: Of<'copying'>) => [say('copies', { ...work, value: asValue(work.command) })],
  safe: (work: Of<'safe'>) => [
    say(work.copies === work.nodes ? 'all-have' : 'some-have', {
      ...work,
      value: asValue(work.command),
    }),
  ],
};

export type GreetingSaying = SayingsOf<typeof atLength> | SayingsOf<typeof inBrief>;

/** The description of a running cluster, in full or in brief. */
export function greetingSayings(work: AtWork, isBrief = false): readonly GreetingSaying[] {
  const { copying, safe } = isBrief ? inBrief : atLength;
  return work.kind === 'safe' ? safe(work) : copying(work);
}
