import type { Moment } from '../../../core/history/moment.js';
import {
  findClientDisagreement,
  type ClientDisagreement,
} from '../../episodes/client-disagreement.js';
import { findSideEffects } from '../../episodes/side-effects.js';
import { recentFacts } from '../../explain/recent-facts.js';
import { because, namedEntries } from '../reason.js';

/**
 * Lists what the commits from the event `since` on have meant for other writes and for clients. For example, a new leader's
 * first commit can get "The older write x = 9 is lost: it was never committed, and S4 does not have it."
 */
export function listCommitReasons(moment: Moment, since: number) {
  const facts = Array.from(recentFacts(moment, since - 1), ({ fact }) => fact);
  const disagreement = findClientDisagreement(moment, facts);
  const effects = [...findSideEffects(moment, { event: since })];
  const older = effects.find((effect) => effect.kind === 'older-writes');
  const retry = effects.find((effect) => effect.kind === 'retry-skipped');
  const { lost = [], committed = [], node: leader = '' } = older ?? {};
  return [
    disagreement?.kind === 'repeated' && repeatedWriteReason(disagreement),
    retry && because('retry-was-skipped', retry),
    lost.length > 0 &&
      because(lost.length === 1 ? 'older-write-lost' : 'older-writes-lost', {
        ...namedEntries(lost),
        leader,
      }),
    committed.length > 0 &&
      because(committed.length === 1 ? 'older-write-committed' : 'older-writes-committed', {
        ...namedEntries(committed),
        leader,
      }),
    disagreement?.kind === 'unconfirmed' && because('client-unaware', disagreement),
  ];
}

function repeatedWriteReason(write: Extract<ClientDisagreement, { kind: 'repeated' }>) {
  const { command, index, earlier, result } = write;
  const [verb, key = '', amount = ''] = command.split(' ');
  return verb === 'ADD' && earlier === 1 && result !== null
    ? because('added-twice', { index, key, result, once: `${BigInt(result) - BigInt(amount)}` })
    : because('executed-again', write);
}
