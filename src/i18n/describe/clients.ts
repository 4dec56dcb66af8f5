import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import { withShortCommand } from './phrase-parts.js';

const FAILURE_TITLES: Partial<Record<string, 'client-finds-nothing' | 'client-gives-up'>> = {
  'connection-refused': 'client-finds-nothing',
  'timed-out': 'client-gives-up',
};

/** The titles of facts about clients and their commands. */
export const clientTitles = {
  'not-leader': (fact: FactOfKind<'not-leader'>) => {
    if (fact.successor !== undefined)
      return phrase('takes-none-now', { ...fact, successor: fact.successor });
    return fact.leader === null
      ? phrase('knows-no-leader', fact)
      : phrase('does-not-lead', { ...fact, leader: fact.leader });
  },
  'client-asked': ({ client, sequence, ...fact }: FactOfKind<'client-asked'>) =>
    client === undefined || sequence === undefined
      ? phrase('client-asks', fact)
      : phrase('sends-numbered', { ...fact, client, sequence }),
  'client-forwarded': (fact: FactOfKind<'client-forwarded'>) =>
    phrase('passes-on', withShortCommand(fact)),
  'client-answered': (fact: FactOfKind<'client-answered'>) => {
    const { answer } = fact;
    if ('failure' in answer)
      return phrase(FAILURE_TITLES[answer.failure] ?? 'client-connection-broke', fact);
    if ('error' in answer)
      return phrase(
        answer.error === 'outcome-unknown' ? 'answers-unknown' : `answers-${answer.error}`,
        fact,
      );
    const values = { ...fact, index: answer.index };
    return answer.result === null
      ? phrase('answers-no-value', values)
      : phrase('answers-value', { ...values, result: answer.result });
  },
};
