import type { FactOfKind } from '../../../core/simulation/facts.js';
import type { CapabilityFact } from '../../../core/raft/capability-facts.js';
import type { NodeId, RaftNode } from '../../../core/raft/node.js';
import { findServer } from '../../../core/simulation/world.js';
import { representativeFact } from '../../../core/history/fact-priority.js';
import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import { skippedMsOf } from '../skipped-time.js';
import type { EventCause, CauseSearcher } from './cause-searcher.js';
import {
  findCommitInSameEvent,
  findCompactionCause,
  findConfigurationCause,
  findLeadershipCause,
  findTermCause,
  findVoteRejectionCause,
  findStoredEntryCause,
  type OptionalCauses,
  type CauseFinder,
} from './cause-finders.js';

const clientRequestCause = (search: CauseSearcher) =>
  search.causeInSameEvent('act', 'client-asked');

/** Causes of the facts that only capabilities emit, besides the message or timer behind the event. */
export const CAPABILITY_CAUSE_FINDERS: {
  readonly [K in CapabilityFact['kind']]: CauseFinder<FactOfKind<K>> | null;
} = {
  'pre-vote-started': (f, search) => [findConfigurationCause(f.node, search)],
  'pre-vote-granted': null,
  'pre-vote-refused': (f, search) => [findVoteRejectionCause(f, search)],
  'pre-vote-counted': (f, search) => [
    f.old === undefined ? null : findConfigurationCause(f.node, search),
  ],
  'stepped-down': (f, search) => {
    if (f.rule === 'members')
      return [findCommitInSameEvent(f.node, search), findConfigurationCause(f.node, search)];
    const now = search.world.time + skippedMsOf(search.before, search.world);
    const staleContacts = findContactCauses(
      'old-contact',
      f.node,
      search,
      (at) => at <= now - f.within,
    );
    return [
      ...(staleContacts.length > 0 ? staleContacts : [findLeadershipCause(f.node, search)]),
      findConfigurationCause(f.node, search),
    ];
  },

  'transfer-started': null,
  'timeout-now-sent': (f, search) => [
    search.causeInSameEvent('transfer', 'transfer-started', f.node) ??
      findTransferCause(f.node, search),
  ],
  'timeout-now-ignored': (f, search) => [
    f.term < f.currentTerm
      ? findTermCause(f.node, f.currentTerm, search)
      : findConfigurationCause(f.node, search),
  ],
  'transfer-given-up': (f, search) => [findTransferCause(f.node, search)],

  'read-taken': (f, search) => [
    clientRequestCause(search),
    f.noLease === 'has-yielded' ? findTimeoutNowCause(f.node, search) : null,
  ],
  'read-waits': (f, search) => [clientRequestCause(search), findLeadershipCause(f.node, search)],
  'read-confirmed': findReadConfirmationCauses,
  'read-by-lease': (f, search) => [
    clientRequestCause(search),
    ...findContactCauses('contact', f.node, search, () => true),
  ],
  'read-locally': (_, search) => [clientRequestCause(search)],

  'snapshot-taken': (f, search) => [findCommitIndexCause(f.node, f.lastIncludedIndex, search)],
  'snapshot-sent': (f, search) =>
    f.nextIndex === null ? [] : [findCompactionCause(f.node, f.nextIndex, search)],
  'snapshot-refused': (f, search) => [findTermCause(f.node, f.currentTerm, search)],
  'snapshot-ignored': (f, search) => [findCommitIndexCause(f.node, f.lastIncludedIndex, search)],
  'snapshot-installed': null,
  'snapshot-acknowledged': null,

  'client-registered': (f, search) => [
    findCommitInSameEvent(f.node, search),
    findStoredEntryCause('entry', f.node, f.index, null, search),
  ],
  'duplicate-skipped': (f, search) => [
    findCommitInSameEvent(f.node, search),
    findStoredEntryCause('entry', f.node, f.index, null, search),
    f.first === null ? null : findStoredEntryCause('first-try', f.node, f.first, null, search),
    findFirstExecutionCause(f, search),
  ],

  configured: ({ node, how, index }, search) => [
    how === 'applied' ? findCommitIndexCause(node, index, search) : null,
    how === 'appended'
      ? findMembershipStepCause(node, search)
      : (search.causeInSameEvent('snapshot', 'snapshot-installed', node) ??
        search.causeInSameEvent(
          'entry',
          how === 'received' ? 'append-accepted' : 'entries-deleted',
          node,
        )),
  ],
  'configuration-refused': ({ node, reason }, search) => {
    if (reason === 'transferring') return [findTransferCause(node, search)];
    if (reason === 'no-commit-in-term') return [findLeadershipCause(node, search)];
    return reason === 'under-way'
      ? [findCatchUpCause(node, search) ?? findConfigurationCause(node, search)]
      : [];
  },
  'catch-up-started': null,
  'caught-up': (f, search) => [findCatchUpCause(f.node, search)],
  'catch-up-failed': (f, search) => [findCatchUpCause(f.node, search)],
};

