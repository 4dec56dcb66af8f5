import { roleOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { linkName, rulesOf, type World } from '../../core/simulation/world.js';
import { endOfTurn, type GoalTurn } from './goal-turn.js';

/** Something that happened in a turn. A lesson cannot use the run's headlines, because they need later lessons' words. */
export type TurnNews =
  | { readonly kind: 'won'; readonly server: NodeId; readonly term: number }
  | { readonly kind: 'steppedDown' | 'staysCutOff'; readonly server: NodeId }
  | {
      readonly kind: 'campaigns';
      readonly server: NodeId;
      readonly term: number;
      readonly votes: number;
      readonly needed: number;
    }
  | { readonly kind: 'refused'; readonly servers: readonly NodeId[]; readonly candidate: NodeId }
  | {
      readonly kind: 'stored' | 'applied';
      readonly servers: readonly NodeId[];
      readonly command: string;
    };

/** Lists how the servers' roles and logs differ after a turn. Of several new entries, it names the last. */
export function listTurnNews(turn: GoalTurn): readonly TurnNews[] {
  const before = turn.moments[0].world;
  const after = endOfTurn(turn).world;
  const changes = after.servers.flatMap(({ status, node }, i) => {
    const old = before.servers[i]?.node;
    return status === 'up' && old !== undefined ? [{ old, node }] : [];
  });
  const entryNews = (kind: 'stored' | 'applied', find: typeof newlyStored): readonly TurnNews[] => {
    const commands = changes.map(({ old, node }) => find(old, node));
    return [...new Set(commands)].flatMap((command) => {
      const servers = changes.filter((_, i) => commands[i] === command).map(({ node }) => node.id);
      return command === undefined ? [] : { kind, servers, command };
    });
  };
  return [
    ...changes.flatMap(({ old, node }) => roleNews(old, node, turn)),
    ...entryNews('stored', newlyStored),
    ...entryNews('applied', newlyApplied),
    // A phone may show only the logs, in which a cut cannot be seen.
    ...after.servers
      .filter(({ id }) => isCutOff(before, id) && isCutOff(after, id))
      .map(({ id }): TurnNews => ({ kind: 'staysCutOff', server: id })),
  ];
}

const isCutOff = (world: World, id: NodeId): boolean =>
  world.servers.every((other) => other.id === id || world.cuts.includes(linkName(id, other.id)));

function newlyStored(old: RaftNode, { log }: RaftNode): string | undefined {
  const newest = [...log].at(-1)?.command;
  return [...old.log].some(({ command }) => command === newest) ? undefined : newest;
}

const newlyApplied = (old: RaftNode, { log, lastApplied }: RaftNode): string | undefined =>
  lastApplied > old.lastApplied ? log.at(lastApplied).command : undefined;

const countVotes = ({ servers }: World, { id, currentTerm }: RaftNode): number =>
  servers.filter(({ node }) => node.currentTerm === currentTerm && node.votedFor === id).length;

function roleNews(old: RaftNode, node: RaftNode, turn: GoalTurn): readonly TurnNews[] {
  const { id: server, currentTerm: term } = node;
  const role = roleOf(node);
  const isSame = role === roleOf(old) && term === old.currentTerm;
  if (role === 'leader') return isSame ? [] : [{ kind: 'won', server, term }];
  if (role === 'follower') return roleOf(old) === 'leader' ? [{ kind: 'steppedDown', server }] : [];
  const { world } = endOfTurn(turn);
  const votes = countVotes(world, node);
  if (isSame && votes === countVotes(turn.moments[0].world, node)) return [];
  const needed = rulesOf(world).majority(world.servers.length);
  const refusals = turn.moments
    .slice(1)
    .flatMap((moment) => moment.world.event.facts)
    .flatMap((fact) =>
      fact.kind === 'vote-refused' && fact.candidate === server ? fact.node : [],
    );
  const servers = [...new Set(refusals)].toSorted();
  return [
    { kind: 'campaigns', server, term, votes, needed },
    ...(servers.length > 0 ? [{ kind: 'refused', servers, candidate: server } as const] : []),
  ];
}
