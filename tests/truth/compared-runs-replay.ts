/* Works out what happened in one of two compared runs. It reads only server states and raw facts, never the run's record. */
import type { Entry } from '../../src/core/raft/log.js';
import { configurationOf } from '../../src/core/raft/node.js';
import type { RaftServer } from '../../src/core/server/raft-server.js';
import type { Fact, FactOfKind } from '../../src/core/simulation/facts.js';
import type { World } from '../../src/core/simulation/world.js';
import { en } from '../../src/i18n/en/words.js';
import type { ComparedBranch } from '../../src/teaching/comparison/run-pair.js';

/** The last cluster of a run, up to the time `end`. */
export interface Replay {
  readonly worlds: readonly World[];
  readonly end: number;
  /** The names of the violated properties. Other tests check the safety checker. */
  readonly violated: readonly string[];
}

export function replayCluster({ run, branch, offset }: ComparedBranch, to: number): Replay {
  const end = to + offset;
  let moment = run.at(branch, 0);
  let worlds = [moment.world];
  while (run.nextAt(branch, moment) <= end) {
    moment = run.next(branch, moment);
    if (factsOf([moment.world], 'cluster-begun').length > 0) worlds = [];
    worlds.push(moment.world);
  }
  const violated = [...moment.safety.violations].map((one) => en.safety.properties[one.property]);
  return { worlds, end, violated };
}

export type Timed<Kind extends Fact['kind']> = FactOfKind<Kind> & {
  readonly time: number;
  readonly event: number;
};

export const factsOf = <Kind extends Fact['kind']>(
  worlds: readonly World[],
  kind: Kind,
): readonly Timed<Kind>[] =>
  worlds.flatMap(({ time, events, event }) =>
    event.facts
      .filter((fact): fact is FactOfKind<Kind> => fact.kind === kind)
      .map((fact) => ({ ...fact, time, event: events })),
  );

const leadersIn = ({ servers }: World): readonly RaftServer[] =>
  servers
    .filter(({ node }) => node.leadership !== null)
    .toSorted((a, b) => b.node.currentTerm - a.node.currentTerm);

export const newestLeaderIn = (world: World): string | undefined => leadersIn(world)[0]?.id;

const areLinked = ({ cuts }: World, one: string, other: string): boolean =>
  !cuts.includes(`${one}>${other}`) && !cuts.includes(`${other}>${one}`);

/** True if a server can exchange messages with a majority, counting only servers up to a term. */
function reachesMajority(world: World, { id, node, status }: RaftServer, term: number): boolean {
  const answers = (voter: string): boolean =>
    world.servers.some(
      (other) => other.id === voter && other.status === 'up' && other.node.currentTerm <= term,
    ) && areLinked(world, id, voter);
  return (
    status === 'up' &&
    configurationOf(node).voters.every((set) => 2 * set.filter(answers).length > set.length)
  );
}

export const workingLeadersIn = (world: World): readonly string[] =>
  leadersIn(world)
    .filter((leader) => reachesMajority(world, leader, leader.node.currentTerm))
    .map(({ id }) => id);

/** A time without a working leader, with the worlds in it. */
export interface LeaderlessPeriod {
  readonly ms: number;
  readonly worlds: readonly World[];
  /** False if the user delivered a message by hand in it, which skips the message's delay. */
  readonly isTimed: boolean;
}

const hasDelivery = (worlds: readonly World[]): boolean =>
  factsOf(worlds, 'message-delivered').length > 0;

function findLeaderlessPeriods(
  worlds: readonly World[],
  from: number,
  end: number,
): readonly LeaderlessPeriod[] {
  const periods: LeaderlessPeriod[] = [];
  let open: World[] = [];
  function close(time: number, ...closing: World[]): void {
    const [first, ...later] = open;
    if (first !== undefined) {
      const isTimed = !hasDelivery([...later, ...closing]);
      periods.push({ ms: time - Math.max(from, first.time), worlds: open, isTimed });
    }
    open = [];
  }
  for (const world of worlds) {
    if (workingLeadersIn(world).length === 0) open.push(world);
    else close(world.time, world);
  }
  close(end);
  return periods;
}

