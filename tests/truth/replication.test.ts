// @module-tag slow
/*
 * Compares the Replication view with a ledger of the run's messages. The ledger uses only the bodies of the messages and
 * the servers' variables, and none of the facts from which the view is built.
 */
import { expect, it } from 'vitest';
import { findRecordOwner, recordOf } from '../../src/app/diagrams/replication/records.js';
import {
  stripRequestOf,
  stripResultOf,
  type SenderConclusion,
} from '../../src/app/diagrams/replication/strip-content.js';
import {
  firstMomentOfWorld,
  momentFromNextWorld,
  type Moment,
} from '../../src/core/history/moment.js';
import { CAPABILITY_NAMES } from '../../src/core/raft/capabilities.js';
import type { Exchange } from '../../src/core/simulation/exchange.js';
import type { World } from '../../src/core/simulation/world.js';
import { enReplication as words } from '../../src/i18n/en/replication.js';
import { enVerdicts } from '../../src/i18n/en/verdicts.js';
import { annotateEvent } from '../../src/teaching/annotations/annotate-event.js';
import { highlightOfEvents } from '../../src/teaching/annotations/highlight.js';
import { discussedExchangesOf } from '../../src/teaching/replication/discussed-exchange.js';
import {
  followMessage,
  type FollowedMessage,
} from '../../src/teaching/replication/followed-message.js';
import { repairTrailOf } from '../../src/teaching/replication/repair-trail.js';
import { runCount } from '../support/sample-size.js';
import { runsOfEveryKind } from './runs.js';

const RUNS = runCount(10, 40);
const MAX_EVENTS = 400;
/** A message is checked at its event, and again this many events later. */
const DELAYS = [0, 3, 12];

const nodeIn = (world: World, id: string) => world.servers.find((server) => server.id === id)!.node;
const exchangeIn = (world: World, id: number) => world.exchanges.find((one) => one.id === id);
const hasBugs = ({ oddities, edits }: World) =>
  Object.keys({ ...oddities.mistakes, ...edits }).length > 0;

function momentsOf(worlds: Iterable<World>): Moment[] {
  const moments: Moment[] = [];
  for (const world of worlds) {
    const last = moments.at(-1);
    const isOtherCluster = world.event.kind === 'command' && world.event.command.do === 'cluster';
    if (world.events > MAX_EVENTS || isOtherCluster) break;
    if (world !== last?.world)
      moments.push(last ? momentFromNextWorld(last, world) : firstMomentOfWorld(world));
  }
  return moments;
}

function endOfLog(world: World, id: string): string {
  const { log } = nodeIn(world, id);
  return `${log.length} ${log.last()?.term ?? log.snapshot?.lastIncludedTerm}`;
}

const statusIn = (world: World, id: string) => world.servers.find((one) => one.id === id)?.status;

/** Returns whether the event that led to a world handed a request to a running server. */
function deliversRequest(before: World, after: World, id: number): boolean {
  const { event } = after;
  const was = exchangeIn(before, id);
  if (was?.phase !== 'request' || statusIn(before, was.to) !== 'up') return false;
  if (event.kind === 'command')
    return event.command.do === 'deliver' && event.command.exchange === id;
  return (
    event.kind === 'message' && event.exchange.id === id && !was.lost && was.arrivesAt <= after.time
  );
}

/** Returns whether the event that led to a world handed a reply to a caller that was waiting for it. */
function deliversReply(before: World, after: World, id: number): boolean {
  const { event } = after;
  const { reply, abandoned, lost, held, from } = exchangeIn(before, id) ?? {};
  if (reply?.body == null || abandoned || exchangeIn(after, id) !== undefined) return false;
  if (before.servers.find((server) => server.id === from)?.status !== 'up') return false;
  if (event.kind === 'command')
    return event.command.do === 'deliver' && event.command.exchange === id;
  return (
    event.kind === 'message' &&
    event.exchange.id === id &&
    !lost &&
    !held &&
    reply.arrivesAt <= after.time
  );
}

/** Returns the name of a sentence in a table of them. */
const fateOf = (table: Record<string, (server: string) => string>, server: string, text: unknown) =>
  Object.keys(table).find((fate) => table[fate]!(server) === text);

