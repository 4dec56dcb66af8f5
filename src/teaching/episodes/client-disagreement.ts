import type { Moment } from '../../core/history/moment.js';
import { keyReadBy } from '../../core/history/read-results.js';
import { wasEverCommitted } from '../../core/safety/safety-state.js';
import type { Fact } from '../../core/simulation/facts.js';
import { isIntegerText } from '../../core/kv/command.js';
import { latestActionOrWinOf } from '../../core/history/record/run-record.js';
import { recentFacts } from '../explain/recent-facts.js';
import { hasFailed, recentCalls, type ClientCall } from '../../core/history/record/client-calls.js';

/**
 * A committed write whose result differs from what its client believes. Either the client got no confirmation, or the
 * write was executed more than once.
 */
export type ClientDisagreement = { readonly command: string; readonly index: number } & (
  | { readonly kind: 'unconfirmed' }
  | {
      readonly kind: 'repeated';
      /** The number of earlier attempts that were executed too. */
      readonly earlier: number;
      /** The value that the client received, if it is an integer. */
      readonly result: string | null;
    }
);

/**
 * Finds an unconfirmed or repeated write among the entries that these facts commit for the first time. A repeated write
 * takes priority.
 */
export function findClientDisagreement(
  moment: Moment,
  facts: readonly Fact[],
): ClientDisagreement | null {
  const commits = facts.filter((fact) => fact.kind === 'committed');
  const attempts = commits.length === 0 ? [] : recentAttempts(moment);
  if (!attempts.some(hasFailed) || moment.safety.violations.length > 0) return null;
  const indexes = findCommittedIndexes(moment, attempts);
  const countCommitted = (attempt: ClientCall | null): number =>
    attempt === null
      ? 0
      : Number(indexes.has(attempt.request.call)) + countCommitted(attempt.retryOf);
  const found = attempts.flatMap((attempt): readonly ClientDisagreement[] => {
    const { request, end } = attempt;
    const index = indexes.get(request.call);
    if (index === undefined) return [];
    const { node: firstLeader, entry } = moment.safety.committed.at(index);
    if (!commits.some(({ node, from, to }) => node === firstLeader && from < index && index <= to))
      return [];
    const write = { command: request.command, index };
    const earlier = entry.session === undefined ? countCommitted(attempt.retryOf) : 0;
    const value = end && 'index' in end.answer ? end.answer.result : null;
    const result = value !== null && isIntegerText(value) ? value : null;
    if (earlier > 0) return [{ ...write, kind: 'repeated', earlier, result }];
    const isLastAttempt =
      attempts.findLast((other) => other.request.command === request.command) === attempt;
    return hasFailed(attempt) && isLastAttempt ? [{ ...write, kind: 'unconfirmed' }] : [];
  });
  return found.findLast(({ kind }) => kind === 'repeated') ?? found.at(-1) ?? null;
}

/** Lists the latest writes as of the moment's world, oldest first. Automatic requests are left out. */
function recentAttempts({ record: { calls }, world }: Moment): readonly ClientCall[] {
  const asOfNow = (call: ClientCall): ClientCall =>
    (call.end?.event ?? 0) > world.events ? { ...call, end: null } : call;
  return recentCalls(calls)
    .filter(({ event, isAutomatic }) => event <= world.events && !isAutomatic)
    .filter(({ request }) => keyReadBy(request.command) === null)
    .map(asOfNow);
}

/** Maps calls to their committed indexes. An entry belongs to the latest earlier attempt with the same command. */
function findCommittedIndexes(
  moment: Moment,
  attempts: readonly ClientCall[],
): ReadonlyMap<number, number> {
  const indexes = new Map<number, number>();
  for (const { fact, event, isAutomatic } of recentFacts(moment, (attempts[0]?.event ?? 1) - 1)) {
    if (fact.kind !== 'entry-stored' || isAutomatic) continue;
    if (!wasEverCommitted(moment.safety, fact.index, fact)) continue;
    const attempt = attempts.findLast(
      (one) =>
        one.event <= event &&
        one.request.command === fact.command &&
        !indexes.has(one.request.call),
    );
    if (attempt !== undefined) indexes.set(attempt.request.call, fact.index);
  }
  return indexes;
}

/** Finds an unconfirmed or repeated client write among the entries committed since the last action or election. */
export function findLatestClientDisagreement(moment: Moment): ClientDisagreement | null {
  const start = latestActionOrWinOf(moment.record);
  const facts = Array.from(recentFacts(moment, start - 1), ({ fact }) => fact);
  return findClientDisagreement(moment, facts);
}