const isWrite = (command: string): boolean => /^(?:SET|ADD|DEL) /.test(command);

export const serverIn = ({ servers }: World, id: string): RaftServer | undefined =>
  servers.find((server) => server.id === id);

/** Returns a function that lists a server's entries from index 1 on, including those that a snapshot has replaced. */
function createLogReader(worlds: readonly World[]): (server: RaftServer) => readonly Entry[] {
  const replaced = new Map<unknown, readonly Entry[]>();
  const wholeLog = ({ node: { log } }: RaftServer): readonly Entry[] => [
    ...(log.snapshot === null ? [] : replaced.get(log.snapshot.data)!),
    ...log,
  ];
  for (const [i, world] of worlds.entries()) {
    for (const { node } of factsOf([world], 'snapshot-taken')) {
      const { snapshot, start } = serverIn(world, node)!.node.log;
      replaced.set(snapshot!.data, wholeLog(serverIn(worlds[i - 1]!, node)!).slice(0, start));
    }
  }
  return wholeLog;
}

/**
 * Counts the writes that a leader stored, and that no server has at the end. An unconfirmed write is also lost if a leader
 * of a later term has committed a log without it, unless the working leader at the end has it.
 */
function countLostWrites(worlds: readonly World[]): Pick<Account, 'confirmed' | 'unconfirmed'> {
  const wholeLog = createLogReader(worlds);
  const last = worlds.at(-1)!;
  const logs = last.servers.map(wholeLog);
  const leadersLogs = workingLeadersIn(last).map((id) => wholeLog(serverIn(last, id)!));
  const commits = worlds.flatMap((world) =>
    factsOf([world], 'committed').map(({ node, to }) =>
      wholeLog(serverIn(world, node)!).slice(0, to),
    ),
  );
  const confirmations = factsOf(worlds, 'client-answered').flatMap(({ answer, command }) =>
    'index' in answer ? `${answer.index} ${answer.term} ${command}` : [],
  );
  const lost = { confirmed: 0, unconfirmed: 0 };
  for (const { index, term, command } of factsOf(worlds, 'entry-stored')) {
    if (!isWrite(command)) continue;
    const hasIt = (log: readonly Entry[]): boolean =>
      log[index - 1]?.term === term && log[index - 1]?.command === command;
    if (confirmations.includes(`${index} ${term} ${command}`)) {
      if (!logs.some(hasIt)) lost.confirmed++;
      continue;
    }
    const isRuledOut = commits.some((log) => log.at(-1)!.term > term && !hasIt(log));
    if (!logs.some(hasIt) || (isRuledOut && !leadersLogs.some(hasIt))) lost.unconfirmed++;
  }
  return lost;
}

/** Lists what the servers' disks lost when they stopped, such as "S1 log". */
function listDiskLosses(worlds: readonly World[]): ReadonlySet<string> {
  const losses = new Set<string>();
  for (const [i, world] of worlds.slice(1).entries()) {
    for (const { id, status, node } of world.servers) {
      if (status !== 'down') continue;
      const was = serverIn(worlds[i]!, id)!.node;
      const isShorter = node.log.length < was.log.length;
      if (isShorter && node.log.length === 0) losses.add(`${id} log`);
      if (node.currentTerm < was.currentTerm) losses.add(`${id} term`);
      if (isShorter || node.currentTerm < was.currentTerm) losses.add(`${id} data`);
    }
  }
  return losses;
}

/** Lists the running servers to which a leader can send entries, and from which it gets replies. */
function followersInTouch(world: World, leader: RaftServer | undefined): readonly RaftServer[] {
  if (leader?.status !== 'up' || leader.node.leadership === null) return [];
  const members = Object.keys(leader.node.leadership.nextIndex);
  return world.servers.filter(
    ({ id, status }) =>
      id !== leader.id &&
      members.includes(id) &&
      status === 'up' &&
      areLinked(world, leader.id, id),
  );
}

