import { leaderQuorumContact } from '../../../../teaching/explain/members/leader-quorum-contact.js';
import type { MemberWords } from '../../../../i18n/en/members.js';
import type { CapabilityLabelWords } from '../../../../i18n/en/capability-labels.js';
import { configurationOf, hasFixedMembers, isPreCandidate } from '../../../../core/raft/node.js';
import { canLead } from '../../../../core/raft/quorum.js';
import { isServerRunning, wasNeverReached, type Server } from '../../../../core/server/server.js';
import { findLeader, type World } from '../../../../core/simulation/world.js';
import { capitalizeName } from '../../../ui/formatting.js';
import {
  plannedChangeFor,
  nonVoterRoleOf,
  type MembershipScene,
} from '../../members/member-labels.js';
import type { StageGeometry, NodePlacement } from '../../../diagrams/stage/geometry.js';
import type { NodeDecoration } from '../../../diagrams/stage/node-disc.js';
import { layOutNodeLabel } from '../../../diagrams/stage/node-label-layout.js';
import { LeaderCrownGauge, LeaseCountdownText } from './lease-gauge.js';

interface PlacedServer {
  readonly world: World;
  readonly server: Server;
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
}

/** Decorates a pre-candidate, a leader that transfers leadership, and a leader with a lease or CheckQuorum. */
export function capabilityDecoration(
  { world, server, spot, geometry }: PlacedServer,
  words: CapabilityLabelWords,
): NodeDecoration {
  const { id, node, status } = server;
  if (!isServerRunning(server)) return {};
  if (isPreCandidate(node)) {
    const roleName = words.asking(node.currentTerm + 1);
    return { className: 'asking', roleName, ariaDetails: roleName };
  }
  const transfer = node.leadership?.beyond?.transfer;
  const contact = leaderQuorumContact(world, node, world.time);
  const isTimeoutNowSent = transfer?.isTold === true;
  const crown =
    isTimeoutNowSent || contact ? (
      <LeaderCrownGauge id={id} isSent={isTimeoutNowSent} />
    ) : undefined;
  if (transfer)
    return { crown, roleName: words.handing(transfer.to), ariaDetails: words.handing(transfer.to) };
  const position =
    geometry.level?.names && status === 'up' && layOutNodeLabel(spot, geometry)?.textStart;
  return contact?.lease && position
    ? { crown, roleName: '', note: <LeaseCountdownText id={id} at={position} /> }
    : { crown };
}

/** Decorates a learner, a non-member, and a server that the user can select. */
export function membershipDecoration(
  { world, server, spot, geometry }: PlacedServer,
  scene: MembershipScene,
  words: MemberWords,
): NodeDecoration {
  const { id, node, status } = server;
  const { choice } = scene;
  if (choice?.kind === 'guess') return { selected: choice.chosen.includes(id) };
  const role = wasNeverReached(server) ? null : nonVoterRoleOf(server, scene);
  const className =
    role === 'learner'
      ? role
      : role === null || node.leadership || node.candidacy
        ? ''
        : 'outsider';
  if (choice !== null)
    return {
      className,
      ariaDetails: words.plan.statusLabels[plannedChangeFor(id, choice, scene) ?? 'stays'],
    };
  if (role === null && scene.change === null && hasFixedMembers(node)) return {};
  const { voters } = configurationOf(node);
  const ariaDetails = [
    role && words.parts[role],
    voters.flat().length > 0 && words.usesInWords(voters),
  ]
    .filter(Boolean)
    .join(', ');
  const position = layOutNodeLabel(spot, geometry)?.timer;
  if (status !== 'up' || canLead(node) || node.electionTimer || node.leadership || !position)
    return { className, ariaDetails };
  const note = (text: string) => (
    <text x={position.x} y={position.y} textAnchor={position.anchor}>
      {text}
    </text>
  );
  if (role !== 'learner') return { className, ariaDetails, note: note(words.noTimer) };
  const longestLog = Math.max(node.log.length, findLeader(world)?.node.log.length ?? 0);
  const progress = geometry.level?.names
    ? words.entries(node.log.length, longestLog)
    : words.parts.learner;
  return {
    className,
    ariaDetails,
    roleName: capitalizeName(words.parts.learner),
    note: note(progress),
  };
}
