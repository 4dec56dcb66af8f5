import { membersOf } from '../../../src/core/raft/configuration.js';
import { isChangingMembers } from '../../../src/core/raft/membership-change.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import {
  findAllLeaders,
  findLeader,
  findServer,
  type World,
} from '../../../src/core/simulation/world.js';
import type { DrivenRun } from '../../../src/teaching/model-check/driver/driven-run.js';

const MAX_ROUNDS = 60;

/** A candidate may need one election to learn the current term, and another to get past a rival in the next term. */
const ELECTIONS_PER_TURN = 3;

const MAX_DELIVERIES_PER_ROUND = 5000;

/** Enough heartbeats for the longest election timeout to pass. */
const QUIET_BEATS = 4;

/**
 * Repairs all faults, and then only fires timers and delivers messages, with the clock still. A new write must reach
 * every member, and the leader must then keep its role. Returns what went wrong, or null.
 *
 * The limits of Raft in `progress.ts` need no exemption here, because nobody starts an election while there is a leader.
 */
export function findStallByHand(run: DrivenRun): string | null {
  const { servers } = run.world;
  run.do({ do: 'heal-all' });
  for (const { id: node, status } of servers)
    if (status !== 'up') run.do({ do: status === 'down' ? 'restart' : 'thaw', node });

  for (let round = 0; !isSettled(run.world); round++) {
    const leader = findLeader(run.world);
    if (round === MAX_ROUNDS) return leader === null ? 'no leader' : 'no write on every member';
    const candidate = servers[Math.floor(round / ELECTIONS_PER_TURN) % servers.length]!;
    if (leader === null) run.do({ do: 'time-out', node: candidate.id });
    else if (leader.machine.get('z') === undefined)
      run.do({ do: 'request', to: leader.id, command: `SET z = ${round}` });
    if (!beatAndDeliver(run)) return 'endless messages';
  }
  for (let beat = 0; beat < QUIET_BEATS; beat++) beatAndDeliver(run);
  return isSettled(run.world) ? null : 'a healthy leader steps down';
}

/** Fires every leader's heartbeat timer and delivers all messages. Returns false if they never end. */
function beatAndDeliver(run: DrivenRun): boolean {
  for (const { id: node } of findAllLeaders(run.world)) run.do({ do: 'beat', node });
  for (let count = 0; count < MAX_DELIVERIES_PER_ROUND; count++) {
    const [message] = run.messages;
    if (message === undefined || run.finding !== null) return true;
    run.do({ do: 'deliver', exchange: message.id });
  }
  return false;
}

/** True if every member has applied a write to `z`, and the leader has no read, handover or change of members left. */
function isSettled(world: World): boolean {
  const leader = findLeader(world)?.node;
  if (leader === undefined || isChangingMembers(leader)) return false;
  const { transfer = null, reads = [] } = leader.leadership?.beyond ?? {};
  return (
    transfer === null &&
    reads.length === 0 &&
    membersOf(configurationOf(leader)).every(
      (id) => findServer(world, id)?.machine.get('z') !== undefined,
    )
  );
}