/** The field in which a leader keeps its state for capabilities. */
const CAPABILITY_STATE_FIELD = 'beyond';

const capabilityStateOf = (node: RaftNode | undefined) => node?.leadership?.beyond;

export function findTransferCause(id: NodeId, search: CauseSearcher): EventCause | null {
  return search.causeOfRememberedTime(
    { kind: 'transfer', node: id, field: CAPABILITY_STATE_FIELD },
    (node) => capabilityStateOf(node)?.transfer?.since,
  );
}

const hasYielded = (node: RaftNode) => capabilityStateOf(node)?.hasYielded === true;

function findTimeoutNowCause(id: NodeId, search: CauseSearcher): EventCause | null {
  return search.causeOfNodeState({
    kind: 'transfer',
    node: id,
    holds: hasYielded,
    field: CAPABILITY_STATE_FIELD,
    atEvent: search.before.events,
  });
}

function findCatchUpCause(id: NodeId, search: CauseSearcher): EventCause | null {
  return search.causeOfNodeState({
    kind: 'catch-up',
    node: id,
    holds: (node) => capabilityStateOf(node)?.catchUp !== undefined,
    field: CAPABILITY_STATE_FIELD,
    atEvent: search.before.events,
  });
}

/** Finds the fact that made a leader continue a membership change by itself. */
export function findMembershipStepCause(node: NodeId, search: CauseSearcher): EventCause | null {
  if (search.userActionCause?.fact?.kind === 'reconfigure-by-hand') return null;
  return search.causeInSameEvent('act', 'caught-up', node) ?? findCommitInSameEvent(node, search);
}

/** Finds the latest reply from each follower whose time of last contact satisfies `isRelevant`. */
function findContactCauses(
  kind: 'contact' | 'old-contact',
  id: NodeId,
  search: CauseSearcher,
  isRelevant: (at: number) => boolean,
): OptionalCauses {
  return Object.entries(capabilityStateOf(findServer(search.before, id)?.node)?.heardAt ?? {})
    .filter(([, at]) => isRelevant(at))
    .map(([follower]) =>
      search.causeOfRememberedTime(
        { kind, node: id, field: 'nextIndex' },
        (node) => capabilityStateOf(node)?.heardAt[follower],
      ),
    )
    .filter(hasFact);
}

/** False for a cause that has no fact to display, such as a late rejection, which also counts as contact. */
const hasFact = (cause: EventCause | null): boolean => cause?.fact != null;

/** Finds the arrival of a read, and the earlier replies that confirmed it. */
function findReadConfirmationCauses(
  { node, command }: FactOfKind<'read-confirmed'>,
  search: CauseSearcher,
): OptionalCauses {
  const read = capabilityStateOf(findServer(search.before, node)?.node)?.reads.find(
    (pending) => pending.command === command,
  );
  if (read === undefined) return [clientRequestCause(search)];
  const holds = (leader: RaftNode) =>
    capabilityStateOf(leader)?.reads.some(({ call }) => call === read.call) === true;
  return [
    search.causeOfNodeState({
      kind: 'read',
      node,
      holds,
      field: CAPABILITY_STATE_FIELD,
      atEvent: search.before.events,
    }),
    ...search.before.servers
      .map(({ id }) =>
        search.causeOfNodeState({
          kind: 'contact',
          node,
          holds: (leader) => (capabilityStateOf(leader)?.heardRound[id] ?? 0) >= read.round,
          field: 'nextIndex',
          atEvent: search.before.events,
        }),
      )
      .filter(hasFact),
  ];
}

function findCommitIndexCause(
  node: NodeId,
  index: number,
  search: CauseSearcher,
): EventCause | null {
  return search.causeOfNodeState({
    kind: 'commit',
    node,
    holds: ({ commitIndex }) => commitIndex >= index,
    field: 'commitIndex',
  });
}

/** The step that recorded a client's sequence number in a node's sessions. */
function findFirstExecutionCause(
  { node, client, sequence }: FactOfKind<'duplicate-skipped'>,
  search: CauseSearcher,
): EventCause | null {
  return search.causeOfWorldState(
    'session',
    (world) => (findServer(world, node)?.sessions.get(client)?.sequence ?? -1) >= sequence,
    ({ event: { facts } }) =>
      facts.find((fact) => hasFactPurpose(fact, 'sets commitIndex')) ??
      representativeFact(facts) ??
      null,
  );
}
