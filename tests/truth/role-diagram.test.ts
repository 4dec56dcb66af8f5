// @module-tag slow
import { expect, it } from 'vitest';
import type { RaftServer } from '../../src/core/server/raft-server.js';
import { startsNewCluster, type World } from '../../src/core/simulation/world.js';
import { roleChangesOf, type RoleChangeCause } from '../../src/teaching/explain/role-changes.js';
import { roleRemarksOf } from '../../src/teaching/explain/role-remarks.js';
import { runCount } from '../support/sample-size.js';
import { configurationIn, isQuorum } from './paper-rules.js';
import { runsOfEveryKind } from './runs.js';

const RUNS = runCount(15, 60);

function placeOf({ status, node }: RaftServer): string {
  if (status === 'down') return 'down';
  if (node.leadership !== null) return 'leader';
  return node.candidacy === null ? 'follower' : 'candidate';
}

const asksForPreVotes = ({ node }: RaftServer) => node.candidacy?.term === node.currentTerm + 1;
const votes = ({ id, node }: RaftServer) => configurationIn(node).voters.flat().includes(id);

function expectedRemarks(server: RaftServer): readonly string[] {
  if (server.status === 'down') return ['down'];
  const isLearner = configurationIn(server.node).learners.includes(server.id);
  return [
    ...(server.status === 'paused' ? ['paused'] : []),
    ...(asksForPreVotes(server) ? ['preCandidate'] : []),
    ...(votes(server) ? [] : [isLearner ? 'learner' : 'outsider']),
  ];
}

/** Says which causes agree with the states and messages around an event, without reading its facts. */
function possibleCauses(
  old: RaftServer,
  now: RaftServer,
  before: World,
  after: World,
): Record<RoleChangeCause, boolean> {
  const moved = before.exchanges.filter(
    ({ id, phase }) => after.exchanges.find((one) => one.id === id)?.phase !== phase,
  );
  const received = moved.filter(({ to }) => to === now.id);
  const repliers = moved.filter(({ from }) => from === now.id).map(({ to }) => to);
  const isMajority = (ids: readonly string[]) => isQuorum(configurationIn(old.node), ids);
  const hasMajority = isMajority([now.id, ...(old.node.candidacy?.granted ?? []), ...repliers]);
  const hasBug = Object.keys({ ...after.edits, ...after.oddities.mistakes }).length > 0;
  const isTold = received.some(({ path }) => path === '/timeout_now');
  const campaigns = now.node.votedFor === now.id && !asksForPreVotes(now);
  const timesOut = campaigns && !isTold && !asksForPreVotes(old);
  return {
    start: old.status === 'down' || now.node.currentTerm === 0,
    timeout: timesOut && old.node.candidacy === null,
    timeoutAgain: timesOut && old.node.candidacy !== null,
    preVote: asksForPreVotes(now) || isMajority([now.id]) || hasBug,
    preVoteWon: campaigns && (hasMajority || hasBug),
    transfer: campaigns && isTold,
    majority: hasMajority,
    claimedWin: now.node.leadership !== null,
    leaderFound: received.some(({ from }) => from === now.node.leaderId),
    higherTerm: now.node.currentTerm > old.node.currentTerm,
    editedRule: hasBug,
    noQuorum:
      moved.every(({ path }) => path !== '/append_entries') &&
      now.node.currentTerm === old.node.currentTerm,
    removed: !votes(now),
  };
}

function* errorsIn(before: World, after: World): Generator<string> {
  const changes = roleChangesOf({ before, after });
  for (const now of after.servers) {
    if (roleRemarksOf(now).join() !== expectedRemarks(now).join()) yield 'wrong remarks';
    const old = before.servers.find(({ id }) => id === now.id);
    if (old === undefined) continue;
    const own = changes.filter(({ node }) => node === now.id);
    let place = placeOf(old);
    for (const { arrow, cause } of own) {
      if (cause !== 'start' && arrow.from !== place) yield `${arrow.name} starts elsewhere`;
      if (!possibleCauses(old, now, before, after)[cause]) yield `wrong cause ${cause}`;
      place = arrow.to;
    }
    if (now.status === 'down' ? own.length > 0 : place !== placeOf(now)) yield `ends at ${place}`;
    const hasNewElection =
      placeOf(now) === 'candidate' && now.node.currentTerm > old.node.currentTerm;
    if (hasNewElection && own.length === 0) yield 'election without an arrow';
  }
}

it('In random runs, the arrows lead from each server’s old role to its new one, with true labels and remarks', () => {
  const errors: string[] = [];
  const arrows = new Set<string>();
  for (const { name, worlds } of runsOfEveryKind(RUNS)) {
    let before: World | null = null;
    for (const after of worlds) {
      if (before !== null && before !== after && !startsNewCluster(after)) {
        for (const error of errorsIn(before, after))
          errors.push(`${name}, event ${after.events}: ${error}`);
        for (const { arrow } of roleChangesOf({ before, after })) arrows.add(arrow.name);
      }
      before = after;
    }
  }
  expect(errors.slice(0, 10)).toEqual([]);
  expect(arrows.size).toBe(6);
});