const showsMismatch = (fact: Fact): boolean =>
  fact.kind === 'entries-deleted' ||
  fact.kind === 'snapshot-installed' ||
  (fact.kind === 'append-refused' && fact.reason !== 'stale-term');

/**
 * Returns the longest log repair that ends after an event, in ms. A repair begins when a follower rejects or deletes
 * entries, or when the leader gets in touch with a follower that lacks some. It ends when every follower in touch has
 * the entries that it lacked.
 */
function findSlowestRepair(worlds: readonly World[], afterEvent: number): number | null {
  const wholeLog = createLogReader(worlds);
  const behind = new Map<string, { since: number; length: number; hasStored: boolean }>();
  const times: number[] = [];
  for (const [i, world] of worlds.entries()) {
    const [leader] = leadersIn(world);
    const { kind, facts } = world.event;
    if (i === 0 || leader === undefined || (kind !== 'command' && facts.length === 0)) continue;
    const earlier = serverIn(worlds[i - 1]!, leader.id)!;
    const known = followersInTouch(worlds[i - 1]!, earlier).map(({ id }) => id);
    const followers = followersInTouch(world, leader);
    const isTurningPoint = facts.some((fact) => showsMismatch(fact) || 'by' in fact);
    const has = (follower: RaftServer, length: number): boolean => {
      const last = Math.min(length, leader.node.log.length) - 1;
      return wholeLog(follower)[last]?.term === wholeLog(leader)[last]?.term;
    };
    for (const follower of followers) {
      const { id } = follower;
      const { length } = earlier.node.log;
      const own = facts.filter((fact) => 'node' in fact && fact.node === id);
      const hasSnapshot = own.some((fact) => fact.kind === 'snapshot-installed');
      // A follower that was in touch before may lag, but its entries must not conflict with the leader's.
      const lacksEntries = known.includes(id)
        ? isTurningPoint && !has(follower, follower.node.log.length)
        : !has(follower, length);
      const isBehind = own.some(showsMismatch) || lacksEntries;
      if (isBehind && !behind.has(id))
        behind.set(id, { since: world.time, length, hasStored: false });
      if (behind.has(id))
        behind.get(id)!.hasStored ||=
          hasSnapshot || own.some((fact) => fact.kind === 'append-accepted' && fact.stored > 0);
    }
    const repairs = followers.flatMap((follower) => {
      const repair = behind.get(follower.id);
      return repair === undefined ? [] : { ...repair, isDone: has(follower, repair.length) };
    });
    if (!repairs.every(({ isDone }) => isDone)) continue;
    const starts = repairs.filter(({ hasStored }) => hasStored).map(({ since }) => since);
    if (starts.length > 0 && world.events > afterEvent)
      times.push(world.time - Math.min(...starts));
    behind.clear();
  }
  return times.length === 0 ? null : Math.max(...times);
}

/** What happened in the part of a run that a row describes. Times are in ms. */
export interface Account {
  /** The worlds of that part. The first is the one just before it. */
  readonly worlds: readonly World[];
  /** The leader at the start and the later winners, without immediate repetitions. */
  readonly leaders: readonly string[];
  /** The server that was a working leader all the time, if there is one. */
  readonly steadyLeader: string | undefined;
  readonly durationMs: number;
  readonly elections: number;
  readonly won: number;
  readonly leaderless: readonly LeaderlessPeriod[];
  /** It is null if a period is not timed. */
  readonly leaderlessMs: number | null;
  readonly isLeaderlessAtEnd: boolean;
  /** The numbers of lost writes. */
  readonly confirmed: number;
  readonly unconfirmed: number;
  readonly diskLosses: ReadonlySet<string>;
  readonly violated: readonly string[];
  /** The servers that still act as leader at the end, but cannot reach a majority. */
  readonly cutOff: readonly string[];
  /** The servers that stepped down because no majority replied. */
  readonly resigned: readonly string[];
  readonly requests: number;
  readonly refused: number;
  readonly unanswered: number;
  readonly slowestMs: number | null;
  readonly slowestRepairMs: number | null;
}

