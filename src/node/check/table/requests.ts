import type { NodeId } from '../../../core/raft/node.js';
import type { RequestToNode } from '../cases/node-link.js';
import type { SimulatedPeers } from '../cases/other-servers.js';
import type { TestedNode } from '../cases/tested-node.js';
import { LOG_LENGTH, RIVAL, shareLog } from './history.js';

/** A kind of request, and how it relates to the node's log (`history.ts`). */
export interface RequestKind {
  readonly path: RequestToNode['path'];
  /** Completes the sentence "Your node got …". */
  readonly description: string;
  readonly sender: NodeId;
  /** Gives the sender its log. */
  readonly prepare: (others: SimulatedPeers, node: TestedNode) => void;
  /** Brings the sender into a term, and returns a function that makes it send the request, as often as needed. */
  readonly enterTerm: (others: SimulatedPeers, term: number) => () => RequestToNode;
}

const voteRequest = (log: string, prepare: RequestKind['prepare'], sender = 'S3'): RequestKind => ({
  path: '/request_vote',
  description: `a RequestVote from ${log}`,
  sender,
  prepare,
  enterTerm(others, term) {
    if (others.stateOf(sender).currentTerm < term) others.timeOut(sender, term);
    return () => others.voteRequest(sender, term);
  },
});

const withEntries = (upTo: number) => (others: SimulatedPeers) => shareLog(others, ['S3'], upTo);

export const VOTE_REQUESTS = {
  equal: voteRequest('a candidate with the same log', withEntries(LOG_LENGTH)),
  shorter: voteRequest('a candidate with a shorter log', withEntries(LOG_LENGTH - 1)),
  longer: voteRequest('a candidate with a longer log', withEntries(LOG_LENGTH + 1)),
  // S3 has not heard that it was replaced as leader.
  older: voteRequest('a candidate with a longer but older log', (others) =>
    others.write('S3', LOG_LENGTH),
  ),
  newer: voteRequest('a candidate with a shorter but newer log', (others, node) => {
    others.elect('S3', node.freshTerm(), ['S2', 'S4']);
    others.write('S3', 1);
  }),
  repeated: voteRequest('the candidate that it had voted for', () => {}, 'S2'),
};

interface LeaderLog {
  /** The number of entries that the leader has from S5 when it is elected. */
  readonly shared: number;
  /** True if the leader has one more entry, from a term that the node never saw. */
  readonly hasOtherEntry?: true;
  /** The numbers of entries that it then appends and commits, and that it appends without committing them. */
  readonly committed?: number;
  readonly uncommitted?: number;
  /** The part of its log that it sends. By default, it sends the entries of its own term. */
  readonly range?: readonly [prevLogIndex: number, upTo: number];
}

const LEADER = 'S2';
const ITS_VOTERS = ['S3', 'S4'];

function appendEntries(description: string, log: LeaderLog): RequestKind {
  const { shared, hasOtherEntry, committed = 0, uncommitted = 0, range } = log;
  return {
    path: '/append_entries',
    description,
    sender: LEADER,
    prepare(others, node) {
      // The node can be elected later only if it has every entry that a majority has.
      shareLog(others, ITS_VOTERS, Math.min(shared, LOG_LENGTH));
      shareLog(others, [LEADER], shared);
      others.announceCommit(RIVAL, LEADER);
      if (!hasOtherEntry) return;
      others.elect(LEADER, node.freshTerm(), ITS_VOTERS);
      others.write(LEADER, 1);
    },
    enterTerm(others, term) {
      others.elect(LEADER, term, ITS_VOTERS);
      others.write(LEADER, committed);
      if (committed > 0) others.replicate(LEADER, ITS_VOTERS);
      others.write(LEADER, uncommitted);
      if (range !== undefined) return () => others.entriesAfter(LEADER, ...range);
      return () =>
        committed + uncommitted > 0 ? others.entries(LEADER) : others.heartbeat(LEADER);
    },
  };
}

/** S3 is elected with entries from its first term, so that the node's conflicting entries have the later term. */
const withOlderEntries = (
  description: string,
  request: (others: SimulatedPeers) => RequestToNode,
): RequestKind => ({
  path: '/append_entries',
  description,
  sender: 'S3',
  prepare: (others) => others.write('S3', LOG_LENGTH - 1),
  enterTerm(others, term) {
    others.elect('S3', term, ['S2', 'S4']);
    return () => request(others);
  },
});

/**
 * No accepted request has a leaderCommit beyond its last entry. Many servers get that wrong, so only the case
 * `follower-commit` depends on it.
 */
export const APPEND_REQUESTS = {
  heartbeat: appendEntries('a heartbeat that follows its last entry', { shared: 3 }),
  heartbeatInside: appendEntries('a heartbeat that follows an earlier entry', { shared: 2 }),
  heartbeatAfterGap: appendEntries('a heartbeat that follows an entry that it lacks', {
    shared: 4,
  }),
  heartbeatMismatch: appendEntries(
    'a heartbeat that follows an entry from a later term than its own',
    {
      shared: 2,
      hasOtherEntry: true,
    },
  ),
  newEntries: appendEntries('new entries, some of them committed', {
    shared: 3,
    committed: 1,
    uncommitted: 1,
  }),
  firstEntries: appendEntries('the first two of its entries again', { shared: 2, range: [0, 2] }),
  lastEntries: appendEntries('the last two of its entries again', { shared: 3, range: [1, 3] }),
  knownAndNewEntries: appendEntries('entries that it has, followed by a new one', {
    shared: 3,
    uncommitted: 1,
    range: [1, 4],
  }),
  shorterConflict: appendEntries('one entry that replaces two of its own', {
    shared: 1,
    uncommitted: 1,
  }),
  equalConflict: appendEntries('an entry that replaces its last one', { shared: 2, committed: 1 }),
  longerConflict: appendEntries('three entries that replace two of its own', {
    shared: 1,
    uncommitted: 3,
  }),
  laterConflict: appendEntries('an entry that it has, followed by a conflicting one', {
    shared: 2,
    uncommitted: 1,
    range: [1, 3],
  }),
  olderConflict: withOlderEntries(
    'entries that replace its own with ones from an older term',
    (others) => others.entriesAfter('S3', 1, LOG_LENGTH),
  ),
  olderMismatch: withOlderEntries(
    'a heartbeat that follows an entry from an older term than its own',
    (others) => others.heartbeat('S3'),
  ),
};
