import { roleOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { rulesOf, type World } from '../../core/simulation/world.js';
import { isIsolated } from '../../core/simulation/isolation.js';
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
      readonly kind: 'deleted' | 'stored' | 'applied';
      readonly servers: readonly NodeId[];
      readonly commands: readonly string[];
    };

/** Lists how the servers' roles and logs differ after a turn. Of several new entries, it names the last. */
export function listTurnNews(turn: GoalTurn): readonly TurnNews[] {
  const before = turn.moments[0].world;
  const after = endOfTurn(turn).world;
  const changes = after.servers.flatMap(({ status, node }, i) => {
    const old = before.servers[i]?.node;
    return status === 'up' && old !== undefined ? [{ old, node }] : [];
  });
  const entryNews = (
    kind: 'deleted' | 'stored' | 'applied',
    find: typeof newlyStored,
  ): readonly TurnNews[] => {
    const lists = changes.map(({ old, node }) => find(old, node));
    const keys = lists.map((commands) => commands.join());
    return lists.flatMap((commands, at) => {
      const key = commands.join();
      const servers = changes.filter((_, i) => keys[i] === key).map(({ node }) => node.id);
      return commands.length > 0 && keys.indexOf(key) === at ? { kind, servers, commands } : [];
    });
  };
  return [
    ...changes.flatMap(({ old, node }) => roleNews(old, node, turn)),
    ...entryNews('deleted', newlyDeleted),
    ...entryNews('stored', newlyStored),
    ...entryNews('applied', newlyApplied),
    // A phone may show only the logs, in which a cut cannot be seen.
    ...after.servers
      .filter(({ id }) => isIsolated(before, id) && isIsolated(after, id))
      .map(({ id }): TurnNews => ({ kind: 'staysCutOff', server: id })),
  ];
}

const newlyDeleted = (old: RaftNode, { log }: RaftNode): readonly string[] =>
  [...old.log]
    .filter(({ term }, i) => !log.has(i + 1) || log.at(i + 1).term !== term)
    .map(({ command }) => command);

function newlyStored(old: RaftNode, { log }: RaftNode): readonly string[] {
  const newest = [...log].at(-1)?.command;
  return newest === undefined || [...old.log].some(({ command }) => command === newest)
    ? []
    : [newest];
}

const newlyApplied = (old: RaftNode, { log, lastApplied }: RaftNode): readonly string[] =>
  lastApplied > old.lastApplied ? [log.at(lastApplied).command] : [];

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
