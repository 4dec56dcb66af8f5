/* The moves of a random user. None of them loses a disk or changes a clock's speed, so correct Raft survives them all. */
import { newestVoterSet } from '../../../core/raft/configuration.js';
import { configurationOf, type NodeId } from '../../../core/raft/node.js';
import type { ClientRequest, RaftServer } from '../../../core/server/raft-server.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import { findAllLeaders, findLeader } from '../../../core/simulation/world.js';
import type { RandomUser } from './random-user.js';

export type UserMove = (user: RandomUser) => void;

/** Gives commands that make one server act, and delivers the resulting messages on its side. */
function actAt(user: RandomUser, id: NodeId, ...commands: readonly SimulationCommand[]): void {
  user.doAndDeliver(user.pickSideOf(id), ...commands);
}

// Timers

/** Fires an election timer, often behind the leader's back. */
export function startElection(user: RandomUser): void {
  const { dice, run } = user;
  const { id } = user.pickServer(({ node }) => node.electionTimer !== null);
  const side = dice.chance(0.3) ? user.isolateLeader() : user.pickSideOf(id);
  // With pre-vote or CheckQuorum, a server supports a candidate only after it has given up on the leader itself.
  const isLoyal = run.world.capabilities.some((name) =>
    ['pre-vote', 'check-quorum'].includes(name),
  );
  if (isLoyal && dice.chance(0.7)) for (const node of side) run.do({ do: 'time-out', node });
  user.doAndDeliver(side, { do: 'time-out', node: id });
}

/** Fires two election timers, and only then delivers the requests of one candidate after the other. */
export function startRivalElections(user: RandomUser): void {
  const { run } = user;
  const firstNewId = run.world.nextExchangeId;
  const { id: first, node } = user.pickServer(({ node }) => node.electionTimer !== null);
  const { id: second } = user.pickServer(
    (other) => other.id !== first && other.node.currentTerm === node.currentTerm,
  );
  run.do({ do: 'time-out', node: first });
  actAt(user, second, { do: 'time-out', node: second });
  if (user.dice.chance(0.5)) reboot(user);
  const requests = run.messages.filter(({ id, from }) => id >= firstNewId && from === first);
  const side = user.pickSideOf(first);
  for (const { id: exchange, to } of requests)
    if (side.includes(to)) user.doAndDeliver(side, { do: 'deliver', exchange });
}

/** Fires the heartbeat timer of a leader or a candidate, sometimes often enough for a longer timeout to pass. */
export function fireHeartbeat(user: RandomUser): void {
  const { id } = user.pickLeader();
  const beats = user.dice.chance(0.15) ? 4 : 1;
  for (let i = 0; i < beats; i++) actAt(user, id, { do: 'beat', node: id });
}

export function letTimePass({ run, dice }: RandomUser): void {
  run.wait(dice.pick([1, 5, 20, 60, 110, 160, 320]));
}

/** Lets time pass until a leader is elected or steps down, but for at most a few election timeouts. */
export function awaitNewLeader({ run }: RandomUser): void {
  const leader = findLeader(run.world)?.id;
  for (let ms = 0; ms < 600 && findLeader(run.world)?.id === leader; ms += 20) run.wait(20);
}

// Clients

function sendRequests(user: RandomUser, ...requests: readonly ClientRequest[]): void {
  const { id: to } = user.pickLeader();
  actAt(user, to, ...requests.map((request) => ({ do: 'request', to, ...request }) as const));
}

/** Sends one write, or several before any message is delivered. */
export function write(user: RandomUser): void {
  const length = user.dice.pick([1, 1, 1, 1, 1, 1, 2, 3]);
  sendRequests(user, ...Array.from({ length }, () => ({ command: `SET x = ${user.newValue()}` })));
}

/** Reads in the cluster's default way, or sometimes in another one. */
export function read(user: RandomUser): void {
  const request = { command: 'GET x' };
  const mode = user.dice.pick(['index', 'index', 'log', 'local'] as const);
  sendRequests(user, user.dice.chance(0.25) ? { ...request, read: mode } : request);
}

/** Writes at the newest leader, and then checks the value at every server that believes that it leads. */
export function writeAndReadBack(user: RandomUser): void {
  const newest = findLeader(user.run.world)?.id;
  if (newest === undefined) return;
  actAt(user, newest, { do: 'request', to: newest, command: `SET x = ${user.newValue()}` });
  for (const { id: to } of findAllLeaders(user.run.world))
    actAt(user, to, { do: 'request', to, command: 'GET x' });
}

