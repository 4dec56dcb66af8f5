import { isDeepStrictEqual } from 'node:util';
import { membersOf, newestVoterSet } from '../../src/core/raft/configuration.js';
import { isChangingMembers } from '../../src/core/raft/membership-change.js';
import { configurationOf, type NodeId } from '../../src/core/raft/node.js';
import { otherVotersOf } from '../../src/core/raft/quorum.js';
import { CURRENT_LEADER_ALIAS } from '../../src/core/simulation/command.js';
import { DEFAULT_SETTINGS } from '../../src/core/simulation/settings.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { membersFor } from './capability-fault-scripts.js';
import type { TestRun, TimedFact } from './test-run.js';

/** The ways in which correct Raft can fail to make progress without any fault (tests/README.md). */
export type RaftLimit = 'removed-server' | 'competing-election';

/** Time in ms for a cluster to settle. Without `fast-backup`, each missing entry can take a round trip. */
const SETTLE_WITHIN_MS = 30_000;

/** Time in ms after which a client repeats its write. */
const RETRY_AFTER_MS = 1000;

/**
 * Heals all faults. A leader must then be elected and commit a write on every member. After that, a change of members and
 * a handover, which `pick` chooses, must each finish or end with a reason. Throws if the cluster stalls, except at the
 * limits of Raft that it returns.
 */
export function checkProgress(run: TestRun, pick: number): readonly RaftLimit[] {
  healAllFaults(run);
  const limits = [settle(run)];
  const { capabilities } = run.world;
  const isAdministered = capabilities.some((name) =>
    ['transfer', 'learners', 'joint-consensus', 'single-server'].includes(name),
  );
  if (isAdministered) limits.push(...changeAndHandOver(run, pick));
  return [...new Set(limits.filter((limit) => limit !== null))];
}

/** Links work and are alike, processes run, clocks agree, and no timer is set far ahead. */
function healAllFaults(run: TestRun): void {
  const { servers, oddities } = run.world;
  run.do({ do: 'weather', strength: 0 });
  run.do({ do: 'heal-all' });
  run.do({ do: 'stream', to: CURRENT_LEADER_ALIAS, every: null });
  run.do({ do: 'configure', settings: DEFAULT_SETTINGS });
  for (const { id } of servers) run.do({ do: 'clock', node: id, rate: 1 });
  for (const link of Object.keys(oddities.links)) {
    const [from = '', to = ''] = link.split('>');
    run.do({ do: 'link', from, to, latency: null, loss: null });
  }
  for (const { id, node } of run.world.servers) {
    if (node.electionTimer === oddities.timers?.[id])
      run.do({ do: 'set-timer', node: id, ms: DEFAULT_SETTINGS.electionTimeout[1] });
  }
  // Outlasts delayed messages, and timers that a slow clock has set.
  run.pass(1500);
}

/** Waits for a write on every member. Only a removed server may prevent that, and only while it runs (D§4.2.3). */
function settle(run: TestRun): RaftLimit | null {
  const firstFact = run.facts.length;
  if (commitsOnEveryMember(run)) return null;
  const isProtected = run.world.capabilities.some((name) =>
    ['pre-vote', 'check-quorum'].includes(name),
  );
  const leader = run.node(run.untilLeader().leader);
  // A leader that removes itself is needed until that is committed (D§4.2.2).
  const needed = [leader.id, ...membersOf(configurationOf(leader))];
  const removed = candidatesIn(run.facts.slice(firstFact)).filter((id) => !needed.includes(id));
  if (isProtected || removed.length === 0) throw new Error('no write commits on every member');
  for (const node of new Set(removed)) run.do({ do: 'kill', node });
  // The change can go on now, and remove more servers.
  settle(run);
  return 'removed-server';
}

const candidatesIn = (facts: readonly TimedFact[]): readonly NodeId[] =>
  facts.flatMap((fact) =>
    fact.kind === 'election-started' && fact.rule !== 'transfer' ? [fact.node] : [],
  );

