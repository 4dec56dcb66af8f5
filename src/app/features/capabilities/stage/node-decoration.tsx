import { contactOf } from '../../../../teaching/explain/members/contact.js';
import type { MemberWords } from '../../../../i18n/en/members.js';
import type { OperationWords } from '../../../../i18n/en/operations.js';
import { configurationOf, hasFixedMembers, isAsking } from '../../../../core/raft/node.js';
import { canLead } from '../../../../core/raft/quorum.js';
import { isRunning, isUnknown, type Server } from '../../../../core/server/server.js';
import { leaderOf, type World } from '../../../../core/simulation/world.js';
import { asHeading } from '../../../ui/terms.js';
import { fateOf, partOf, type Scene } from '../../members/labels.js';
import type { Geometry, Spot } from '../../../diagrams/stage/geometry.js';
import type { Guise } from '../../../diagrams/stage/node.js';
import { linesOf } from '../../../diagrams/stage/node-label.js';
import { Crown, LeaseLine } from './crown.js';

interface Seated {
  readonly world: World;
  readonly server: Server;
  readonly spot: Spot;
  readonly geometry: Geometry;
}

/** Decorates a pre-candidate, a leader that transfers leadership, and a leader with a lease or CheckQuorum. */
export function guiseAtWork(
  { world, server, spot, geometry }: Seated,
  words: OperationWords,
): Guise {
  const { id, node, status } = server;
  if (!isRunning(server)) return {};
  if (isAsking(node)) {
    const name = words.asking(node.currentTerm + 1);
    return { kind: 'asking', name, told: name };
  }
  const transfer = node.leadership?.beyond?.transfer;
  const contact = contactOf(world, node, world.time);
  const isSent = transfer?.isTold === true;
  const crown = isSent || contact ? <Crown id={id} isSent={isSent} /> : undefined;
  if (transfer)
    return { crown, name: words.handing(transfer.to), told: words.handing(transfer.to) };
  const at = geometry.level?.names && status === 'up' && linesOf(spot, geometry)?.first;
  return contact?.lease && at
    ? { crown, name: '', note: <LeaseLine id={id} at={at} /> }
    : { crown };
}

/** Decorates a learner, a non-member, and a server that the user can select. */
export function guiseAsMember(
  { world, server, spot, geometry }: Seated,
  scene: Scene,
  words: MemberWords,
): Guise {
  const { id, node, status } = server;
  const { choice } = scene;
  if (choice?.kind === 'guess') return { selected: choice.chosen.includes(id) };
  const part = isUnknown(server) ? null : partOf(server, scene);
  const kind =
    part === 'learner'
      ? part
      : part === null || node.leadership || node.candidacy
        ? ''
        : 'outsider';
  if (choice !== null) return { kind, told: words.plan.told[fateOf(id, choice, scene) ?? 'stays'] };
  if (part === null && scene.change === null && hasFixedMembers(node)) return {};
  const { voters } = configurationOf(node);
  const told = [part && words.parts[part], voters.flat().length > 0 && words.goesByInWords(voters)]
    .filter(Boolean)
    .join(', ');
  const at = linesOf(spot, geometry)?.timer;
  if (status !== 'up' || canLead(node) || node.electionTimer || node.leadership || !at)
    return { kind, told };
  const note = (text: string) => (
    <text x={at.x} y={at.y} textAnchor={at.anchor}>
      {text}
    </text>
  );
  if (part !== 'learner') return { kind, told, note: note(words.noTimer) };
  const all = Math.max(node.log.length, leaderOf(world)?.node.log.length ?? 0);
  const progress = geometry.level?.names
    ? words.entries(node.log.length, all)
    : words.parts.learner;
  return { kind, told, name: asHeading(words.parts.learner), note: note(progress) };
}
