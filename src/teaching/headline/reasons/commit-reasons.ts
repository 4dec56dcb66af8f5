import type { Moment } from '../../../core/history/moment.js';
import { findServer } from '../../../core/simulation/world.js';
import {
  findClientDisagreement,
  type ClientDisagreement,
} from '../../episodes/client-disagreement.js';
import { recentFacts } from '../../explain/recent-facts.js';
import {
  findOlderWrites,
  isAnswerDue,
  listWriteFates,
  listDecidedWrites,
} from '../../episodes/write-fates.js';
import { because, namedEntries } from '../reason.js';

/**
 * Lists what the commits from the event `since` on have meant for other writes and for clients. For example, a new leader's
 * first commit can get "The older write x = 9 is lost: it was never committed, and S4 does not have it."
 */
export function listCommitReasons(moment: Moment, since: number) {
  const timed = [...recentFacts(moment, since - 1)];
  const facts = timed.map(({ fact }) => fact);
  const disagreement = findClientDisagreement(moment, facts);
  const retry = facts
    .filter((fact) => fact.kind === 'duplicate-skipped')
    .find(({ node, first }) => first !== null && findServer(moment.world, node)?.node.leadership);
  const { lost = [], committed = [], leader = '' } = findOlderWrites(moment, timed) ?? {};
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

/** Names the user's older writes, if the commits since an event have saved some of them and lost others. */
export function listSplitFateReasons(moment: Moment, since: number) {
  const lastTerm = moment.safety.committed.last()?.term ?? 0;
  const fates = listDecidedWrites(moment, since - 1)
    .map((fate) => ({ ...fate, writes: fate.writes.filter(({ term }) => term < lastTerm) }))
    .filter(({ writes }) => writes.length > 0);
  return [fates.length > 1 && because('write-fates', { fates })];
}

/** Keeps the user's open writes in view while the title is about elections. */
export function listDueWriteReasons(moment: Moment) {
  const fates = isAnswerDue(moment) ? listWriteFates(moment) : [];
  return [fates.length > 0 && because('write-fates', { fates })];
}

/** Says which of the user's writes are decided and which are not, if there are both. */
export const listMixedFateReasons = (moment: Moment) =>
  listDueWriteReasons(moment).filter((reason) => reason && reason.values.fates.length > 1);

function repeatedWriteReason(write: Extract<ClientDisagreement, { kind: 'repeated' }>) {
  const { command, index, earlier, result } = write;
  const [verb, key = '', amount = ''] = command.split(' ');
  return verb === 'ADD' && earlier === 1 && result !== null
    ? because('added-twice', { index, key, result, once: `${BigInt(result) - BigInt(amount)}` })
    : because('executed-again', write);
}