/** Sums up a replay from the time `from`. `start` is the index of the last world before that part. */
export function accountOf(replay: Replay, start: number, from: number): Account {
  const worlds = replay.worlds.slice(start);
  const [first, last, events] = [worlds[0]!, worlds.at(-1)!, worlds.slice(1)];
  const wins = factsOf(events, 'became-leader');
  const termsWithoutWinner = new Set(
    factsOf(events, 'election-started').map(({ term }) => term),
  ).difference(new Set(wins.map(({ term }) => term)));
  const leaderless = findLeaderlessPeriods(worlds, from, replay.end);
  return {
    worlds,
    leaders: [newestLeaderIn(first) ?? [], wins.map(({ node }) => node)]
      .flat()
      .filter((id, i, all) => id !== all[i - 1]),
    steadyLeader: workingLeadersIn(last).find((id) =>
      worlds.every(
        (world, i) =>
          workingLeadersIn(world).includes(id) ||
          worlds[i + 1]?.time === Math.max(from, world.time),
      ),
    ),
    durationMs: replay.end - from,
    elections: wins.length + termsWithoutWinner.size,
    won: wins.length,
    leaderless,
    leaderlessMs: leaderless.every(({ isTimed }) => isTimed)
      ? leaderless.reduce((sum, { ms }) => sum + ms, 0)
      : null,
    isLeaderlessAtEnd: workingLeadersIn(last).length === 0,
    ...countLostWrites(replay.worlds),
    diskLosses: listDiskLosses(worlds),
    violated: replay.violated,
    cutOff: leadersIn(last)
      .filter((leader) => leader.status === 'up' && !reachesMajority(last, leader, Infinity))
      .map(({ id }) => id)
      .toSorted(),
    resigned: factsOf(events, 'stepped-down').flatMap(({ rule, node }) =>
      rule === 'check-quorum' ? node : [],
    ),
    ...countRequests(events),
    slowestRepairMs: findSlowestRepair(replay.worlds, first.events),
  };
}

/** After these errors, a client does not know whether its request is carried out. The others are refusals. */
const UNKNOWN_RESULTS: ReadonlySet<string> = new Set([
  'timed-out',
  'connection-reset',
  'unreachable',
  'outcome-unknown',
]);

function countRequests(
  events: readonly World[],
): Pick<Account, 'requests' | 'refused' | 'unanswered' | 'slowestMs'> {
  const answers = new Map(factsOf(events, 'client-answered').map((one) => [one.call, one]));
  const calls = factsOf(events, 'client-asked');
  const deliveries = factsOf(events, 'message-delivered');
  const unsent = events.filter(
    ({ event }) =>
      event.kind === 'command' &&
      event.command.do === 'request' &&
      event.facts.some((fact) => fact.kind === 'command-refused' && fact.reason === 'no-leader'),
  ).length;
  const ended = calls.flatMap(({ call, time, event }) => {
    const reply = answers.get(call);
    if (reply === undefined) return [];
    const isTimed = !deliveries.some((one) => one.event > event && one.event <= reply.event);
    return { answer: reply.answer, ms: isTimed ? reply.time - time : NaN };
  });
  const times = ended.filter(({ answer }) => 'index' in answer).map(({ ms }) => ms);
  const errors = ended.flatMap(({ answer }) => {
    if ('index' in answer) return [];
    return 'error' in answer ? answer.error : answer.failure;
  });
  const unanswered = errors.filter((error) => UNKNOWN_RESULTS.has(error)).length;
  return {
    requests: calls.length + unsent,
    refused: errors.length - unanswered + unsent,
    unanswered,
    slowestMs: times.length === 0 || times.includes(NaN) ? null : Math.max(...times),
  };
}
