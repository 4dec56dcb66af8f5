import {
  formatConfiguration,
  isVoter,
  membersOf,
  newVoters,
} from '../../core/raft/configuration.js';
import { isChanging, objectionToChange } from '../../core/raft/members.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import type { Order, Wishes } from '../../core/server/event-stream.js';
import { hasWay } from '../../core/server/reads.js';
import { refusal, type Said } from './clients.js';
import type { Call } from './peers.js';
import { words } from './words.js';

/** The node when an admin request (`/transfer`, `/compact` or `/members`) arrives. */
interface Situation {
  readonly node: RaftNode;
  readonly rules: Rules;
  readonly isForwarded: boolean;
  readonly addressOf: (id: NodeId) => string | undefined;
}

/** An immediate response, a request to forward to the leader, or a step to run. `findResponse` is null until that step's result is known. */
type Plan =
  | Said
  | Call
  | { readonly input: Order; readonly outcome: (node: RaftNode) => Said | null };

type Of<Kind> = Extract<Order, { kind: Kind }>;

/** Limit for old and new members together, so that their list fits into an entry. */
const MOST_MEMBERS = 18;

/** Returns an error response if the read needs a capability that is off, and otherwise null. */
export function objectionTo({ read }: Wishes, rules: Rules): Said | null {
  if (read === undefined || hasWay(read, rules)) return null;
  return refusal(words.needs(`A read by ${read}`, read === 'lease' ? 'lease-reads' : 'read-index'));
}

export function planFor(order: Order, situation: Situation): Plan {
  switch (order.kind) {
    case 'transfer':
      return transfer(order, situation);
    case 'compact':
      return compact(order, situation);
    case 'reconfigure':
      return reconfigure(order, situation);
  }
}

const notNow = (error: string, leader: NodeId | null): Said => ({
  status: 503,
  body: { error, ...(leader !== null && { leader }) },
});

function forward(path: string, body: object, { node, isForwarded }: Situation): Plan {
  const { leaderId: to } = node;
  if (to === null) return notNow('no-leader', null);
  return isForwarded ? notNow('not-leader', to) : { to, path, body };
}

function transfer(input: Of<'transfer'>, situation: Situation): Plan {
  const [{ to }, { node, rules }] = [input, situation];
  if (!rules.transfers()) return refusal(words.needs('A transfer', 'transfer'));
  if (node.leadership === null) return forward('/transfer', { to }, situation);
  if (!isVoter(configurationOf(node), to)) return refusal(words.notAVoter(to));
  const outcome = ({ leaderId: leader, currentTerm: term, leadership }: RaftNode): Said | null => {
    if (leader === to) return { status: 200, body: { leader, term } };
    const isUnderWay = leader === null || leadership?.beyond?.transfer?.to === to;
    return isUnderWay ? null : notNow('given-up', leader);
  };
  return { input, outcome };
}

function compact(input: Of<'compact'>, { node: { lastApplied }, rules }: Situation): Plan {
  if (!rules.compacts()) return refusal(words.needs('A snapshot', 'snapshots'));
  if ((input.index ?? 0) > lastApplied) return refusal(words.notApplied(lastApplied));
  return { input, outcome: ({ log }) => ({ status: 200, body: { lastIncludedIndex: log.start } }) };
}

function reconfigure(order: Of<'reconfigure'>, situation: Situation): Plan {
  const [{ members, catchUp }, { node, rules, addressOf }] = [order, situation];
  if (rules.changesVoters() === null && !rules.hasLearners())
    return refusal(words.change['fixed-voters']);
  const reason = objectionToChange(node, members, rules);
  switch (reason) {
    case 'not-leader':
      return forward('/members', { ...members, catchUp }, situation);
    case 'unchanged':
      return changed(node);
    case 'transferring':
    case 'under-way':
    case 'no-commit-in-term':
      return notNow(reason, node.id);
    case null:
      break;
    default:
      return refusal(words.change[reason]);
  }
  const [voters, learners] = [members.voters.toSorted(), members.learners.toSorted()];
  const all = new Set([...membersOf(configurationOf(node)), ...voters, ...learners]);
  if (all.size > MOST_MEMBERS) return refusal(words.tooManyMembers(MOST_MEMBERS));
  const addresses: Record<NodeId, string> = {};
  for (const id of all) {
    const address = members.addresses?.[id] ?? addressOf(id);
    if (address === undefined) return refusal(words.noAddress(id));
    const { origin } = new URL(address);
    // One process would count as two voters.
    if (Object.values(addresses).includes(origin)) return refusal(words.sharedAddress(origin));
    addresses[id] = origin;
  }
  const wanted = formatConfiguration({ voters: [voters], learners });
  const outcome = (later: RaftNode): Said | null => {
    if (isChanging(later)) return null;
    if (formatConfiguration(configurationOf(later)) === wanted) return changed(later);
    return notNow(later.leadership === null ? 'outcome-unknown' : 'given-up', later.leaderId);
  };
  return { input: { ...order, members: { voters, learners, addresses } }, outcome };
}

function changed(node: RaftNode): Said {
  const configuration = configurationOf(node);
  return { status: 200, body: { ...configuration, voters: newVoters(configuration) } };
}
