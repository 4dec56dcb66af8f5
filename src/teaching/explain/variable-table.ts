import { lastLogTerm, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { isServerRunning } from '../../core/server/raft-server.js';
import { findServer, type World } from '../../core/simulation/world.js';
import type { PeerKnowledge } from './knowledge/knowledge-from-messages.js';
import type { NodeKnowledge } from './knowledge/node-knowledge.js';

/** The value of a variable that is null, or that does not exist, as in the memory of a crashed server. */
export const NO_VALUE = '–';
export const UNKNOWN_VALUE = '?';

export type VariableValue = number | string;

/**
 * The variables of every server, in the order of Figure 2. `field` is the key in the glossary and in a recording's
 * unknown fields.
 */
const SERVER_VARIABLES = [
  { name: 'currentTerm', field: 'currentTerm', isPersistent: true },
  { name: 'votedFor', field: 'votedFor', isPersistent: true },
  { name: 'log.lastIndex', field: 'log', isPersistent: true },
  { name: 'log.lastTerm', field: 'log', isPersistent: true },
  { name: 'snapshot', field: 'lastIncludedIndex', isPersistent: true },
  { name: 'commitIndex', field: 'commitIndex', isPersistent: false },
  { name: 'lastApplied', field: 'lastApplied', isPersistent: false },
] as const;

const LEADER_VARIABLES = [
  { name: 'nextIndex', field: 'nextIndex', isPersistent: false },
  { name: 'matchIndex', field: 'matchIndex', isPersistent: false },
] as const;

type Variable = (typeof SERVER_VARIABLES | typeof LEADER_VARIABLES)[number] & {
  /** The leader that owns this nextIndex or matchIndex variable, which has one value per follower. */
  readonly leader?: NodeId;
};

export interface VariableCell {
  readonly id: NodeId;
  readonly value: VariableValue;
  /** The earlier value; null if it is the same. */
  readonly old: VariableValue | null;
}

export type VariableRow = Variable & { readonly cells: readonly VariableCell[] };

/**
 * Returns the table's rows: one per variable, with a cell per server. Each server that leads in `before` or `after`
 * adds a nextIndex row and a matchIndex row. With a `viewer`, the other servers have only the values that it has learned.
 */
export function variableRowsOf(
  before: World,
  after: World,
  unknownFields: ReadonlySet<string> = new Set(),
  viewer?: Pick<NodeKnowledge, 'node' | 'others'>,
): readonly VariableRow[] {
  const isVisible = (id: NodeId): boolean => viewer === undefined || id === viewer.node;
  const nodes = [...before.servers, ...after.servers]
    .filter(({ id }) => isVisible(id))
    .map(({ node }) => node);
  const hasSnapshots =
    after.capabilities.includes('snapshots') || nodes.some(({ log }) => log.start > 0);
  const leaderVariables = after.servers
    .filter(({ id }) => nodes.some((node) => node.id === id && node.leadership !== null))
    .flatMap(({ id }) => variablesOfLeader(id));
  const toRow = (variable: Variable): VariableRow => ({
    ...variable,
    cells: after.servers.map(({ id }) => {
      if (!isVisible(variable.leader ?? id)) {
        const peer = viewer?.others.find((other) => other.id === id);
        return { id, value: (peer && learnedValue(peer, variable)) ?? UNKNOWN_VALUE, old: null };
      }
      const old = valueIn(before, variable, id, unknownFields);
      const value = valueIn(after, variable, id, unknownFields);
      return { id, value, old: old === value ? null : old };
    }),
  });
  return [
    ...SERVER_VARIABLES.filter(({ name }) => hasSnapshots || name !== 'snapshot'),
    ...(leaderVariables.length > 0 ? leaderVariables : LEADER_VARIABLES),
  ].map(toRow);
}

/** Returns the value that a server has learned from a peer's messages, or null. */
function learnedValue(peer: PeerKnowledge, { name }: Variable): VariableValue | null {
  if (name === 'currentTerm') return peer.term;
  if (name === 'votedFor' || name === 'commitIndex') return peer[name];
  if (peer.reaches?.exactly !== true) return null;
  const { log, reaches } = peer;
  if (name === 'log.lastIndex') return reaches.index;
  return name === 'log.lastTerm' && log.length === reaches.index
    ? termOrUnknown(lastLogTerm(log))
    : null;
}

const variablesOfLeader = (leader: NodeId): readonly Variable[] => [
  { ...LEADER_VARIABLES[0], leader },
  { ...LEADER_VARIABLES[1], leader },
];

export const hasChangedCell = ({ cells }: VariableRow): boolean =>
  cells.some(({ old }) => old !== null);

function valueIn(
  world: World,
  { name, field, isPersistent, leader }: Variable,
  id: NodeId,
  unknownFields: ReadonlySet<string>,
): VariableValue {
  const owner = findServer(world, leader ?? id);
  if (owner === undefined || id === leader) return NO_VALUE;
  if (owner.status === 'unreachable') return UNKNOWN_VALUE;
  if (!isPersistent && !isServerRunning(owner)) return NO_VALUE;
  const isOfLeader = name === 'nextIndex' || name === 'matchIndex';
  if (isOfLeader && owner.node.leadership === null) return NO_VALUE;
  return unknownFields.has(field) || owner.unrecorded?.some((name) => name === field)
    ? UNKNOWN_VALUE
    : (readVariable(owner.node, name, id) ?? NO_VALUE);
}

function readVariable(
  node: RaftNode,
  name: Variable['name'],
  follower: NodeId,
): VariableValue | null | undefined {
  switch (name) {
    case 'log.lastIndex':
      return node.log.length;
    case 'log.lastTerm':
      return termOrUnknown(lastLogTerm(node.log));
    case 'snapshot':
      return node.log.snapshot?.lastIncludedIndex;
    case 'nextIndex':
    case 'matchIndex':
      return node.leadership?.[name][follower];
    default:
      return node[name];
  }
}

/** Returns a term for display, or `?` for the negative term of an entry that a recording omits. */
export const termOrUnknown = (term: number): VariableValue => (term < 0 ? UNKNOWN_VALUE : term);
