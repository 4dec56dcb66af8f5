import type { GlossaryWords } from '../glossary-paper-references.js';

/** The meanings of names on the page. */
export const enGlossary: GlossaryWords = {
  source: (cited) => `Raft paper, ${cited}`,
  meanings: {
    currentTerm: 'The latest term this server has seen. It never goes down.',
    votedFor:
      'The candidate this server voted for in the current term. A server has one vote per term. It saves its term and vote before it replies or asks for votes.',
    log: 'The entries, starting at index 1. Each holds a command and the term in which a leader received it.',
    commitIndex:
      'The highest index that this server knows to be committed; lastApplied follows it. A leader derives it from matchIndex. In the paper, a restart forgets it.',
    lastApplied:
      'The last index that this server has applied to its values. It never passes commitIndex. In the paper, a restart loses the values, so entries are reapplied.',
    nextIndex:
      'For each follower, the next index that the leader will send. Unlike matchIndex, it is a guess: it starts after the leader’s last entry, and rejections lower it.',
    matchIndex:
      'For each follower, how far its log is known to match the leader’s. Unlike nextIndex, it starts at 0 and only grows. The leader uses it to advance commitIndex.',
    electionTimeout:
      'How long a follower waits for a leader, or a candidate for votes, before starting an election. It is random, and should be far below the time between crashes.',
    heartbeat:
      'How long a leader waits before sending AppendEntries again, with or without entries. These messages keep the others from starting an election.',
    machine:
      'The keys and values that result from applying all committed commands in log order. Commands are deterministic, so one that fails does so on every server.',

    term: 'The sender’s term. A receiver in a lower term normally adopts the sender’s term and becomes a follower. A receiver in a higher term rejects the request.',
    candidateId: 'The candidate requesting the vote.',
    lastLogIndex:
      'The index of the candidate’s last entry. If two logs end in the same term, the longer is more up to date.',
    lastLogTerm:
      'The term of the candidate’s last entry. The log that ends in the later term is more up to date.',
    voteGranted: 'Whether the candidate gets this vote.',
    leaderId: 'The leader’s ID, so that a follower can redirect its clients.',
    prevLogIndex:
      'The index just before the new entries. A receiver without an entry there rejects the request.',
    prevLogTerm:
      'The term of the entry at prevLogIndex. The receiver rejects the request if its own entry there is from another term.',
    entries:
      'The entries to store. Several can be sent at once to save time; a heartbeat has none.',
    leaderCommit:
      'The leader’s commitIndex. The receiver marks entries as committed up to that index, but not past the last entry that this request confirms.',
    success:
      'True if the sender’s term was not out of date and the receiver had an entry from term prevLogTerm at prevLogIndex.',
    vouched:
      'The last index this request confirmed: prevLogIndex + the number of entries. The leader could work this out itself; the reply includes it only for readability.',
    command: 'The command for the state machine.',
    index: 'The position of the request’s entry in the log.',
    result: 'The state machine’s result when the entry was applied.',
    error:
      'Why the server has no result. After outcome-unknown or unreachable, the request may still be carried out.',
    leader: 'The server to ask instead.',
    conflictTerm:
      'The term of the receiver’s entry at prevLogIndex. The leader continues after its own last entry from that term, or at conflictIndex if it has none.',
    conflictIndex: 'The index of the first entry from conflictTerm in the receiver’s log.',
    lastIncludedIndex: 'The snapshot replaces all entries up to and including this index.',
    lastIncludedTerm:
      'The term of the entry at lastIncludedIndex. It is needed for the next entry’s consistency check.',
    lastConfig: 'The members as of lastIncludedIndex; null if they have never changed.',
    data: 'The state that the replaced entries produced: keys, values and client sessions.',
    sequence: 'The client’s number for this request. A retry reuses that number.',

    committed:
      'Solid: this server knows that it is committed. An entry is, with all before it, once the leader that created it has copied it to a majority in the same term.',
    stored:
      'Dashed: this server has the entry, but does not know whether it is committed. It may be committed already. If not, a later leader may replace it.',

    'election-safety': 'At most one leader can be elected in a given term.',
    'leader-append-only':
      'A leader never overwrites or deletes entries in its own log. It only appends.',
    'log-matching':
      'If two logs have an entry with the same index and term, they are identical up to that entry.',
    'leader-completeness':
      'An entry committed in one term is in the log of every leader of a later term.',
    'state-machine-safety':
      'If a server has applied an entry at an index, no other server will ever apply a different one there.',
    'fresh-reads': 'A read sees every write that was acknowledged before the read began.',
    'exactly-once':
      'A numbered request is executed at most once, no matter how often its client retries.',

    'figure-2':
      'Raft as in Figure 2 of the paper. currentTerm, votedFor and log survive a restart.',
    'memory-only':
      'Unsafe: a server restarts with nothing, so it can vote twice in a term and forget committed entries.',
    client:
      'Where the request goes. A follower forwards the request if it knows who the leader is.',
    nodes:
      'The number of servers. A majority must agree, so five servers survive two failures. Changing the number starts a new cluster; the old one stays in the history.',
    timeout:
      'The range of random election timeouts, and the heartbeat interval. Messages must take far less time than the timeout, or elections can keep failing.',
    network:
      'How long messages take one way, and how many are lost. A bad network can slow or stall Raft, but never makes it unsafe.',
    stream: 'Send requests at a steady rate, to the leader or to a server of your choice.',
    faults:
      'Break the cluster: cut links, split the network, make timers expire together, or switch on random faults. Correct Raft stays safe through all of it.',

    marks: '▼ client request · ✓ commit · □ election · × crash · △ restart · // link cut',
  },
};
