import { membershipRoleOf } from '../../../../teaching/explain/members/displayed-configuration.js';
import { leaderQuorumContact } from '../../../../teaching/explain/members/leader-quorum-contact.js';
import type { VoterChange } from '../../../../teaching/explain/members/voter-change.js';
import type { MembershipChangeWords } from '../../../../i18n/en/membership-change.js';
import type { CapabilityLabelWords } from '../../../../i18n/en/capability-labels.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { Configuration } from '../../../../core/raft/configuration.js';
import { configurationOf, hasFixedMembers, isPreCandidate } from '../../../../core/raft/node.js';
import { canLead } from '../../../../core/raft/quorum.js';
import {
  isServerRunning,
  wasNeverReached,
  mayBeUp,
  type RaftServer,
} from '../../../../core/server/raft-server.js';
import { findLeader, type World } from '../../../../core/simulation/world.js';
import { capitalizeName } from '../../../ui/formatting.js';
import { needsNewCluster, type MembershipDraft } from '../members/draft-plan.js';
import type { QuorumGuess } from '../members/member-selection.js';
import type { NodeDecoration } from '../../../diagrams/stage/node-disc.js';
import { LeaderCrownGauge, LeaseCountdownText } from './lease-gauge.js';

/** Decorates a pre-candidate, a leader that transfers leadership, and a leader with a read, a lease or CheckQuorum. */
export function capabilityDecoration(
  world: World,
  server: RaftServer,
  words: CapabilityLabelWords,
  { roles }: Words,
  readIndex: number | undefined,
): NodeDecoration {
  const { id, node, status } = server;
  if (!isServerRunning(server)) return {};
  if (isPreCandidate(node)) {
    const ariaDetails = words.asking(node.currentTerm + 1);
    return { className: 'pre-candidate', roleName: roles.preCandidate, ariaDetails };
  }
  const transfer = node.leadership?.beyond?.transfer;
  const contact = leaderQuorumContact(world, node, world.time);
  const isTimeoutNowSent = transfer?.isTold === true;
  const crown =
    isTimeoutNowSent || contact ? (
      <LeaderCrownGauge id={id} isEmpty={isTimeoutNowSent} />
    ) : undefined;
  const readNote = readIndex === undefined ? undefined : words.readIndex(readIndex);
  const note: NodeDecoration['note'] =
    contact?.lease && status === 'up'
      ? (lines) => <LeaseCountdownText id={id} lines={lines} />
      : readNote;
  if (transfer)
    return { crown, note, roleDetail: `→ ${transfer.to}`, ariaDetails: words.handing(transfer.to) };
  return { crown, note };
}

/** The state of membership that the stage draws. */
interface MembershipScene {
  readonly world: World;
  readonly members: Configuration;
  readonly change: VoterChange | null;
  readonly choice: MembershipDraft | QuorumGuess | null;
}

/**
 * Returns the decoration of a learner or of a server outside the cluster. It also marks servers that the user picks
 * while editing a membership change or answering a question about one.
 */
export function membershipDecoration(
  server: RaftServer,
  scene: MembershipScene,
  words: MembershipChangeWords,
): NodeDecoration {
  const { choice, members, world } = scene;
  const decoration = decorateByMembership(server, scene, words);
  if (choice === null) return decoration;
  if (choice.kind === 'guess') {
    const selected = choice.chosen.includes(server.id);
    return { ...decoration, selected, ...(selected && { roleDetail: words.bet.has }) };
  }
  const restarts = !mayBeUp(server) && needsNewCluster(world, choice);
  const effect = effectOfDraft(server.id, choice, members) ?? (restarts ? 'restart' : null);
  const text = effect && words.draft.effects[effect];
  if (world.servers.some(({ id }) => id === server.id))
    return text === null ? decoration : { ...decoration, roleDetail: text, ariaDetails: text };
  const note = text ?? words.draft.effects.none;
  return { className: 'outsider', roleName: words.draft.newServer, note, ariaDetails: note };
}

function effectOfDraft(
  id: string,
  { wanted }: MembershipDraft,
  members: Configuration,
): 'voter' | 'learner' | 'outsider' | null {
  const planned = membershipRoleOf({ ...wanted, voters: [wanted.voters] }, id);
  return planned === membershipRoleOf(members, id) ? null : planned;
}

function decorateByMembership(
  server: RaftServer,
  scene: MembershipScene,
  words: MembershipChangeWords,
): NodeDecoration {
  const { node, status } = server;
  const role = wasNeverReached(server) ? null : nonVoterRoleOf(server, scene);
  if (role === null && scene.change === null && hasFixedMembers(node)) return {};
  const { voters } = configurationOf(node);
  const part = role && words.parts[role];
  const isFollower = node.leadership === null && node.candidacy === null;
  const decoration: NodeDecoration = {
    ariaDetails: [part, voters.flat().length > 0 && words.usesInWords(voters)]
      .filter(Boolean)
      .join(', '),
    ...(role !== null && isFollower && { className: role === 'learner' ? role : 'outsider' }),
  };
  if (status !== 'up') return decoration;
  // Keep the usual role and countdown if the server still has them, as when it has not yet learned of its removal.
  const hasCountdown = canLead(node) || node.electionTimer !== null || node.leadership !== null;
  if (hasCountdown) return part === null ? decoration : { ...decoration, roleDetail: part };
  const longestLog = Math.max(node.log.length, findLeader(scene.world)?.node.log.length ?? 0);
  return {
    ...decoration,
    ...(part !== null && { roleName: capitalizeName(part) }),
    note: role === 'learner' ? words.entries(node.log.length, longestLog) : words.noTimer,
  };
}

/** A server's role in the configuration; null if it is a voter or about to become one. */
function nonVoterRoleOf(
  { id, node }: RaftServer,
  { members, change, choice }: MembershipScene,
): keyof MembershipChangeWords['parts'] | null {
  const role = membershipRoleOf(members, id);
  if (role !== 'outsider') return role === 'voter' ? null : role;
  const isInChange = choice?.kind !== 'draft' && change?.flat().includes(id) === true;
  if (isInChange || members.voters.flat().length === 0) return null;
  return node.log.length > 0 ? 'removed' : 'outsider';
}
