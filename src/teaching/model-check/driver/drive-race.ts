/*
 * Plays short runs around the races that capabilities have to survive. Each race needs about ten particular moves in a
 * row, which `driveRandomly` hardly ever draws. Here the outline is fixed, and only the details are random.
 */
import type { CapabilityName } from '../../../core/raft/capabilities.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import { findLeader, rulesOf } from '../../../core/simulation/world.js';
import { Dice } from '../dice.js';
import type { DrivenRun } from './driven-run.js';
import { collectVotes, electServer, electServerWithoutCommittedEntry } from './elections.js';
import { RandomUser } from './random-user.js';
import { pickMembershipChange } from './user-moves.js';

/** A race begins in a cluster in which every server has heard from `leader`. */
export type Race = (user: RandomUser, leader: NodeId) => void;

const RACES: readonly { readonly race: Race; readonly needs: readonly CapabilityName[] }[] = [
  { race: catchUpOutOfOrder, needs: ['snapshots'] },
  { race: changeMembersUnderTwoLeaders, needs: ['learners', 'joint-consensus', 'single-server'] },
  { race: changeMembersUnderTwoNewLeaders, needs: ['single-server'] },
  { race: announceCommitBeforeChange, needs: ['single-server'] },
  { race: readAfterElection, needs: ['read-index'] },
  { race: readAfterTransfer, needs: ['transfer'] },
  { race: readAsLeaseEnds, needs: ['lease-reads'] },
];

export const racesFor = (capabilities: readonly CapabilityName[]): readonly Race[] =>
  RACES.filter(({ needs }) => needs.some((name) => capabilities.includes(name))).map(
    ({ race }) => race,
  );

/** Plays a calm past, and then a race. The same seed gives the same moves. */
export function driveRace<Finding>(
  run: DrivenRun<Finding>,
  race: Race,
  seed: number,
): DrivenRun<Finding> {
  const user = new RandomUser(run, new Dice(seed), { isReliable: true });
  playCalmPast(user);
  const leader = findLeader(run.world)?.id;
  if (leader !== undefined) race(user, leader);
  return run;
}

/** Plays up to three terms without faults. Many wrong rules are right as long as terms and indexes are 0 or 1. */
function playCalmPast(user: RandomUser): void {
  const { run, dice, ids } = user;
  for (let terms = dice.pick([1, 1, 1, 2, 3]); terms > 0; terms--) {
    const { id } = user.pickServer(({ node }) => node.electionTimer !== null);
    electServer(run, id, ids);
    deliverAll(user, ids);
    while (dice.chance(0.3)) write(user, id, ids);
    if (dice.chance(0.6)) user.doAndDeliver(ids, { do: 'beat', node: id });
  }
}

function deliverAll(user: RandomUser, side: readonly NodeId[]): void {
  const due = user.run.messages.filter(({ from, to }) => side.includes(from) && side.includes(to));
  user.doAndDeliver(side, ...due.map(({ id }) => ({ do: 'deliver', exchange: id }) as const));
}

function write(user: RandomUser, to: NodeId, side: readonly NodeId[]): void {
  user.doAndDeliver(side, { do: 'request', to, command: `SET x = ${user.newValue()}` });
}

function read(user: RandomUser, to: NodeId, side: readonly NodeId[]): void {
  user.doAndDeliver(side, { do: 'request', to, command: 'GET x' });
}

const allExcept = ({ ids }: RandomUser, id: NodeId): readonly NodeId[] =>
  ids.filter((other) => other !== id);

/** A follower hears nothing while the leader writes and takes snapshots. Its messages then arrive in any order. */
function catchUpOutOfOrder(user: RandomUser, first: NodeId): void {
  const { run, dice } = user;
  const { id: second } = user.pickServer(({ id }) => id !== first);
  const [leader, follower] = dice.chance(0.75) ? [first, second] : [second, first];
  const others = allExcept(user, follower);
  // A former leader has entries that conflict with the snapshot.
  if (follower === first) {
    while (dice.chance(0.7)) write(user, first, [first]);
    electServer(run, leader, others);
    deliverAll(user, others);
  }
  // These servers are one short of a majority, so a commit depends on the follower.
  const minority = [leader, ...others.filter((id) => id !== leader)].slice(
    0,
    Math.floor(user.ids.length / 2),
  );
  do write(user, leader, others);
  while (dice.chance(0.3));
  while (dice.chance(0.6)) write(user, leader, minority);
  run.do({ do: 'beat', node: leader });
  run.do({ do: 'compact', node: leader });
  run.do({ do: 'beat', node: leader });
  for (let i = 0; i < 20 && run.finding === null; i++) {
    const waiting = run.messages.filter(({ to }) => to === follower).map(({ id }) => id);
    if (waiting.length === 0) return;
    // Prefer the newest message, so that whole exchanges overtake the older ones.
    const exchange = dice.chance(0.5) ? Math.max(...waiting) : dice.pick(waiting)!;
    if (dice.chance(0.15)) run.do({ do: 'duplicate', exchange });
    run.do({ do: 'deliver', exchange });
    if (dice.chance(0.25)) run.reboot(follower);
    if (dice.chance(0.1)) write(user, leader, minority);
    if (dice.chance(0.05)) run.do({ do: 'compact', node: dice.pick([leader, follower]) });
    electServerWithoutCommittedEntry(run);
  }
}

function pickChangeBy(user: RandomUser, leader: NodeId): SimulationCommand {
  const server = user.pickServer(({ id }) => id === leader);
  return pickMembershipChange(user, server);
}