/** True if every member soon applies a new write, and no change or handover is left. */
function commitsOnEveryMember(run: TestRun): boolean {
  const value = String(run.world.events);
  let retryAt = 0;
  for (let ms = 0; ms < SETTLE_WITHIN_MS; ms += 50, run.pass(50)) {
    const leader = findLeader(run.world);
    if (leader === null) continue;
    const { node, machine, sessions } = leader;
    if (machine.get('z') !== value && ms >= retryAt) {
      run.do({ do: 'request', to: leader.id, command: `SET z = ${value}` });
      retryAt = ms + RETRY_AFTER_MS;
    }
    if (isChangingMembers(node) || node.leadership?.beyond?.transfer != null) continue;
    const members = membersOf(configurationOf(node)).map((id) => run.server(id));
    if (members.some((member) => member.machine.get('z') !== value)) continue;
    for (const member of members.filter((one) => one.node.lastApplied === node.lastApplied))
      if (JSON.stringify([member.machine, member.sessions]) !== JSON.stringify([machine, sessions]))
        throw new Error(`${member.id} has applied the leader's entries, but has another state`);
    return true;
  }
  return false;
}

/** Asks a settled cluster for other members, and for a handover up to 60 ms later. */
function changeAndHandOver(run: TestRun, pick: number): readonly (RaftLimit | null)[] {
  const leader = run.node(run.leader);
  const configuration = configurationOf(leader);
  const target = membersFor(run.world, newestVoterSet(configuration), pick);
  const needed = [...membersOf(configuration), ...target.voters, ...target.learners];
  for (const { id: node, status } of run.world.servers) {
    if (!needed.includes(node)) run.do({ do: 'kill', node });
    else if (status === 'down') run.do({ do: 'restart', node });
  }
  const hasHigherTerm = needed.some((id) => run.node(id).currentTerm > leader.currentTerm);
  const firstFact = run.facts.length;
  run.do({ do: 'reconfigure', ...target });
  const successors = otherVotersOf(run.pass(pick % 61).node(leader.id));
  run.do({ do: 'transfer', to: successors[pick % successors.length] ?? leader.id });
  // Long enough for the handover and for a vote on it.
  const limit = settle(run.pass(400));

  const facts = run.facts.slice(firstFact);
  const { voters, learners } = configurationOf(run.node(run.leader));
  const isChangeOver =
    isDeepStrictEqual([voters, learners], [[target.voters], target.learners]) ||
    facts.some(({ kind }) => kind === 'configuration-refused' || kind === 'catch-up-failed') ||
    !facts.some(({ kind }) => kind === 'reconfigure-by-hand');
  if (isChangeOver && isHandoverOver(facts)) return [limit];
  if (hasHigherTerm || startsElectionWhileLeaderLeads(facts, leader.id))
    return [limit, 'competing-election'];
  throw new Error(`${isChangeOver ? 'a handover' : 'a change of members'} ends without a reason`);
}

/** True unless a handover began, and neither its successor won nor its leader waited for an election timeout. */
function isHandoverOver(facts: readonly TimedFact[]): boolean {
  const [minTimeout] = DEFAULT_SETTINGS.electionTimeout;
  return (
    !facts.some(({ kind }) => kind === 'transfer-started') ||
    facts.some(
      (fact) =>
        (fact.kind === 'became-leader' && fact.byTransfer === true) ||
        (fact.kind === 'transfer-given-up' && fact.waited >= minTimeout),
    )
  );
}

/** Later elections do not count: they follow from a failed handover, and would excuse it. */
function startsElectionWhileLeaderLeads(facts: readonly TimedFact[], leader: NodeId): boolean {
  const end = facts.findIndex(
    (fact) =>
      (fact.kind === 'term-adopted' || fact.kind === 'stepped-down') && fact.node === leader,
  );
  return candidatesIn(facts.slice(0, end)).length > 0;
}
