import { Log } from '../../core/raft/log.js';
import { objectionToChange } from '../../core/raft/members.js';
import type { RaftNode } from '../../core/raft/node.js';
import { otherVotersOf } from '../../core/raft/quorum.js';
import type { Rules } from '../../core/raft/rules.js';
import { isSticky, SILENCE } from './cluster.js';
import type { CanBeLate } from './delayed-messages.js';
import { isSolitary, type Deed, type Move } from './move.js';
import { mailOf, nodeAt, receiverOf, type State } from './state.js';

/** At most one message of a run is delayed at a time. */
export function movesFrom(state: State, canBeLate: CanBeLate | null): readonly Move[] {
  const moves: Move[] = [];
  for (let node = 0; node < state.servers.length; node++) {
    const own = 1 << node;
    const deeds = deedsOf(state, node);
    for (let group = own; group < 1 << state.servers.length; group = (group + 1) | own) {
      for (const deed of deeds) {
        if (group === own ? deed.what === 'beat' : isSolitary(deed)) continue;
        moves.push({ deed, node, group, delay: null });
      }
    }
  }
  return canBeLate === null
    ? moves
    : moves.flatMap((move) => [move, ...mishapsOf(state, move, canBeLate)]);
}

export function deedsOf(state: State, at: number): readonly Deed[] {
  const node = nodeAt(state, at);
  const deeds = node.leadership === null ? timeoutsOf(state, node) : dutiesOf(state, node);
  deeds.push({ what: 'restart' });
  if (state.cluster.rules.compacts()) {
    for (const index of [node.lastApplied, node.lastApplied - 1]) {
      if (node.log.has(index)) deeds.push({ what: 'compact', index });
    }
  }
  if (state.late !== null && receiverOf(state.late) === at) deeds.push({ what: 'late' });
  return deeds;
}

/** A timer never runs out early in a sticky cluster: that would be a fast clock, which breaks even a correct lease. */
function timeoutsOf({ cluster, servers, now }: State, node: RaftNode): Deed[] {
  if (node.electionTimer === null) return [];
  const hears = ({ leaderHeardAt }: RaftNode) => now - (leaderHeardAt ?? -Infinity) < SILENCE;
  if (!isSticky(cluster.rules) || !servers.some((one) => hears(one.node)))
    return [{ what: 'time-out' }];
  return hears(node) ? [{ what: 'silence' }] : [{ what: 'time-out' }, { what: 'silence' }];
}

function dutiesOf(state: State, leader: RaftNode): Deed[] {
  const { rules } = state.cluster;
  const deeds: Deed[] = [{ what: 'request' }, { what: 'beat' }];
  if (state.writes > 0 && rules.readsByIndex()) deeds.push({ what: 'read' });
  if (state.writes > 0 && rules.hasSessions()) deeds.push({ what: 'retry' });
  if (rules.transfers()) deeds.push(...transfersOf(state, leader));
  if (rules.hasLearners() || rules.changesVoters() !== null)
    deeds.push(...changesOf(state, leader));
  return deeds;
}

/** The command `transfer` always goes to the latest leader. */
function transfersOf({ servers }: State, leader: RaftNode): readonly Deed[] {
  const isReplaced = servers.some(
    ({ node }) => node.leadership !== null && node.currentTerm > leader.currentTerm,
  );
  return isReplaced ? [] : otherVotersOf(leader).map((to) => ({ what: 'transfer', to }));
}

/** Each set of voters that the leader accepts, with and without all other nodes as learners. */
function changesOf({ servers, cluster: { rules } }: State, leader: RaftNode): readonly Deed[] {
  const ids = servers.map(({ id }) => id);
  const deeds: Deed[] = [];
  for (let set = 1; set < 1 << ids.length; set++) {
    const voters = ids.filter((_, i) => (set & (1 << i)) !== 0);
    const others = rules.hasLearners() ? ids.filter((id) => !voters.includes(id)) : [];
    for (const learners of others.length === 0 ? [[]] : [[], others]) {
      const members = { voters, learners };
      if (objectionToChange(leader, members, rules) === null)
        deeds.push({ what: 'reconfigure', members });
    }
  }
  return deeds;
}

/** Variants of a move in which the network fails or delays a message midway. */
export function mishapsOf(state: State, move: Move, canBeLate: CanBeLate): readonly Move[] {
  if (move.group === 1 << move.node) return [];
  const cuts = Array.from({ length: phasesOf(move.deed, state.cluster.rules) - 1 }, (_, i) => ({
    ...move,
    trips: i + 1,
  }));
  return state.late === null ? [...cuts, ...delaysOf(state, move, canBeLate)] : cuts;
}

/**
 * With capabilities, one move can go through several phases, such as pre-vote, election and no-op. Each is a round
 * trip.
 */
function phasesOf({ what }: Deed, rules: Rules): number {
  if (what === 'reconfigure')
    return 1 + Number(rules.hasLearners()) + Number(rules.changesVoters() === 'joint');
  if (what !== 'time-out' && what !== 'silence') return 1;
  return 1 + Number(rules.usesPreVote()) + Number(rules.firstEntryTerm(1, Log.empty) !== null);
}

/** Variants of a move in which one of its messages is delayed or duplicated. */
function delaysOf(state: State, move: Move, canBeLate: CanBeLate): readonly Move[] {
  return mailOf(state, move).flatMap((mail, message) =>
    (move.group & (1 << receiverOf(mail))) !== 0 && canBeLate(mail)
      ? [false, true].map((isCopy) => ({ ...move, delay: { message, isCopy } }))
      : [],
  );
}
