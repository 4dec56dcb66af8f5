import { shortCommand } from '../short.js';
import { say } from '../texts.js';
import type { Of } from './capabilities/parts.js';

/** Phrases about clients and their commands. */
export const clients = {
  'not-leader': (f: Of<'not-leader'>) => {
    if (f.successor !== undefined) return [say('takes-none-now', { ...f, successor: f.successor })];
    return f.leader === null
      ? [say('knows-no-leader', f)]
      : [say('does-not-lead', { ...f, leader: f.leader })];
  },
  'client-asked': ({ client, sequence, ...f }: Of<'client-asked'>) =>
    client === undefined || sequence === undefined
      ? [say('client-asks', f)]
      : [say('sends-numbered', { ...f, client, sequence })],
  'client-forwarded': (f: Of<'client-forwarded'>) => [
    say('passes-on', { ...f, command: shortCommand(f.command) }),
    say('only-leader-takes', f),
  ],
  'client-answered': (f: Of<'client-answered'>) => {
    const { answer } = f;
    if ('index' in answer) {
      const values = { ...f, index: answer.index };
      return answer.result === null
        ? [say('answers-no-value', values)]
        : [say('answers-value', { ...values, result: answer.result })];
    }
    if ('failure' in answer) {
      if (answer.failure === 'connection-refused') {
        return [say('client-finds-nothing', f), say('nobody-took', f)];
      }
      return answer.failure === 'timed-out'
        ? [say('client-gives-up', f), say('no-answer-in-time', f), say('may-still-happen', f)]
        : [say('client-connection-broke', f), say('client-cannot-know', f)];
    }
    switch (answer.error) {
      case 'no-leader':
        return [say('answers-no-leader', f)];
      case 'not-leader':
        return [say('answers-not-leader', f)];
      case 'overwritten':
        return [say('answers-overwritten', f), say('was-overwritten', f)];
      case 'unreachable':
        return [say('answers-unreachable', f)];
      case 'outcome-unknown':
        return [say('answers-unknown', f), say('may-have-happened', f)];
      case 'transferring':
        return [say('answers-transferring', f)];
      case 'old-sequence':
        return [say('answers-old-sequence', f)];
    }
  },
};