/** Returns the fates that the strip has named. */
function checkStrip(message: FollowedMessage, worlds: readonly World[]): string[] {
  const { id, from, to, path } = message.exchange;
  const states = worlds.flatMap((world) => exchangeIn(world, id) ?? []);
  const [{ request }, last] = [states[0]!, states.at(-1)!];
  const { checked, entries, leaderCommit } = stripRequestOf(message, false);
  expect(checked === null).toBe(path === '/request' || path === '/timeout_now');
  expect(request).toMatchObject({
    ...(checked && {
      [`${checked.field}Index`]: checked.index,
      [`${checked.field}Term`]: checked.term,
    }),
    ...('entries' in request && { entries, leaderCommit }),
  });

  const { atReceiver, atSender } = stripResultOf(message, { strip: words, verdicts: enVerdicts });
  const body: Record<string, unknown> | null = last.reply?.body ? { ...last.reply.body } : null;
  const arrival = worlds.findIndex(
    (world, i) => i > 0 && deliversRequest(worlds[i - 1]!, world, id),
  );
  const hasArrived = arrival > 0 || body !== null;
  const knows = worlds.some((world, i) => i > 0 && deliversReply(worlds[i - 1]!, world, id));
  const now = exchangeIn(worlds.at(-1)!, id);
  const wasDown = (server: string) =>
    worlds.some((world) => world.time >= last.sentAt && statusIn(world, server) === 'down');
  // A copy of a connection error comes after the crash.
  const hasFailed = wasDown(to) || states[0]!.reply?.failure != null;
  const requestFates: Record<string, boolean> = {
    sent: now?.phase === 'request' && !now.held && statusIn(worlds.at(-1)!, to) !== 'down',
    down: now?.phase === 'request' && statusIn(worlds.at(-1)!, to) === 'down',
    held: now?.phase === 'request' && statusIn(worlds.at(-1)!, to) === 'paused',
    lost: !hasArrived && last.lost !== null,
    'was-down': !hasArrived && hasFailed,
    crashed: body === null && hasFailed,
    received: hasArrived && path === '/request',
  };
  const replyFates: Record<string, boolean> = {
    sent: now?.phase === 'reply' && body !== null && !now.held,
    held: now?.phase === 'reply' && statusIn(worlds.at(-1)!, from) === 'paused',
    lost: body !== null && !knows && last.lost !== null,
    crashed: hasArrived && !knows && (wasDown(from) || states[0]!.abandoned),
    'gave-up': hasArrived && !knows && worlds.at(-1)!.time >= last.sentAt + 1000,
    received: knows,
    none: body === null && typeof atReceiver === 'string',
  };
  const requestFate = fateOf(words.request, to, atReceiver);
  const replyFate =
    typeof atSender === 'string' ? (fateOf(words.reply, from, atSender) ?? 'none') : 'received';
  expect([requestFate, requestFate ? requestFates[requestFate] : hasArrived]).toEqual([
    requestFate,
    true,
  ]);
  expect([replyFate, replyFates[replyFate]]).toEqual([replyFate, true]);

  const isAccepted = typeof atReceiver === 'string' ? undefined : atReceiver.isAccepted;
  expect(isAccepted).toBe(body?.['success'] ?? body?.['voteGranted'] ?? isAccepted);
  const isPast =
    typeof atReceiver !== 'string' && /^(?:accepted|rejected|voted)/.test(atReceiver.decision);
  const hasChanged = arrival > 0 && endOfLog(worlds[arrival]!, to) !== endOfLog(worlds.at(-1)!, to);
  expect(isPast).toBe(hasChanged && isAccepted !== undefined && path !== '/request');
  if (typeof atReceiver !== 'string') {
    const { isAccepted: _, ...parts } = atReceiver;
    if (arrival > 0 && !hasBugs(worlds[arrival]!))
      checkReasons(Object.values(parts).join(), last, worlds[arrival - 1]!, worlds[arrival]!);
  }
  if (typeof atSender !== 'string') checkConclusion(atSender, last, worlds);
  return [`request ${requestFate}`, `reply ${replyFate}`];
}

