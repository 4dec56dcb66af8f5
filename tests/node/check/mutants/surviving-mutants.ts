export interface SurvivorGroup {
  readonly verdict: 'correct' | 'liveness miss' | 'command miss';
  readonly reason: string;
  readonly mutants: readonly string[];
}

/**
 * The mutants that pass the check, although they can be told from their originals in some cluster. A language model classified them by
 * reading the code.
 */
export const SURVIVING_MUTANTS: readonly SurvivorGroup[] = [
  {
    verdict: 'correct',
    reason: 'The times differ, but heartbeats still come well before any election timeout.',
    mutants: [
      'example top: HEARTBEAT_MS = 50 → 50 to 49',
      'example top: HEARTBEAT_MS = 50 → 50 to 51',
      'example top: MIN_ELECTION_MS = 150 → 150 to 149',
      'example top: MIN_ELECTION_MS = 150 → 150 to 151',
      'example top: RPC_TIMEOUT_MS = 2000 → 2000 to 1999',
      'example top: RPC_TIMEOUT_MS = 2000 → 2000 to 2001',
      'example resetElectionTimer: 1 + Math.random() → 1 to 2',
      'example resetElectionTimer: MIN_ELECTION_MS * (1 + Math.random()) → MIN_ELECTION_MS / (1 + Math.random())',
      'student top: setInterval(sendHeartbeats, 50) → 50 to 49',
      'student top: setInterval(sendHeartbeats, 50) → 50 to 51',
      'student resetElectionTimer: 150 + Math.random() * 150 → 150 to 149',
      'student resetElectionTimer: 150 + Math.random() * 150 → 150 to 151',
      'student resetElectionTimer: Math.random() * 150 → 150 to 149',
      'student resetElectionTimer: Math.random() * 150 → 150 to 151',
      'student call: AbortSignal.timeout(2000) → 2000 to 1999',
      'student call: AbortSignal.timeout(2000) → 2000 to 2001',
    ],
  },
  {
    verdict: 'correct',
    reason: 'Terms start at another number, or the empty log has the term -1.',
    mutants: [
      'example top: currentTerm: 0 → 0 to 1',
      'example top: term: 0 → 0 to -1',
      'student top: currentTerm = 0 → 0 to 1',
      'student sendHeartbeats: prevLogIndex > 0 ? log[prevLogIndex - 1].term : 0 → 0 to -1',
    ],
  },
  {
    verdict: 'correct',
    reason: 'The leader sometimes goes back further than it must, and sends entries again.',
    mutants: [
      'example replicateTo: Math.max(matchIndex[peer] + 1, Math.min(nextIndex[peer], prevLogIndex)) → Math.max to Math.min',
      'example replicateTo: matchIndex[peer] + 1 → matchIndex[peer] - 1 #2',
      'example replicateTo: matchIndex[peer] + 1 → 1 to 0 #2',
      'student call: () => null → null to 0',
      'student onAppendReply: confirmed > matchIndex.get(peer) → confirmed !== matchIndex.get(peer)',
    ],
  },
  {
    verdict: 'correct',
    reason: 'A further vote makes the leader reset nextIndex and matchIndex, and send a heartbeat.',
    mutants: [
      "example startElection: !reply?.voteGranted || role !== 'candidate' → !reply?.voteGranted",
      "student onVoteReply: role !== 'candidate' || args.term !== currentTerm → args.term !== currentTerm",
    ],
  },
  {
    verdict: 'correct',
    reason: 'The server refuses candidates in a term whose leader it knows, as etcd does.',
    mutants: [
      'student onAppendEntries: votedFor = null → null to 0',
      'student onAppendEntries: votedFor = null; → ;',
    ],
  },
  {
    verdict: 'correct',
    reason: 'Every command is stored as JSON.',
    mutants: ['example', 'student'].map(
      (server) => `${server} submit: command → JSON.stringify(command)`,
    ),
  },
  {
    verdict: 'command miss',
    reason:
      'One path encodes commands twice. The checker removes all encodings before it compares them.',
    mutants: [
      'example store',
      'example save',
      'example send',
      'student store',
      'student replace',
      'student save',
      'student send',
    ].map((path) => `${path}: command → JSON.stringify(command)`),
  },
  {
    verdict: 'command miss',
    reason: 'The submitted text never shows, so the report says that commands were not compared.',
    mutants: ['example submit', 'example send', 'student submit', 'student send'].map(
      (path) => `${path}: command → command?.slice(0, -1)`,
    ),
  },
  {
    verdict: 'liveness miss',
    reason:
      'The first heartbeat waits for the heartbeat timer. A busy machine can delay it as long.',
    mutants: ['student onVoteReply: sendHeartbeats(); → ;'],
  },
];
