import { stepDown } from './check-quorum.js';
import { advanceCommitIndex } from './commit.js';
import {
  formatConfiguration,
  isJointConfiguration,
  membersOf,
  newestVoterSet,
  type Configuration,
  type TargetMembers,
} from './configuration.js';
import { updateLeaderCapabilityState } from './follower-contact.js';
import type { MembershipChangeRefusal } from './capability-facts.js';
import { replicateNewEntry } from './leader.js';
import type { RaftInput } from './messages.js';
import {
  configurationOf,
  hasFixedMembers,
  termAt,
  type LogIndexByNode,
  type NodeId,
  type RaftNode,
} from './node.js';
import { canLead, followersOf } from './quorum.js';
import {
  reportCatchUpFailed,
  reportCatchUpStarted,
  reportCaughtUp,
  reportChangeRefused,
  reportConfigurationAppended,
  reportIfConfigurationChanged,
  reportLeaderRemoved,
} from './reports/membership-change.js';
import { rulesInStep, type Rules } from './rules.js';
import type { StepContext } from './step-context.js';

/** The number of rounds of replication after which a leader gives up on new servers (D§4.2.1). */
const MAX_CATCH_UP_ROUNDS = 10;

const without = (ids: readonly NodeId[], others: readonly NodeId[]) =>
  ids.filter((id) => !others.includes(id));

/** Counts the servers that are in only one of two sets. */
export const countDifferences = (a: readonly NodeId[], b: readonly NodeId[]) =>
  without(a, b).length + without(b, a).length;

const isConfigurationCommitted = ({ log, commitIndex }: RaftNode) =>
  (log.configured?.index ?? 0) <= commitIndex;

/**
 * Checks whether a membership change is in progress. A change lasts until the node knows that its last entry is
 * committed.
 */
export function isChangingMembers(node: RaftNode): boolean {
  const isCatchingUp = node.leadership?.beyond?.catchUp !== undefined;
  return (
    isCatchingUp || !isConfigurationCommitted(node) || isJointConfiguration(configurationOf(node))
  );
}

/** Returns the reason why a node cannot start a membership change now, or null if it can. */
export function whyCannotChangeMembers(
  node: RaftNode,
  members: TargetMembers,
  nodeRules: Rules,
): MembershipChangeRefusal | null {
  // The page also asks this question outside of a step.
  const rules = rulesInStep(nodeRules, { node, input: { kind: 'reconfigure', members } });
  const { voters, learners } = members;
  const { leadership, log, commitIndex, currentTerm } = node;
  const configuration = configurationOf(node);
  const changed = countDifferences(newestVoterSet(configuration), voters);
  const allMembers = [...voters, ...learners];
  if (leadership === null) return 'not-leader';
  if (voters.length === 0) return 'no-voters';
  if (new Set(allMembers).size < allMembers.length) return 'named-twice';
  if (learners.length > 0 && !rules.hasLearners()) return 'no-learners';
  if (changed > 0 && rules.changesVoters() === null) return 'fixed-voters';
  if (leadership.beyond?.transfer != null) return 'transferring';
  if (rules.isChangeInProgress(isChangingMembers(node))) return 'under-way';
  if (changed + countDifferences(configuration.learners, learners) === 0) return 'unchanged';
  if (rules.changesVoters() !== 'single') return null;
  if (!rules.isSmallChange(changed)) return 'too-many';
  return rules.isReadyToChange(termAt(log, commitIndex), currentTerm) ? null : 'no-commit-in-term';
}

/** Starts a change of members (§6). New voters first catch up as learners, if the cluster has those (D§4.2.1). */
export function startMembershipChange(
  ctx: StepContext,
  input: Extract<RaftInput, { kind: 'reconfigure' }>,
): void {
  const { node, rules, time } = ctx;
  const { members, catchUp = true } = input;
  const reason = whyCannotChangeMembers(node, members, rules);
  if (reason !== null) return reportChangeRefused(ctx, reason);
  const configuration = configurationOf(node);
  const learners = without(members.voters, newestVoterSet(configuration));
  const needsCatchUp = learners.length > 0 && catchUp && rules.hasLearners();
  if (!needsCatchUp) return appendMembersChange(ctx, members);
  reportCatchUpStarted(ctx, learners);
  const newLearners = without(learners, configuration.learners);
  if (newLearners.length > 0) {
    const allLearners = [...configuration.learners, ...newLearners];
    appendConfiguration(ctx, { ...members, voters: configuration.voters, learners: allLearners });
  }
  const upTo = ctx.node.log.length;
  updateLeaderCapabilityState(ctx, {
    catchUp: { members, learners, round: 1, since: time.now, upTo },
  });
}

function appendMembersChange(ctx: StepContext, members: TargetMembers): void {
  const { node, rules } = ctx;
  const oldVoters = newestVoterSet(configurationOf(node));
  const changed = countDifferences(oldVoters, members.voters);
  const needsJoint = changed > 0 && rules.changesVoters() === 'joint' && rules.needsJoint(changed);
  appendConfiguration(ctx, {
    ...members,
    voters: needsJoint ? [oldVoters, members.voters] : [members.voters],
  });
}

