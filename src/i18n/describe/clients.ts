import type { FactOfKind } from '../../core/simulation/facts.js';
import { commandInSentence } from '../short-command-formats.js';
import { phrase } from '../phrases.js';

/** Phrases about clients and their commands. */
export const clientPhrases = {
  'not-leader': (fact: FactOfKind<'not-leader'>) => {
    if (fact.successor !== undefined)
      return [phrase('takes-none-now', { ...fact, successor: fact.successor })];
    return fact.leader === null
      ? [phrase('knows-no-leader', fact)]
      : [phrase('does-not-lead', { ...fact, leader: fact.leader })];
  },
  'client-asked': ({ client, sequence, ...fact }: FactOfKind<'client-asked'>) =>
    client === undefined || sequence === undefined
      ? [phrase('client-asks', fact)]
      : [phrase('sends-numbered', { ...fact, client, sequence })],
  'client-forwarded': (fact: FactOfKind<'client-forwarded'>) => [
    phrase('passes-on', { ...fact, command: commandInSentence(fact.command) }),
    phrase(fact.command.startsWith('GET ') ? 'values-may-be-old' : 'only-leader-takes', fact),
  ],
  'client-answered': (fact: FactOfKind<'client-answered'>) => {
    const { answer } = fact;
    if ('index' in answer) {
      const values = { ...fact, index: answer.index };
      return answer.result === null
        ? [phrase('answers-no-value', values)]
        : [phrase('answers-value', { ...values, result: answer.result })];
    }
    if ('failure' in answer) {
      if (answer.failure === 'connection-refused') {
        return [phrase('client-finds-nothing', fact), phrase('nobody-took', fact)];
      }
      return answer.failure === 'timed-out'
        ? [
            phrase('client-gives-up', fact),
            phrase('no-answer-in-time', fact),
            phrase('client-cannot-know', fact),
          ]
        : [phrase('client-connection-broke', fact), phrase('client-cannot-know', fact)];
    }
    switch (answer.error) {
      case 'no-leader':
        return [phrase('answers-no-leader', fact)];
      case 'not-leader':
        return [phrase('answers-not-leader', fact)];
      case 'overwritten':
        return [phrase('answers-overwritten', fact), phrase('was-overwritten', fact)];
      case 'unreachable':
        return [phrase('answers-unreachable', fact)];
      case 'outcome-unknown':
        return [phrase('answers-unknown', fact), phrase('may-have-happened', fact)];
      case 'transferring':
        return [phrase('answers-transferring', fact)];
      case 'rejected':
        return [phrase('answers-rejected', fact)];
      case 'old-sequence':
        return [phrase('answers-old-sequence', fact)];
    }
  },
};