/** Makes a leader start one or more changes, which reach each other server with the probability `reach`. */
function changeMembers(user: RandomUser, leader: NodeId, reach: number): void {
  const { run, dice, ids } = user;
  const side = ids.filter((id) => id === leader || dice.chance(reach));
  do {
    user.doAndDeliver(side, pickChangeBy(user, leader));
    user.doAndDeliver(side, { do: 'beat', node: leader });
    electServerWithoutCommittedEntry(run);
  } while (dice.chance(0.3));
}

function changeMembersUnderSuccessor(user: RandomUser, leader: NodeId): void {
  const { id: successor } = user.pickServer(({ node }) => node.electionTimer !== null);
  electServer(user.run, successor, allExcept(user, leader));
  changeMembers(user, successor, 0.4);
}

/** A leader's changes reach only some servers. Its successor starts other changes as soon as it is elected. */
function changeMembersUnderTwoLeaders(user: RandomUser, first: NodeId): void {
  if (user.dice.chance(0.3)) changeMembers(user, first, 1);
  changeMembers(user, first, user.dice.pick([0, 0.4]));
  changeMembersUnderSuccessor(user, first);
}

/** The same race, but the first leader has not committed anything in its term either. */
function changeMembersUnderTwoNewLeaders(user: RandomUser, established: NodeId): void {
  const { id: first } = user.pickServer(({ id }) => id !== established);
  electServer(user.run, first, user.ids);
  changeMembersUnderTwoLeaders(user, first);
}

/** A new leader starts a change at once. Its followers learn of its first commit, but not of the change. */
function announceCommitBeforeChange(user: RandomUser, established: NodeId): void {
  const { run, ids } = user;
  const { id: leader } = user.pickServer(({ id }) => id !== established);
  electServer(run, leader, ids);
  const withFirstEntry = run.messages;
  user.doAndDeliver([leader], pickChangeBy(user, leader));
  // The next heartbeats are empty only if the change is sent less than a whole interval before them.
  run.wait(1);
  // Deliver the requests, and then their replies.
  for (const { id: exchange } of [...withFirstEntry, ...withFirstEntry])
    run.do({ do: 'deliver', exchange });
  const firstHeartbeatId = run.world.nextExchangeId;
  run.do({ do: 'beat', node: leader });
  for (const { id: exchange } of run.messages)
    if (exchange >= firstHeartbeatId) run.do({ do: 'deliver', exchange });
  changeMembersUnderSuccessor(user, leader);
}

/** A new leader is elected behind the old one's back, before it learns of the latest commit. */
function readAfterElection(user: RandomUser, leader: NodeId): void {
  const { run, dice, ids } = user;
  while (dice.chance(0.5)) read(user, leader, ids);
  write(user, leader, ids);
  if (dice.chance(0.3)) run.wait(dice.pick([1, 20]));
  const { id: successor } = user.pickServer(({ node }) => node.electionTimer !== null);
  electServer(run, successor, allExcept(user, leader));
  readAtBothLeaders(user, leader, successor);
}

/** The leader hands over, and does not hear of the election. It may have given up the transfer by then. */
function readAfterTransfer(user: RandomUser, leader: NodeId): void {
  const { run, dice, ids } = user;
  const { id: successor } = user.pickServer(({ id }) => id !== leader);
  run.do({ do: 'transfer', to: successor });
  const exchange = run.messages.find(({ path }) => path === '/timeout_now')?.id;
  if (exchange === undefined) return;
  while (dice.chance(0.6)) user.doAndDeliver(ids, { do: 'beat', node: leader });
  user.doAndDeliver(allExcept(user, leader), { do: 'deliver', exchange });
  readAtBothLeaders(user, leader, successor);
}

/** The slowest clock that the search tries. The margin of the original lease covers it. */
const SLOW_CLOCK_RATE = 0.85;

/** The leader, whose clock may be slow, is replaced at the earliest moment that the election timeout allows. */
function readAsLeaseEnds(user: RandomUser, leader: NodeId): void {
  const { run, dice, ids } = user;
  const {
    electionTimeout: [timeout],
    heartbeatInterval,
  } = run.world.settings;
  // An edit can make every timer longer than the setting.
  if (rulesOf(run.world).electionTimeout(timeout, heartbeatInterval) > timeout) return;
  if (dice.chance(0.5)) run.do({ do: 'clock', node: leader, rate: SLOW_CLOCK_RATE });
  user.doAndDeliver(ids, { do: 'beat', node: leader });
  // This gives the first server with an election timer the shortest timeout.
  run.do({ do: 'spread' });
  const successor = run.world.servers.find(({ node }) => node.electionTimer !== null)?.id;
  if (successor === undefined) return;
  // The other followers may renew the lease after the successor has lost contact.
  const renewedAfter = dice.chance(0.3) ? 0 : dice.below(timeout);
  if (renewedAfter > 0) {
    run.do({ do: 'partition', groups: [[successor]] });
    run.wait(renewedAfter);
    user.doAndDeliver(allExcept(user, successor), { do: 'beat', node: leader });
    if (dice.chance(0.3))
      run.reboot(user.pickServer(({ id }) => id !== leader && id !== successor).id);
  }
  run.do({ do: 'partition', groups: [[leader]] });
  run.wait(timeout - renewedAfter);
  collectVotes(run, successor, allExcept(user, leader));
  readAtBothLeaders(user, leader, successor);
}

/** Reads at the successor before its first commit, and at the old leader after the successor has committed a write. */
function readAtBothLeaders(user: RandomUser, old: NodeId, successor: NodeId): void {
  const side = allExcept(user, old);
  read(user, successor, side);
  write(user, successor, side);
  user.doAndDeliver(side, { do: 'beat', node: successor });
  read(user, old, [old]);
}
