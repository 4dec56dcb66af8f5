import type { ClientDisagreement } from '../../teaching/episodes/client-disagreement.js';
import type {
  ElectionCause,
  SettingCausingElections,
} from '../../teaching/episodes/election-cause.js';
import { phrase } from '../phrases.js';
import { withShortCommand } from './phrase-parts.js';

/** Says why an election is under way, or why elections keep coming. */
export function electionCausePhrase(cause: ElectionCause | SettingCausingElections) {
  switch (cause.kind) {
    case 'equal-timeouts':
    case 'close-timeouts':
      return phrase(cause.kind, { min: cause.min, spread: cause.max - cause.min });
    case 'slow-heartbeats':
      return phrase(cause.interval > cause.max ? 'slow-heartbeats' : 'tight-heartbeats', cause);
    case 'slow-votes':
      return phrase(cause.kind, cause);
    case 'slow-link':
      return phrase(cause.kind, cause);
    case 'fast-clock':
      return phrase(cause.kind, cause);
    case 'lossy-network':
      return phrase(cause.kind, cause);
    case 'timed-out-first':
      return phrase(cause.kind, cause);
    case 'random-timeouts':
      return phrase(cause.kind, cause);
  }
}

/** Describes a mismatch between what happened to a write and what its client knows. */
export function clientDisagreementPhrases(disagreement: ClientDisagreement | null) {
  if (disagreement === null) return [];
  if (disagreement.kind === 'unconfirmed')
    return [phrase('client-unaware', withShortCommand(disagreement))];
  const { command, index, earlier, result } = disagreement;
  const [verb, key = '', amount = ''] = command.split(' ');
  const hasSum = verb === 'ADD' && earlier === 1 && result !== null;
  return [
    hasSum
      ? phrase('added-twice', { index, key, result, once: `${BigInt(result) - BigInt(amount)}` })
      : phrase('executed-again', withShortCommand(disagreement)),
    phrase('sessions-prevent-repeat', { index }),
  ];
}

export const noOpCommittedPhrase = (leader: string) => phrase('no-op-committed', { leader });

/** Recalls a win. The sentence stays true after the winner has lost its place. */
export const earlierWinPhrase = (win: { readonly node: string; readonly term: number }) =>
  phrase('was-elected-in', win);