/** Checks the sender's conclusions that are not verdicts of the logs. */
function checkConclusion(
  { conclusion: text, reason = '' }: SenderConclusion,
  { from, to, id }: Exchange,
  worlds: readonly World[],
): void {
  const at = worlds.findIndex((world, i) => i > 0 && deliversReply(worlds[i - 1]!, world, id));
  const { leadership } = nodeIn(worlds[at]!, from);
  // A count belongs to the picture beside it, and not to the moment of the reply.
  const now = nodeIn(worlds.at(-1)!, from);
  const { log, currentTerm, commitIndex } = nodeIn(worlds[at]!, from);
  const earlier = nodeIn(worlds[at - 1]!, from).leadership;
  const [confirmed, older] = [/already confirmed entry (\d+)/, /entry (\d+) is from an older/].map(
    (pattern) => Number(pattern.exec(reason)?.[1]),
  );
  if (text === words.ignoresReply) expect(leadership?.matchIndex).toEqual(earlier?.matchIndex);
  if (reason === words.earlierAttempt) expect(leadership?.nextIndex).toEqual(earlier?.nextIndex);
  if (confirmed) expect(earlier?.matchIndex[to]).toBe(confirmed);
  if (older) expect(log.at(older).term < currentTerm && commitIndex < older).toBe(true);
  if (reason.includes('now counts'))
    expect(now.leadership?.matchIndex).toEqual(leadership?.matchIndex);
  const votes = /has (\d+) of the (\d+) votes/.exec(text);
  if (text.startsWith('wins'))
    expect([nodeIn(worlds[at - 1]!, from).leadership, leadership !== null]).toEqual([null, true]);
  if (votes && !hasBugs(worlds[at]!) && worlds[at]!.capabilities.length === 0)
    expect(votes.slice(1).map(Number)).toEqual([
      now.candidacy?.granted.length,
      Math.floor(worlds[at]!.servers.length / 2) + 1,
    ]);
}

/** Checks the numbers in a decision against the receiver's log, before and after the request. */
function checkReasons(text: string, { to, request }: Exchange, before: World, after: World): void {
  const [{ log }, now] = [nodeIn(before, to), nodeIn(after, to)];
  const fields = request as unknown as Record<string, number>;
  const previous = fields['prevLogIndex']!;
  const end = previous + ('entries' in request ? request.entries.length : 0);
  const termAt = (index: number) =>
    index === log.start ? (log.snapshot?.lastIncludedTerm ?? 0) : log.at(index).term;
  const claims: readonly (readonly [RegExp, (...numbers: number[]) => boolean])[] = [
    [
      /no matching entry (\d+)/,
      (index) =>
        index === previous && (index > log.length || termAt(index) !== fields['prevLogTerm']),
    ],
    [/voted yes/, () => now.votedFor === (request as { candidateId: string }).candidateId],
    [/lacks entry (\d+)/, (index) => index === previous && index > log.length],
    [
      /term (\d+) here, term (\d+)/,
      (own, sent) => own === termAt(previous) && sent === fields['prevLogTerm'] && own !== sent,
    ],
    [
      /entry (\d+) has term (\d+) in both/,
      (index, term) => index === previous && termAt(index) === term,
    ],
    [/deletes entries (\d+)–(\d+)/, (first, last) => first > previous && last === log.length],
    [/stores entr\w+ (?:\d+–)?(\d+)/, (last) => last === now.log.length && now.log !== log],
    [/(\d+) (?:is|are) committed/, (index) => index === now.commitIndex],
    [
      /commits less than (\d+)/,
      (sent) => sent === fields['leaderCommit'] && now.commitIndex < sent,
    ],
    [/proven only up to (\d+)/, (index) => index === end && index === now.commitIndex],
    [/no match is proven/, () => end === 0],
    [
      /keeps entr\w+ (\d+)/,
      (first) => first === end + 1 && now.log.length === log.length && first <= log.length,
    ],
    [
      /commitIndex stays at (\d+)/,
      (index) => index === now.commitIndex && index === nodeIn(before, to).commitIndex,
    ],
    [/term is over/, () => fields['term']! < now.currentTerm],
    [
      /does not need the snapshot/,
      () => now.log === log && fields['lastIncludedIndex']! <= now.commitIndex,
    ],
    [
      /starts an election/,
      () => now.votedFor === to && now.currentTerm > nodeIn(before, to).currentTerm,
    ],
    [
      /ends in term (\d+), S\d in term (\d+)/,
      (sent, own) => sent === fields['lastLogTerm'] && own === termAt(log.length),
    ],
  ];
  const wrong = claims.filter(([pattern, holds]) => {
    const numbers = pattern.exec(text)?.slice(1).map(Number);
    return numbers !== undefined && !holds(...numbers);
  });
  expect(wrong.map(([pattern]) => `${pattern} in "${text}"`)).toEqual([]);
}

/** Lists the values of a leader's nextIndex in its latest unbroken fall. */
function latestFallOf(worlds: readonly World[], { from, to }: Exchange): readonly number[] {
  let fall: number[] = [];
  let before: number | undefined;
  for (const world of worlds) {
    const { leadership } = nodeIn(world, from);
    // A follower that has been removed has no nextIndex, but its repair has still happened.
    const next = leadership?.nextIndex[to];
    if (leadership === null) fall = [];
    else if (before !== undefined && next !== undefined && next < before)
      fall = [...(fall.at(-1) === before ? fall : [before]), next];
    before = next;
  }
  return fall;
}

