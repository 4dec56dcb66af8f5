import type { Numbered } from '../raft/log.js';
import type { NodeId } from '../raft/node.js';
import { wayOf } from '../server/reads.js';
import { sessionOf } from '../server/state.js';
import type { ClientReply, ClientRequest } from '../server/server.js';
import { CALL_TIMEOUT, CLIENT, type Failure } from '../simulation/exchange.js';
import { rulesOf, type World } from '../simulation/world.js';
import type { Moment, Told } from './moment.js';
import { MARKS } from './fact-traits.js';

/** A client of the cluster, with its request and the result so far. */
export interface Client {
  /** Counted from 0, in order of arrival. */
  readonly number: number;
  readonly call: number;
  readonly node: NodeId;
  readonly command: string;
  readonly askedAt: number;
  /** Number of attempts at this request. */
  readonly tries: number;
  /** Its own name and number, in a cluster with sessions. */
  readonly session?: Numbered;
  /** Set for a read that needs no log entry. */
  readonly skipsLog?: true;
  /** Null while it waits. */
  readonly end: End | null;
}

/** The end of a call, with its time in ms. */
export interface End {
  readonly at: number;
  readonly answer: 'done' | Refusal | { readonly failure: Failure };
  /** The state machine's result, after a success. */
  readonly result?: string | null;
}

type Refusal = Exclude<ClientReply, { index: number }>;

/** In simulated time, which is shown slowed down. */
const STAYS = 150;
/** Time in ms within which the same request after a failure counts as the same client. */
const COMES_BACK = 1500;

/**
 * The clients at each node, in order of arrival: those that wait, and those that finished in the last `visibleMs`.
 * Derived from open calls and recent events, so that a moment always shows the same clients.
 */
export function clientsOf(
  { world, feed, answers, timeline }: Moment,
  stays: number = STAYS,
): readonly Client[] {
  const calls = world.exchanges.filter(({ from }) => from === CLIENT);
  const open = new Set(calls.map(({ id }) => id));
  const since = calls.reduce(
    (first, { sentAt }) => Math.min(first, sentAt),
    world.time - CALL_TIMEOUT - COMES_BACK,
  );
  const news = newsSince(feed, since);
  const asked = news.filter(({ fact }) => fact.kind === 'client-asked').length;
  const before = (timeline.marks[MARKS.indexOf('request')]?.length ?? asked) - asked;
  const all = [...news, ...newsSince(answers, since)].toSorted((a, b) => a.event - b.event);
  return clientsIn(all, before, world)
    .map((client) => ({ ...client, end: open.has(client.call) ? null : endOf(client) }))
    .filter(({ end }) => end === null || world.time - end.at < stays);
}

/** Events of the current cluster since a time, oldest first. */
function newsSince(feed: Moment['feed'], since: number): readonly Told[] {
  let first = feed.length + 1;
  while (first > 1 && feed.at(first - 1).at >= since) {
    if (feed.at(first - 1).fact.kind === 'cluster-begun') break;
    first--;
  }
  return feed.slice(first);
}

/** The calls in these facts, numbered after the earlier ones. */
function clientsIn(news: readonly Told[], before: number, world: World): readonly Client[] {
  const rules = rulesOf(world);
  const clients = new Map<number, Client>();
  /** The latest attempt with each name and number. */
  const numbered = new Map<string, Client>();
  /** The client that failed last with each command. */
  const failed = new Map<string, Client>();
  let number = before;
  for (const { at, fact } of news) {
    if (fact.kind === 'client-asked') {
      const { call, node, command, read } = fact;
      const session = rules.hasSessions() ? sessionIn(fact) : null;
      const key = session && `${session.sequence} ${session.client}`;
      const last = failed.get(command);
      const isBack = last?.end && at - last.end.at <= COMES_BACK;
      const again = key === null ? (isBack ? last : undefined) : numbered.get(key);
      if (again !== undefined) clients.delete(again.call);
      failed.delete(command);
      const client: Client = {
        number: again?.number ?? number,
        call,
        node,
        command,
        askedAt: at,
        tries: 1 + (again?.tries ?? 0),
        end: null,
        ...(session && { session }),
        ...(wayOf(command, read, rules) !== 'log' && { skipsLog: true }),
      };
      clients.set(call, client);
      if (key !== null) numbered.set(key, client);
      number++;
    } else if (fact.kind === 'client-answered') {
      const { call, answer } = fact;
      const client = clients.get(call);
      if (client?.end !== null) continue;
      const end: End =
        'index' in answer ? { at, answer: 'done', result: answer.result } : { at, answer };
      clients.set(call, { ...client, end });
      if (end.answer !== 'done') failed.set(client.command, { ...client, end });
    }
  }
  return [...clients.values()];
}

const sessionIn = ({ client, sequence }: ClientRequest): Numbered | null =>
  client === undefined || sequence === undefined ? null : { client, sequence };

/** The numbered requests to the current cluster since a time in ms, oldest first. */
export function numberedSince(
  { feed }: Moment,
  since: number,
): readonly (Numbered & { readonly command: string })[] {
  return newsSince(feed, since).flatMap(({ fact }) => {
    if (fact.kind !== 'client-asked') return [];
    const session = sessionIn(fact);
    return session === null ? [] : { ...session, command: fact.command };
  });
}

/**
 * The name and number for a user's next command. A client has one open command at a time (D§6.3), so this is the first
 * that neither waits nor has scripted commands to come.
 */
export function nextSession(moment: Moment): Numbered {
  const { agenda, servers } = moment.world;
  const busy = new Set([
    ...clientsOf(moment, 0).map(({ session }) => session?.client),
    ...agenda.map(({ command }) => (command.do === 'request' ? command.client : undefined)),
  ]);
  let free = 1;
  while (busy.has(`C${free}`)) free++;
  const client = `C${free}`;
  // Real servers also remember requests from before the page was attached.
  const used = [
    ...numberedSince(moment, 0).filter((one) => one.client === client),
    ...servers.flatMap(({ sessions }) => sessionOf(sessions, client) ?? []),
  ];
  return { client, sequence: 1 + used.reduce((most, { sequence }) => Math.max(most, sequence), 0) };
}

const endOf = ({ end, askedAt }: Client): End => end ?? { at: askedAt, answer: 'done' };
