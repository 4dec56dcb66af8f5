import type { NodeId, Role } from '../../core/raft/node.js';
import { roleOrStatusOf, type RoleOrStatus } from '../../core/server/raft-server.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';

/** The role that a server has after each cause. */
const ROLE_AFTER = {
  start: 'follower',
  timeout: 'candidate',
  timeoutAgain: 'candidate',
  preVote: 'candidate',
  preVoteWon: 'candidate',
  transfer: 'candidate',
  majority: 'leader',
  claimedWin: 'leader',
  leaderFound: 'follower',
  higherTerm: 'follower',
  editedRule: 'follower',
  noQuorum: 'follower',
  removed: 'follower',
} as const satisfies Record<string, Role>;

export type RoleChangeCause = keyof typeof ROLE_AFTER;

/** The arrows of Figure 4 in the Raft paper. */
export const ROLE_ARROWS = [
  { name: 'start', from: 'down', to: 'follower' },
  { name: 'campaign', from: 'follower', to: 'candidate' },
  { name: 'retry', from: 'candidate', to: 'candidate' },
  { name: 'win', from: 'candidate', to: 'leader' },
  { name: 'concede', from: 'candidate', to: 'follower' },
  { name: 'stepDown', from: 'leader', to: 'follower' },
] as const;

export type RoleArrow = (typeof ROLE_ARROWS)[number];

export interface RoleChange {
  readonly node: NodeId;
  readonly arrow: RoleArrow;
  readonly cause: RoleChangeCause;
}

/** Lists the arrows that servers took in one event, in order. The only server of a cluster takes two at once. */
export function roleChangesOf({
  before,
  after,
}: Readonly<Record<'before' | 'after', World>>): readonly RoleChange[] {
  const changes: RoleChange[] = [];
  for (const server of before.servers) {
    let role = roleOrStatusOf(server);
    for (const fact of after.event.facts) {
      const cause = 'node' in fact && fact.node === server.id ? causeOf(fact, role, after) : null;
      if (cause === null) continue;
      const arrow = findArrow(cause === 'start' ? 'down' : role, ROLE_AFTER[cause]);
      if (arrow !== undefined) changes.push({ node: server.id, arrow, cause });
      role = ROLE_AFTER[cause];
    }
  }
  return changes;
}

const findArrow = (from: RoleOrStatus, to: Role): RoleArrow | undefined =>
  ROLE_ARROWS.find((arrow) => arrow.from === from && arrow.to === to);

function causeOf(fact: Fact, role: RoleOrStatus, after: World): RoleChangeCause | null {
  switch (fact.kind) {
    case 'restarted':
    case 'wiped':
      return findServer(after, fact.node)?.status === 'down' ? null : 'start';
    case 'pre-vote-started':
      return 'preVote';
    case 'election-started':
      if (fact.rule === 'pre-vote') return 'preVoteWon';
      if (fact.rule === 'transfer') return 'transfer';
      return role === 'candidate' ? 'timeoutAgain' : 'timeout';
    case 'became-leader':
      return fact.votes === 0 || fact.despite || hasEditedRules(after) ? 'claimedWin' : 'majority';
    case 'leader-recognised':
      return 'leaderFound';
    case 'term-adopted':
      return fact.to > fact.from ? 'higherTerm' : 'editedRule';
    case 'stepped-down':
      return fact.rule === 'members' ? 'removed' : 'noQuorum';
    default:
      return null;
  }
}

const hasEditedRules = ({ edits, oddities }: World): boolean =>
  Object.keys({ ...edits, ...oddities.mistakes }).length > 0;