function checkTrail(message: FollowedMessage, moment: Moment, worlds: readonly World[]): number {
  const { exchange } = message;
  const [trail, fall] = [repairTrailOf(moment, exchange), latestFallOf(worlds, exchange)];
  const isLatestAttempt =
    exchange.path === '/append_entries' &&
    exchange.request.term === nodeIn(moment.world, exchange.from).currentTerm &&
    exchange.request.prevLogIndex + 1 === fall.at(-1);
  expect(trail).toBeOneOf(isLatestAttempt ? [fall] : [fall, []]);
  return trail.length;
}

/** Checks that the records are the sender's, that each rests on a reply, and that a commit marks a majority. */
function checkRecords(before: World, moment: Moment, { from, to, id, request }: Exchange): void {
  const { world } = moment;
  const sender = nodeIn(world, from);
  if (sender.leadership === null || nodeIn(before, from).leadership === null) return;
  const owner = findRecordOwner(world, null, from)!;
  expect(owner.id).toBe(from);
  const event = annotateEvent(before, moment);
  const matchOf = (server: string) =>
    recordOf(owner, server, 'matchIndex', event && highlightOfEvents(event));
  const { value, mark } = matchOf(to);
  const isConfirmed = mark === 'changed' && value !== undefined && deliversReply(before, world, id);
  const isWrong =
    isConfirmed && 'entries' in request && value !== request.prevLogIndex + request.entries.length;
  expect(isWrong, `matchIndex ${value}`).toBe(false);
  const counted = world.servers
    .map((server) => matchOf(server.id))
    .filter((one) => one.mark === 'counted');
  const hasCommitted = sender.commitIndex > nodeIn(before, from).commitIndex;
  expect(
    counted.filter((one) => !hasCommitted || one.value! <= nodeIn(before, from).commitIndex),
  ).toEqual([]);
  if (!hasCommitted || world.capabilities.length > 0) return;
  expect(counted.length).toBeGreaterThan(world.servers.length / 2);
}

it(
  'The strip, the records and the trail agree with the messages of every run',
  { timeout: 600_000 },
  () => {
    const seen = new Set<string>();
    for (const run of runsOfEveryKind(RUNS)) {
      const moments = momentsOf(run.worlds);
      const worlds = moments.map(({ world }) => world);
      const past = {
        at: (events: number) => moments[events]!,
        peek: ({ world }: Moment) => moments[world.events + 1]!,
        atTime: (time: number) => moments.findLast(({ world }) => world.time <= time)!,
      };
      const isCorrect = !worlds.some(hasBugs);
      for (let event = 1; event < moments.length; event++) {
        const [before, moment] = [worlds[event - 1]!, moments[event]!];
        const [exchange] = discussedExchangesOf(before, moment.world);
        if (exchange === undefined) continue;
        const sentIn = worlds.findIndex((world) => exchangeIn(world, exchange.id));
        const follow = followMessage(past, exchange);
        try {
          if (isCorrect) checkRecords(before, moment, exchange);
          for (const later of DELAYS.flatMap((delay) => moments[event + delay] ?? [])) {
            const [message, soFar] = [follow(later), worlds.slice(0, later.world.events + 1)];
            for (const fate of checkStrip(message, soFar.slice(Math.max(0, sentIn - 1))))
              seen.add(fate);
            if (isCorrect && checkTrail(message, later, soFar) > 2) seen.add('trail');
          }
        } catch (error) {
          throw new Error(`${run.name}, event ${event}`, { cause: error });
        }
        for (const name of [exchange.path, ...before.capabilities]) seen.add(name);
        if (moment.duplicated.includes(exchange.id)) seen.add('duplicated');
        if (before.servers.filter(({ node }) => node.leadership).length > 1)
          seen.add('two leaders');
        const isOvertaken = ({ id, from, to, phase }: Exchange) =>
          id < exchange.id && from === exchange.from && to === exchange.to && phase === 'request';
        if (exchange.reply && before.exchanges.some(isOvertaken)) seen.add('reordered');
      }
    }
    const kinds = [
      'trail',
      'request lost',
      'request down',
      'request held',
      'request was-down',
      'reply lost',
      'reply held',
      'reply crashed',
      '/request',
      '/timeout_now',
      'duplicated',
      'reordered',
      'two leaders',
      '/install_snapshot',
      '/pre_vote',
    ];
    expect([...kinds, ...CAPABILITY_NAMES].filter((kind) => !seen.has(kind))).toEqual([]);
  },
);
