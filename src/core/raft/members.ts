import { stepDown } from './check-quorum.js';
import { commitByCounting } from './commit.js';
import {
  formatConfiguration,
  isJoint,
  membersOf,
  newVoters,
  type Configuration,
  type Members,
} from './configuration.js';
import { amend } from './follower-contact.js';
import type { ChangeRefusal } from './capability-facts.js';
import { replicate } from './leader.js';
import type { Input } from './messages.js';
import {
  configurationOf,
  hasFixedMembers,
  termAt,
  type Indexes,
  type NodeId,
  type RaftNode,
} from './node.js';
import { canLead, followersOf } from './quorum.js';
import type { Rules } from './rules.js';
import type { Turn } from './step-context.js';

/** D§4.2.1: the number of rounds of replication after which a leader gives up on new servers. */
const ROUNDS = 10;

const without = (ids: readonly NodeId[], others: readonly NodeId[]) =>
  ids.filter((id) => !others.includes(id));

/** The number of servers that are in only one of two sets. */
const difference = (a: readonly NodeId[], b: readonly NodeId[]) =>
  without(a, b).length + without(b, a).length;

const isSettled = ({ log, commitIndex }: RaftNode) => (log.configured?.index ?? 0) <= commitIndex;

/** True from the start of a change until the node knows that its last entry is committed. */
export function isChanging(node: RaftNode): boolean {
  const isCatchingUp = node.leadership?.beyond?.catchUp !== undefined;
  return isCatchingUp || !isSettled(node) || isJoint(configurationOf(node));
}

/** The reason why a node cannot start a change now; null if it can. */
export function objectionToChange(
  node: RaftNode,
  { voters, learners }: Members,
  rules: Rules,
): ChangeRefusal | null {
  const { leadership, log, commitIndex, currentTerm } = node;
  const configuration = configurationOf(node);
  const changed = difference(newVoters(configuration), voters);
  const named = [...voters, ...learners];
  if (leadership === null) return 'not-leader';
  if (voters.length === 0) return 'no-voters';
  if (new Set(named).size < named.length) return 'named-twice';
  if (learners.length > 0 && !rules.hasLearners()) return 'no-learners';
  if (changed > 0 && rules.changesVoters() === null) return 'fixed-voters';
  if (leadership.beyond?.transfer != null) return 'transferring';
  if (rules.isChangeInProgress(isChanging(node))) return 'under-way';
  if (changed + difference(configuration.learners, learners) === 0) return 'unchanged';
  if (rules.changesVoters() !== 'single') return null;
  if (!rules.isSmallChange(changed)) return 'too-many';
  return rules.isReadyToChange(termAt(log, commitIndex), currentTerm) ? null : 'no-commit-in-term';
}

/** §6: starts a change of members. New voters first catch up as learners, if the cluster has those (D§4.2.1). */
export function reconfigure(turn: Turn, input: Extract<Input, { kind: 'reconfigure' }>): void {
  const { node, rules, at } = turn;
  const { members, catchUp = true } = input;
  const reason = objectionToChange(node, members, rules);
  if (reason !== null) {
    turn.tell({ kind: 'configuration-refused', rule: 'members', node: node.id, reason });
    return;
  }
  const configuration = configurationOf(node);
  const learners = without(members.voters, newVoters(configuration));
  if (learners.length === 0 || !catchUp || !rules.hasLearners()) {
    changeTo(turn, members);
    return;
  }
  turn.tell({ kind: 'catch-up-started', rule: 'learners', node: node.id, learners });
  const strangers = without(learners, configuration.learners);
  if (strangers.length > 0) {
    const all = [...configuration.learners, ...strangers];
    append(turn, { ...members, voters: configuration.voters, learners: all });
  }
  const upTo = turn.node.log.length;
  amend(turn, { catchUp: { members, learners, round: 1, since: at.now, upTo } });
}

function changeTo(turn: Turn, members: Members): void {
  const { node, rules } = turn;
  const old = newVoters(configurationOf(node));
  const changed = difference(old, members.voters);
  const needsBoth = changed > 0 && rules.changesVoters() === 'joint' && rules.needsJoint(changed);
  append(turn, { ...members, voters: needsBoth ? [old, members.voters] : [members.voters] });
}

