import {
  formatConfiguration,
  isVoter,
  membersOf,
  newestVoterSet,
} from '../../core/raft/configuration.js';
import { isChangingMembers, whyCannotChangeMembers } from '../../core/raft/membership-change.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import type { AdminInput, ClientRequestOptions } from '../../core/server/node-step-event.js';
import { supportsReadMode } from '../../core/server/read-modes.js';
import { badRequestResponse, type JsonResponse } from './client-response-queue.js';
import type { PeerRequest } from './peer-client.js';
import { httpNodeTexts } from './user-facing-texts.js';

/** The node when an admin request (`/transfer`, `/compact` or `/members`) arrives. */
interface AdminContext {
  readonly node: RaftNode;
  readonly rules: Rules;
  readonly isForwarded: boolean;
  readonly addressOf: (id: NodeId) => string | undefined;
}

/**
 * How to handle an admin request: respond at once, forward it to the leader, or run a step. `findResponse` returns null
 * until that step's result is known.
 */
type AdminPlan =
  | JsonResponse
  | PeerRequest
  | { readonly input: AdminInput; readonly findResponse: (node: RaftNode) => JsonResponse | null };

type AdminRequestOf<Kind> = Extract<AdminInput, { kind: Kind }>;

/** Limit for old and new members together, so that their list fits into an entry. */
const MAX_MEMBERS = 18;

/** Returns an error response if the read needs a capability that is off, and otherwise null. */
export function rejectUnsupportedRead(
  { read }: ClientRequestOptions,
  rules: Rules,
): JsonResponse | null {
  if (read === undefined || supportsReadMode(read, rules)) return null;
  const capability = read === 'lease' ? 'lease-reads' : 'read-index';
  return badRequestResponse(httpNodeTexts.needsCapability(`A read by ${read}`, capability));
}

export function planAdminRequest(request: AdminInput, ctx: AdminContext): AdminPlan {
  switch (request.kind) {
    case 'transfer':
      return planTransfer(request, ctx);
    case 'compact':
      return planCompaction(request, ctx);
    case 'reconfigure':
      return planMembershipChange(request, ctx);
  }
}

const unavailable = (error: string, leader: NodeId | null): JsonResponse => ({
  status: 503,
  body: { error, ...(leader !== null && { leader }) },
});

function forwardToLeader(
  path: string,
  body: object,
  { node, isForwarded }: AdminContext,
): AdminPlan {
  const { leaderId: to } = node;
  if (to === null) return unavailable('no-leader', null);
  return isForwarded ? unavailable('not-leader', to) : { to, path, body };
}

function planTransfer(input: AdminRequestOf<'transfer'>, ctx: AdminContext): AdminPlan {
  const { to } = input;
  const { node, rules } = ctx;
  if (!rules.transfers())
    return badRequestResponse(httpNodeTexts.needsCapability('A transfer', 'transfer'));
  if (node.leadership === null) return forwardToLeader('/transfer', { to }, ctx);
  if (!isVoter(configurationOf(node), to)) return badRequestResponse(httpNodeTexts.notAVoter(to));
  const findResponse = (laterNode: RaftNode): JsonResponse | null => {
    const { leaderId: leader, currentTerm: term, leadership } = laterNode;
    if (leader === to) return { status: 200, body: { leader, term } };
    const isInProgress = leader === null || leadership?.beyond?.transfer?.to === to;
    return isInProgress ? null : unavailable('given-up', leader);
  };
  return { input, findResponse };
}

function planCompaction(
  input: AdminRequestOf<'compact'>,
  { node: { lastApplied }, rules }: AdminContext,
): AdminPlan {
  if (!rules.compacts())
    return badRequestResponse(httpNodeTexts.needsCapability('A snapshot', 'snapshots'));
  if ((input.index ?? 0) > lastApplied)
    return badRequestResponse(httpNodeTexts.notApplied(lastApplied));
  return {
    input,
    findResponse: ({ log }) => ({ status: 200, body: { lastIncludedIndex: log.start } }),
  };
}

function planMembershipChange(
  request: AdminRequestOf<'reconfigure'>,
  ctx: AdminContext,
): AdminPlan {
  const { members, catchUp } = request;
  const { node, rules, addressOf } = ctx;
  if (rules.changesVoters() === null && !rules.hasLearners())
    return badRequestResponse(httpNodeTexts.change['fixed-voters']);
  const reason = whyCannotChangeMembers(node, members, rules);
  switch (reason) {
    case 'not-leader':
      return forwardToLeader('/members', { ...members, catchUp }, ctx);
    case 'unchanged':
      return membersResponse(node);
    case 'transferring':
    case 'under-way':
    case 'no-commit-in-term':
      return unavailable(reason, node.id);
    case null:
      break;
    default:
      return badRequestResponse(httpNodeTexts.change[reason]);
  }
  const [voters, learners] = [members.voters.toSorted(), members.learners.toSorted()];
  const allMembers = new Set([...membersOf(configurationOf(node)), ...voters, ...learners]);
  if (allMembers.size > MAX_MEMBERS)
    return badRequestResponse(httpNodeTexts.tooManyMembers(MAX_MEMBERS));
  const addresses: Record<NodeId, string> = {};
  for (const id of allMembers) {
    const address = members.addresses?.[id] ?? addressOf(id);
    if (address === undefined) return badRequestResponse(httpNodeTexts.noAddress(id));
    const { origin } = new URL(address);
    // Reject a duplicate address, because one process would count as two voters.
    if (Object.values(addresses).includes(origin))
      return badRequestResponse(httpNodeTexts.sharedAddress(origin));
    addresses[id] = origin;
  }
  const targetConfiguration = formatConfiguration({ voters: [voters], learners });
  const findResponse = (laterNode: RaftNode): JsonResponse | null => {
    if (isChangingMembers(laterNode)) return null;
    if (formatConfiguration(configurationOf(laterNode)) === targetConfiguration)
      return membersResponse(laterNode);
    return unavailable(
      laterNode.leadership === null ? 'outcome-unknown' : 'given-up',
      laterNode.leaderId,
    );
  };
  return { input: { ...request, members: { voters, learners, addresses } }, findResponse };
}

function membersResponse(node: RaftNode): JsonResponse {
  const configuration = configurationOf(node);
  return { status: 200, body: { ...configuration, voters: newestVoterSet(configuration) } };
}
