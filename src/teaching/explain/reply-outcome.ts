import type { RpcPath } from '../../core/raft/messages.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { does } from '../../core/history/fact-traits.js';
import { rpcs, type Expected } from './rpcs.js';
import { decisionOf } from './rpc-decision.js';

/** The expected reaction of a request's sender, from the reply itself and from the facts of the request's arrival. */
export function expectedOf(exchange: Exchange, facts: readonly Fact[]): Expected {
  if (exchange.lost !== null) return { says: 'nothing' };
  if (exchange.path !== '/request') return expectedBy(exchange);
  if (exchange.reply !== null) return { says: 'done' };
  const { kind } = decisionOf(facts) ?? {};
  if (kind === 'read-taken' || kind === 'read-waits') return { says: 'not-confirmed' };
  return { says: kind === 'entry-stored' ? 'not-committed' : 'not-passed-on' };
}

function expectedBy<Path extends RpcPath>({ path, reply, request }: Exchange<Path>): Expected {
  const body = reply?.body ?? null;
  if (body === null) return { says: 'nothing' };
  if (body.term > request.term) return { says: 'later-term', term: body.term };
  return rpcs[path].expected(body, request);
}

/** The reaction to a reply; empty if the reply contained nothing new. */
export function consequencesOf(facts: readonly Fact[]): readonly Fact[] {
  return facts.filter(
    (fact) =>
      does(fact, 'reacts') &&
      !(fact.kind === 'append-acknowledged' && fact.matchIndex === fact.before),
  );
}

/** A field that differs from the previous request. */
export interface Difference {
  readonly field: string;
  readonly before: string;
  readonly now: string;
}

/** The differences between a request and the previous one. For entries, only their number is compared. */
export function differencesOf(exchange: Exchange, before: Exchange | null): readonly Difference[] {
  if (before === null || before.path !== exchange.path) return [];
  const earlier = Object.entries(before.request) as readonly (readonly [string, unknown])[];
  return earlier.flatMap(([field, value]) => {
    const present: unknown = Reflect.get(exchange.request, field);
    if (JSON.stringify(value) === JSON.stringify(present)) return [];
    return [{ field, before: shortened(value), now: shortened(present) }];
  });
}

function shortened(value: unknown): string {
  if (Array.isArray(value)) return `[${value.length}]`;
  return value instanceof Object ? '{…}' : String(value);
}
