import type { BugName } from '../../core/edits/bugs.js';
import type { ServerBehaviour, DeviationFact } from '../../core/simulation/deviation-fact.js';
import type { Fact } from '../../core/simulation/facts.js';
import { phrase, type Phrase } from '../phrases.js';
import { entryRangePhrase } from './phrase-parts.js';

/**
 * Extra placeholder values for sentences about what a server does. `s` is 1 where an English verb ends in s ("S1
 * votes"), and 0 where it does not ("would vote").
 */
interface SentenceParts {
  readonly s: number;
  readonly whom: string | Phrase<'itself', object>;
  readonly range: ReturnType<typeof entryRangePhrase>;
}

type ConductPhrase<C = ServerBehaviour> = C extends ServerBehaviour
  ? ReturnType<typeof phrase<`to-${C['does']}`, C & SentenceParts>>
  : never;

function conductPhrase(conduct: ServerBehaviour, node: string, s: number): ConductPhrase {
  return phrase(`to-${conduct.does}`, {
    ...conduct,
    s,
    ...('peer' in conduct && { whom: conduct.peer === node ? phrase('itself') : conduct.peer }),
    ...('from' in conduct && { range: entryRangePhrase(conduct.from, conduct.to) }),
  }) as ConductPhrase;
}

/**
 * Describes what the server did and what it would do under the unedited rules. Also names the bug, if it is a known
 * one.
 */
export function deviationPhrases({ node, bug, actual, correct }: DeviationFact) {
  const title = phrase('deviates', { node, does: conductPhrase(actual, node, 1) });
  const would = { would: conductPhrase(correct, node, 0) };
  return bug === null
    ? [title, phrase('unedited-would', would)]
    : [title, phrase('correct-would', would), bugPhrase(bug)];
}

export const bugPhrase = (bug: BugName) => phrase('bug-is', { bug: phrase(bug) });

/** Says that a reply which the leader has counted was a rejection, because the deviation alone does not. */
export const countedRejectionPhrases = (facts: readonly Fact[]) =>
  facts.flatMap((fact) =>
    fact.kind === 'append-acknowledged' && fact.despite === 'refused'
      ? [phrase('had-said-no', fact)]
      : [],
  );