/** Appends and replicates a configuration. The leader uses it at once, before it is committed (D§4.1). */
function appendConfiguration(ctx: StepContext, target: Configuration): void {
  const node = ctx.editNode();
  const { leadership, currentTerm: term } = node;
  if (leadership === null) return;
  const before = configurationOf(node);
  const addresses = Object.entries({ ...before.addresses, ...target.addresses }).filter(([id]) =>
    membersOf(target).includes(id),
  );
  const configuration: Configuration = {
    voters: target.voters.map((set) => set.toSorted()),
    learners: target.learners.toSorted(),
    ...(addresses.length > 0 && { addresses: Object.fromEntries(addresses) }),
  };
  node.log = node.log.append({ term, command: formatConfiguration(configuration), configuration });
  // New servers usually have empty logs, so the leader starts at the beginning.
  const forFollowers = (indexes: LogIndexByNode, initial: number): LogIndexByNode =>
    Object.fromEntries(followersOf(node).map((id) => [id, indexes[id] ?? initial]));
  node.leadership = {
    ...leadership,
    nextIndex: forFollowers(leadership.nextIndex, 1),
    matchIndex: forFollowers(leadership.matchIndex, 0),
  };
  // New voters get a whole election timeout to reply before CheckQuorum misses them.
  updateLeaderCapabilityState(ctx, { since: ctx.time.now });
  replicateNewEntry(ctx, 'members');
  reportConfigurationAppended(ctx, before);
  advanceCommitIndex(ctx);
}

/**
 * Takes the next step of a change once the previous one is committed, even if another leader began it.
 *
 * D§3.10: a transfer comes first. A new entry would leave the successor's log too short to win, and a leader that steps
 * down can no longer send TimeoutNow.
 */
export function continueMembershipChange(ctx: StepContext): void {
  continueCatchUp(ctx);
  const configuration = configurationOf(ctx.node);
  const transfer = ctx.node.leadership?.beyond?.transfer;
  const isJointCommitted =
    isJointConfiguration(configuration) && isConfigurationCommitted(ctx.node);
  if (isJointCommitted && !transfer) {
    appendConfiguration(ctx, { ...configuration, voters: [newestVoterSet(configuration)] });
  }
  const { node, rules } = ctx;
  if (canLead(node, rules) || transfer?.isTold === false) return;
  reportLeaderRemoved(ctx);
  stepDown(ctx);
}

/**
 * Starts the learners' next round of replication, promotes them, or gives up (D§4.2.1). A round replicates the entries
 * that existed at its start, so a short round shows that the learners have nearly caught up.
 */
function continueCatchUp(ctx: StepContext): void {
  const { node, time } = ctx;
  const { leadership } = node;
  if (leadership?.beyond?.catchUp === undefined) return;
  const { catchUp, ...beyond } = leadership.beyond;
  const { members, learners, round, since, upTo } = catchUp;
  const [, timeout] = ctx.electionTimeouts();
  const behind = learners.filter((id) => (leadership.matchIndex[id] ?? 0) < upTo);
  const silent = behind.filter(
    (id) =>
      time.now - Math.max(since, beyond.heardAt[id] ?? since) >= MAX_CATCH_UP_ROUNDS * timeout,
  );
  const isRoundOver =
    behind.length === 0 && isConfigurationCommitted(node) && beyond.transfer === null;
  if (!isRoundOver && silent.length === 0) return;
  const isCaughtUp = isRoundOver && time.now - since < timeout;
  if (isRoundOver && !isCaughtUp && round < MAX_CATCH_UP_ROUNDS) {
    const nextRound = { round: round + 1, since: time.now, upTo: node.log.length };
    updateLeaderCapabilityState(ctx, { catchUp: { ...catchUp, ...nextRound } });
    return;
  }
  ctx.editNode().leadership = { ...leadership, beyond };
  if (isCaughtUp) {
    reportCaughtUp(ctx, learners, round);
    appendMembersChange(ctx, members);
  } else if (isRoundOver) reportCatchUpFailed(ctx, 'too-slow', learners, round);
  else reportCatchUpFailed(ctx, 'silent', silent, round);
}

/**
 * Reacts to the latest configuration in a follower's log: reports any change, and starts or stops the election timer
 * (D§4.1). Deleting entries can bring back an earlier configuration.
 */
export function adoptLoggedConfiguration(ctx: StepContext, oldNode: RaftNode): void {
  const { node, rules } = ctx;
  if (hasFixedMembers(oldNode) && hasFixedMembers(node)) return;
  reportIfConfigurationChanged(ctx, oldNode);
  const hasTimer = node.electionTimer !== null;
  if (hasTimer === canLead(node, rules)) return;
  const follower = ctx.editNode();
  follower.electionTimer = hasTimer ? null : ctx.newElectionTimer();
  follower.candidacy = null;
}