/** D§4.1: the leader uses a configuration as soon as it is in its log. */
function append(turn: Turn, wanted: Configuration): void {
  const node = turn.edit();
  const { leadership, currentTerm: term } = node;
  if (leadership === null) return;
  const before = configurationOf(node);
  const addresses = Object.entries({ ...before.addresses, ...wanted.addresses }).filter(([id]) =>
    membersOf(wanted).includes(id),
  );
  const configuration: Configuration = {
    voters: wanted.voters.map((set) => set.toSorted()),
    learners: wanted.learners.toSorted(),
    ...(addresses.length > 0 && { addresses: Object.fromEntries(addresses) }),
  };
  node.log = node.log.append({ term, command: formatConfiguration(configuration), configuration });
  // New servers usually have empty logs, so the leader starts at the beginning.
  const forFollowers = (known: Indexes, usual: number): Indexes =>
    Object.fromEntries(followersOf(node).map((id) => [id, known[id] ?? usual]));
  node.leadership = {
    ...leadership,
    nextIndex: forFollowers(leadership.nextIndex, 1),
    matchIndex: forFollowers(leadership.matchIndex, 0),
  };
  // New voters get a whole election timeout to reply before CheckQuorum misses them.
  amend(turn, { since: turn.at.now });
  replicate(turn, 'members');
  tellConfigured(turn, before, 'appended');
  commitByCounting(turn);
}

function tellConfigured(
  turn: Turn,
  before: Configuration,
  how: 'appended' | 'received' | 'fell-back',
): void {
  const { node } = turn;
  const [index, configuration] = [node.log.configured?.index ?? 0, configurationOf(node)];
  const about = { rule: 'members', node: node.id } as const;
  turn.tell({ kind: 'configured', ...about, how, index, configuration, before });
}

/** A leader takes the next step of a change once the previous one is committed, even if another leader began it. */
export function continueChange(turn: Turn): void {
  continueCatchUp(turn);
  const configuration = configurationOf(turn.node);
  if (isJoint(configuration) && isSettled(turn.node)) {
    append(turn, { ...configuration, voters: [newVoters(configuration)] });
  }
  const { node, rules } = turn;
  if (canLead(node, rules)) return;
  turn.tell({ kind: 'stepped-down', rule: 'members', node: node.id, term: node.currentTerm });
  stepDown(turn);
}

/** D§4.2.1: a round replicates the entries that existed at its start. A short round shows that few are left. */
function continueCatchUp(turn: Turn): void {
  const { node, at } = turn;
  const { leadership } = node;
  if (leadership?.beyond?.catchUp === undefined) return;
  const { catchUp, ...beyond } = leadership.beyond;
  const { members, learners, round, since, upTo } = catchUp;
  const [, timeout] = turn.electionTimeouts();
  const behind = learners.filter((id) => (leadership.matchIndex[id] ?? 0) < upTo);
  const silent = behind.filter(
    (id) => at.now - Math.max(since, beyond.heardAt[id] ?? since) >= ROUNDS * timeout,
  );
  const isOver = behind.length === 0 && isSettled(node) && beyond.transfer === null;
  if (!isOver && silent.length === 0) return;
  const isQuick = isOver && at.now - since < timeout;
  if (isOver && !isQuick && round < ROUNDS) {
    const next = { round: round + 1, since: at.now, upTo: node.log.length };
    amend(turn, { catchUp: { ...catchUp, ...next } });
    return;
  }
  turn.edit().leadership = { ...leadership, beyond };
  const about = { rule: 'learners', node: node.id, rounds: round } as const;
  if (isQuick) {
    turn.tell({ kind: 'caught-up', ...about, learners });
    changeTo(turn, members);
  } else if (isOver) turn.tell({ kind: 'catch-up-failed', ...about, reason: 'too-slow', learners });
  else turn.tell({ kind: 'catch-up-failed', ...about, reason: 'silent', learners: silent });
}

/** D§4.1: a follower uses the latest configuration in its log, also after entries were deleted. */
export function followConfiguration(turn: Turn, was: RaftNode): void {
  const { node, rules } = turn;
  if (hasFixedMembers(was) && hasFixedMembers(node)) return;
  const [before, configuration] = [configurationOf(was), configurationOf(node)];
  if (
    node.log.configured !== was.log.configured &&
    formatConfiguration(configuration) !== formatConfiguration(before)
  ) {
    const hadIt =
      formatConfiguration(configurationOf(was, node.log.configured?.index ?? 0)) ===
      formatConfiguration(configuration);
    tellConfigured(turn, before, hadIt ? 'fell-back' : 'received');
  }
  if (canLead(node, rules) === (node.electionTimer !== null)) return;
  const follower = turn.edit();
  follower.electionTimer = follower.electionTimer === null ? turn.electionTimer() : null;
  follower.candidacy = null;
}
