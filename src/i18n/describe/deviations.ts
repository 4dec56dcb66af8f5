import type { ServerBehaviour, DeviationFact } from '../../core/simulation/deviation-fact.js';
import type { SubjectOf } from '../../teaching/headline/subject.js';
import type { WrongStepContext } from '../../teaching/headline/wrong-step-context.js';
import { phrase, type Phrase } from '../phrases.js';
import { entryRangePhrase } from './phrase-parts.js';

/**
 * Extra placeholder values for sentences about what a server does. `s` is 1 where an English verb ends in s ("S1
 * votes"), and 0 where it does not ("would vote").
 */
export interface SentenceParts {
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

/** The parts of a sentence about a deviation: what the server does, and what it would do under the unedited rules. */
export const deviationParts = ({ node, actual, correct }: DeviationFact) => ({
  node,
  does: conductPhrase(actual, node, 1),
  would: conductPhrase(correct, node, 0),
});

/** Returns the clause that follows from comparing the two behaviours alone, so that Story can show it too. */
function contrastClause({ actual: { does }, correct }: DeviationFact) {
  if (does === 'use-voters' && correct.does === 'use-joint') return phrase('in-one-step');
  if (does === 'use-voters' && correct.does === 'keep-voters') return phrase('too-early');
  if (does === 'confirm-read' && correct.does === 'delay-read') return phrase('not-for-commit');
  return does === 'await-successor' && correct.does === 'end-transfer'
    ? phrase('past-limit')
    : null;
}

export function deviationTitle(deviation: DeviationFact) {
  const [parts, clause] = [deviationParts(deviation), contrastClause(deviation)];
  return clause === null
    ? phrase('deviates', parts)
    : phrase('deviates-with', { ...parts, clause });
}

type ContextPhrase<C = Exclude<WrongStepContext, { kind: 'stores-but' }>> =
  C extends WrongStepContext ? Phrase<C['kind'], C['values']> : never;

/** Names the mistake: what the server does, and the circumstance that makes it wrong. */
export function wrongStepTitle({ deviation, context }: SubjectOf<'deviation'>) {
  if (context === null) return deviationTitle(deviation);
  if (context.kind === 'stores-but')
    return phrase(context.kind, { ...deviationParts(deviation), index: context.values.index });
  const clause = phrase(context.kind, context.values) as ContextPhrase;
  const key = context.kind.startsWith('as-it-') ? 'deviates-as' : 'deviates-with';
  return phrase(key, { ...deviationParts(deviation), clause });
}

/** Says what the server would have done, and names the bug if it is a known one. */
export function correctConductPhrase(deviation: DeviationFact) {
  const parts = deviationParts(deviation);
  return deviation.bug === null
    ? phrase('unedited-would', parts)
    : phrase('correct-would', { ...parts, bug: phrase(deviation.bug) });
}
