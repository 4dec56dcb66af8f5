import type { RequestResult } from '../../teaching/episodes/request-result.js';
import { readResultPhrase } from './read-results.js';
import { phrase } from '../phrases.js';
import { commandInSentence } from '../short-command-formats.js';
import { withReadCommand } from './phrase-parts.js';

type ResultOf<Kind extends RequestResult['kind']> = Extract<RequestResult, { kind: Kind }>;

const READ_REASONS = {
  committed: 'read-was-logged',
  'read-confirmed': 'read-was-confirmed',
  'read-by-lease': 'read-had-lease',
  'read-locally': 'read-was-local',
} as const;

/** Phrases about the result of a request: a title, then its reason. */
export const requestOutcomePhrases = {
  committed: (outcome: ResultOf<'committed'>) => {
    const write = { ...outcome, command: commandInSentence(outcome.command) };
    return [
      phrase(outcome.isLastOfSeveral ? 'writes-committed' : 'write-committed', write),
      ...(outcome.isSafe
        ? [phrase('write-is-safe', { ...write, count: outcome.isLastOfSeveral ? 2 : 1 })]
        : []),
    ];
  },
  read: (outcome: ResultOf<'read'>) => [
    outcome.result === null
      ? phrase('read-answered', withReadCommand(outcome))
      : readResultPhrase(outcome.result),
    ...(outcome.by === null ? [] : [phrase(READ_REASONS[outcome.by], outcome)]),
  ],
  reconfigured: (outcome: ResultOf<'reconfigured'>) => {
    const { leader, voters, learners } = outcome;
    const count = voters.length;
    return [
      phrase('change-committed', { leader, voters, count }),
      learners.length > 0
        ? phrase('learners-only-copy', { leader, learners, count: learners.length })
        : phrase('majority-is-now', { leader, count, needed: outcome.majority }),
    ];
  },
  blocked: ({ leader, command, index, key, reason }: ResultOf<'blocked'>) => [
    key === null
      ? phrase('write-blocked', { leader, index, command: commandInSentence(command) })
      : phrase('read-blocked', withReadCommand({ leader, key })),
    phrase(reason === 'no-replies' ? 'replies-are-lost' : 'majority-out-of-reach', { leader }),
  ],
};
