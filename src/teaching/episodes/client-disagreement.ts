import { ageOf } from '../../core/history/event-age.js';
import type { Moment, TimedFact } from '../../core/history/moment.js';
import { RETRY_WINDOW_MS } from '../../core/history/tracked-client-requests.js';
import { keyReadBy } from '../../core/history/read-results.js';
import { wasEverCommitted } from '../../core/safety/safety-state.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { isIntegerText } from '../../core/kv/command.js';
import { recentFacts } from '../explain/recent-facts.js';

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

/** One attempt by a client to write. */
interface WriteAttempt {
  readonly request: FactOfKind<'client-asked'>;
  readonly event: number;
  readonly retryOf: WriteAttempt | undefined;
  end?: { readonly ageMs: number; readonly answer: FactOfKind<'client-answered'>['answer'] };
  committedIndex?: number;
}

/**
 * The number of recent client facts searched. The limit keeps the cost of a headline independent of the number of
 * requests.
 */
const MAX_CLIENT_FACTS = 60;

export const isClientTimeout = (fact: Fact): boolean =>
  fact.kind === 'client-answered' &&
  'failure' in fact.answer &&
  fact.answer.failure === 'timed-out';

const hasFailed = ({ end }: WriteAttempt): boolean => end !== undefined && !('index' in end.answer);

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
  addCommittedIndexes(moment, attempts);
  const found = attempts.flatMap((attempt): readonly ClientDisagreement[] => {
    const { request, end, committedIndex: index } = attempt;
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

const countCommitted = (attempt: WriteAttempt | undefined): number =>
  attempt === undefined
    ? 0
    : Number(attempt.committedIndex !== undefined) + countCommitted(attempt.retryOf);

/** Lists the latest writes, oldest first. Automatic requests are left out. */
function recentAttempts(moment: Moment): readonly WriteAttempt[] {
  const { clientFacts, world } = moment;
  const attempts: WriteAttempt[] = [];
  const facts: readonly TimedFact[] = clientFacts.slice(
    Math.max(1, clientFacts.length - MAX_CLIENT_FACTS),
  );
  for (const { fact, at, event, isAutomatic } of facts) {
    if (event > world.events) break;
    const ageMs = ageOf({ at, event }, moment);
    if (fact.kind === 'client-asked' && !isAutomatic && keyReadBy(fact.command) === null)
      attempts.push({ request: fact, event, retryOf: findRetried(attempts, fact, ageMs) });
    if (fact.kind !== 'client-answered') continue;
    const attempt = attempts.find(({ request }) => request.call === fact.call);
    if (attempt !== undefined) attempt.end ??= { ageMs, answer: fact.answer };
  }
  return attempts;
}

/**
 * Returns the earlier write that a new request retries, or undefined if the request is not a retry. A request counts as
 * a retry if the client's last attempt at the same command failed. If other writes were sent after that attempt, the
 * failure must also be at most `RETRY_WINDOW_MS` old.
 */
function findRetried(
  attempts: readonly WriteAttempt[],
  { command, client }: FactOfKind<'client-asked'>,
  ageMs: number,
): WriteAttempt | undefined {
  const same = attempts.findLast(
    ({ request }) => request.command === command && request.client === client,
  );
  if (same?.end === undefined || !hasFailed(same)) return undefined;
  return same === attempts.at(-1) || same.end.ageMs - ageMs <= RETRY_WINDOW_MS ? same : undefined;
}

/**
 * Sets `committedIndex` on the attempts that were committed. Each committed entry is matched to the latest earlier
 * attempt with the same command.
 */
function addCommittedIndexes(moment: Moment, attempts: readonly WriteAttempt[]): void {
  for (const { fact, event, isAutomatic } of recentFacts(moment, (attempts[0]?.event ?? 1) - 1)) {
    if (fact.kind !== 'entry-stored' || isAutomatic) continue;
    if (!wasEverCommitted(moment.safety, fact.index, fact)) continue;
    const attempt = attempts.findLast(
      (one) =>
        one.event <= event &&
        one.request.command === fact.command &&
        one.committedIndex === undefined,
    );
    if (attempt !== undefined) attempt.committedIndex = fact.index;
  }
}
