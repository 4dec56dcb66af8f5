import type { IndexedEntry } from '../../teaching/episodes/cluster-result.js';
import type { WriteFate } from '../../teaching/episodes/write-fates.js';
import { phrase, type Phrase } from '../phrases.js';
import { withShortCommand } from './phrase-parts.js';

const MAX_NAMED_WRITES = 3;

/** Names a few writes. Of a longer list, it names the first and counts the others. */
export function writeNamePhrases(writes: readonly IndexedEntry[]) {
  const names = writes.map((write) =>
    phrase('listed-write', { ...withShortCommand(write), fromTerm: write.term }),
  );
  return names.length > MAX_NAMED_WRITES
    ? [...names.slice(0, 1), phrase('other-entries', { count: names.length - 1 })]
    : names;
}

/** Returns a clause such as "x = 2 and x = 3 are still waiting". */
export const fatePhrase = ({ fate, writes, leader }: WriteFate) =>
  phrase(`fate-${fate}`, {
    names: writeNamePhrases(writes),
    count: writes.length,
    leader: leader ?? '',
    writes,
  });

type Clause = ReturnType<typeof fatePhrase>;

/** `first` can itself be two fates, but the check of placeholders cannot follow a recursive type. */
type Fates = Clause | Phrase<'two-fates', { first: Clause; second: Clause }>;

/** Joins the clauses with semicolons, because each can contain a list. */
export const fatesPhrase = (fates: readonly WriteFate[]): Fates =>
  fates
    .map<Fates>(fatePhrase)
    .reduce((first, second) => phrase('two-fates', { first, second }) as Fates);