/** Sends a request that must not be executed twice, or retries a recent one. */
export function addOrRetry(user: RandomUser): void {
  const { dice, numberedRequests: earlier } = user;
  const retry = dice.chance(0.5) ? dice.pick(earlier.slice(-3)) : undefined;
  if (retry !== undefined) return sendRequests(user, retry);
  const client = dice.pick(['C1', 'C2']);
  const sequence = 1 + earlier.filter((request) => request.client === client).length;
  const request = { command: `ADD x ${1000 * user.newValue()}`, client, sequence };
  earlier.push(request);
  sendRequests(user, request);
}

// Messages

/** Delivers a message that an earlier move has left in flight. */
export function deliverLate(user: RandomUser): void {
  const message = user.dice.pick(user.run.messages);
  if (message === undefined) return;
  const { id: exchange, from, to } = message;
  user.doAndDeliver([...user.pickSideOf(from), to], { do: 'deliver', exchange });
}

export function tamperWithOneMessage({ run, dice }: RandomUser): void {
  const exchange = dice.pick(run.messages)?.id;
  if (exchange === undefined) return;
  const what = dice.pick(['duplicate', 'duplicate', 'drop', 'drop', 'delay'] as const);
  run.do(what === 'delay' ? { do: what, exchange, by: dice.below(900) } : { do: what, exchange });
}

/** Makes a leader send a follower only the first of the entries that it lacks. */
export function sendSomeEntries(user: RandomUser): void {
  const { id: from, node } = user.pickLeader();
  const { id: to } = user.pickServer(({ id }) => id !== from);
  const upTo = (node.leadership?.nextIndex[to] ?? 1) + user.dice.below(2);
  user.doAndDeliver([from, to], { do: 'send', from, to, upTo });
}

// Faults

export function reboot(user: RandomUser): void {
  user.run.reboot(user.pickServer().id);
}

/** Crashes or pauses a server, or brings one back. */
export function stopOrResume(user: RandomUser): void {
  const { run, dice } = user;
  const prefersStopped = dice.chance(0.7);
  const { id: node, status } = user.pickServer((one) => prefersStopped && one.status !== 'up');
  if (status === 'up') run.do({ do: dice.pick(['kill', 'freeze'] as const), node });
  else run.do({ do: status === 'down' ? 'restart' : 'thaw', node });
}

/** Partitions the network, cuts one direction of a link, or repairs all links. */
export function cutOrHeal(user: RandomUser): void {
  const { run, dice, ids } = user;
  const { id: from } = user.pickLeader();
  if (run.world.cuts.length > 0 && dice.chance(0.6)) run.do({ do: 'heal-all' });
  else if (dice.chance(0.3))
    run.do({ do: 'cut', from: user.pickServer().id, to: user.pickServer().id });
  else run.do({ do: 'partition', groups: [ids.filter((id) => id === from || dice.chance(0.25))] });
}

/** Cuts the leader off, and waits until the others have replaced it. */
export function outwaitLeader(user: RandomUser): void {
  user.run.do({ do: 'partition', groups: [user.isolateLeader()] });
  awaitNewLeader(user);
}

// Capabilities

export function handOver(user: RandomUser): void {
  const leader = findLeader(user.run.world)?.id;
  const { id: to } = user.pickServer(({ id }) => id !== leader);
  actAt(user, leader ?? to, { do: 'transfer', to });
}

/** Takes a snapshot of all applied entries, or of all but the last few. */
export function takeSnapshot(user: RandomUser): void {
  const { id, node } = user.dice.chance(0.5) ? user.pickLeader() : user.pickServer();
  const index = Math.max(1, node.lastApplied - user.dice.pick([0, 0, 1, 2]));
  user.run.do({ do: 'compact', node: id, index });
}

export function changeMembers(user: RandomUser): void {
  const leader = user.pickLeader();
  actAt(user, leader.id, pickMembershipChange(user, leader));
}

/** Returns a request for other voters and learners, as far as the cluster's capabilities allow them. */
export function pickMembershipChange(
  user: RandomUser,
  { id: to, node }: RaftServer,
): SimulationCommand {
  const { dice, ids } = user;
  const { capabilities } = user.run.world;
  const oldVoters = newestVoterSet(configurationOf(node));
  const chosen = dice.pick(ids);
  const changes = (id: NodeId): boolean =>
    capabilities.includes('joint-consensus')
      ? id === chosen || dice.chance(0.3)
      : capabilities.includes('single-server') && (id === chosen || dice.chance(0.05));
  const voters = ids.filter((id) => oldVoters.includes(id) !== changes(id));
  const learners = ids.filter(
    (id) => capabilities.includes('learners') && !voters.includes(id) && dice.chance(0.4),
  );
  return { do: 'reconfigure', to, voters, learners, catchUp: dice.chance(0.7) };
}
