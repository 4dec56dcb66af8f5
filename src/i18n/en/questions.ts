import type { QuestionName } from '../../teaching/scenarios/learner-questions.js';

interface QuestionText {
  readonly question: string;
  /** The answer, in one or two sentences. */
  readonly answer: string;
  /** Other wordings of this question. They are searched, but not displayed. */
  readonly keywords: string;
}

const questions: Readonly<Record<QuestionName, QuestionText>> = {
  raft: {
    question: 'What is Raft?',
    answer:
      'A consensus algorithm: the servers elect a leader, which copies each request to all their logs in the same order. Each applies its log to a deterministic state machine, so together they act as one reliable server while a majority is running.',
    keywords:
      'how does Raft work, purpose, which problem it solves, introduction, why a log, deterministic, same result on every server',
  },
  roles: {
    question: 'What do followers, candidates and leaders do?',
    answer:
      'A follower only responds to other servers: it stores the leader’s entries and votes in elections. If its election timer runs out, it becomes a candidate and asks for votes, and a majority makes it the leader, which takes client requests and replicates them.',
    keywords:
      'three roles, server states, role of followers, role of candidates, role of the leader, what does a follower do, what is a follower, what does a candidate do, what is a candidate, what does a leader do, what is a leader',
  },
  'who-leads': {
    question: 'How is a leader elected?',
    answer:
      'A server that hears from no leader until its timer runs out starts a new term, votes for itself and asks the others. Each server has one vote per term, and a majority of the votes wins.',
    keywords:
      'first election at startup, become a candidate, candidate votes for itself, bootstrap',
  },
  'leader-crashes': {
    question: 'What happens when the leader crashes?',
    answer:
      'Its heartbeats stop, so a follower times out and is elected in a new term, usually within one election timeout (150 to 300 ms here). Until then there is no leader and writes fail, but every committed entry survives.',
    keywords:
      'failover, new leader takes over, unavailable during an election, old leader restarts, data loss, followers keep working, requests during an election, how long until there is a new leader, downtime',
  },
  'two-leaders': {
    question: 'Can there be two leaders at the same time?',
    answer:
      'Not in the same term, because each needs a majority, and a server votes only once per term. But a leader that is cut off may not know that a later term has begun: it can commit no new write, and steps down when it hears of that term.',
    keywords:
      'split brain, multiple leaders, two candidates were both elected leader, old leader isolated in a minority partition, stale leader, only one leader per term, election safety, at most one leader',
  },
  committed: {
    question: 'When is an entry committed?',
    answer:
      'As soon as the leader that created it has copied it to the disks of a majority in the same term, which also commits all the entries before it. From then on no crash or election can remove it, because only a server that has it can win, even if nobody knows yet that it is committed.',
    keywords:
      'meaning and definition of commit, replicated versus committed, durable, can a committed entry be overwritten, can data on a majority be lost',
  },
  'crash-before-commit': {
    question: 'What if the leader crashes in the middle of a write?',
    answer:
      'If the leader had already copied its new entry to a majority, the entry survives; otherwise that depends on who is elected next. The new leader does not answer the old request, so the client must retry, with a request number that keeps the write from running twice.',
    keywords:
      'leader crashes before the entry is committed, before replying to the client, partly replicated, request timed out, outcome unknown, does the new leader reply to the client',
  },
  'previous-term': {
    question: 'Why can’t a leader commit entries from a previous term?',
    answer:
      'An entry from an earlier term can still be overwritten although a majority has it, because a server whose log ends in a later term can win their votes. So a leader counts copies only for entries from its own term, and those commit the older ones.',
    keywords: 'Figure 8, section 5.4.2, only commit in the current term, counting replicas',
  },
  'follower-read': {
    question: 'Can I read from a follower?',
    answer:
      'Not without asking the leader, because a follower’s values can be old. To read safely, it gets the leader’s confirmed commit index, and waits until it has applied that far.',
    keywords:
      'stale read, scale reads, do all reads go through the leader, eventual consistency, read your writes',
  },
  paxos: {
    question: 'How does Raft differ from Paxos?',
    answer:
      'Raft and Multi-Paxos tolerate the same faults, and both need one round trip to a majority for a write. Raft elects only a server with an up-to-date log and keeps logs free of gaps, while in Paxos any server can lead, must first learn what it missed, and may fill the log in any order.',
    keywords: 'compare with other consensus algorithms, advantages, Zab, Viewstamped Replication',
  },
  terms: {
    question: 'What is a term for?',
    answer:
      'A term is a number that goes up with every election, lasts until the next one, and shows which of two servers is out of date. A server that sees a higher term adopts it and becomes a follower, and a request from a lower term is rejected.',
    keywords:
      'currentTerm, logical clock, increment the term, leader steps down, how long a term lasts, when the term changes, term in a reply',
  },
  heartbeats: {
    question: 'What are heartbeats for?',
    answer:
      'A heartbeat is an AppendEntries without entries, which is checked like any other and tells followers what is committed. It also resets their election timers, as granting a vote does, so they time out only if the leader falls silent.',
    keywords:
      'detect that the leader has crashed, failure detection, when to reset the election timer, empty AppendEntries, heartbeat versus AppendEntries',
  },
  'random-timeouts': {
    question: 'Why are election timeouts random?',
    answer:
      'So that one server usually times out first, and wins before another starts. With equal timeouts, the vote could split again and again.',
    keywords: 'liveness, livelock, elections that never end',
  },
  tie: {
    question: 'What if the vote is split, and no candidate wins?',
    answer:
      'A candidate without a majority waits: if it hears from a winner or of a higher term, it becomes a follower. If its timer runs out first, as after a tie, it tries again in the next term.',
    keywords:
      'split vote, tie, several candidates at the same time, nobody wins, no one is elected, candidate loses the election, candidate becomes a follower, not enough votes, same number of votes, election fails, candidate retries',
  },
  vote: {
    question: 'When does a server grant its vote?',
    answer:
      'If the candidate’s term is not behind its own, its log is at least as up to date, and votedFor is empty or already that candidate, whose request may be a repeat. votedFor is cleared only when a new term begins, and a candidate sets it to itself.',
    keywords:
      'RequestVote rules, vote twice in a term, first come first served, when to reset votedFor, candidateId, candidate or leader votes for another candidate',
  },
  'outdated-log': {
    question: 'Can a server with an outdated log become leader?',
    answer:
      'Not if a majority has more up-to-date logs, so every leader has all committed entries. A voter compares the terms of the two last entries, then the lengths, and refuses a candidate whose log is behind its own.',
    keywords:
      'election restriction, up-to-date check, lastLogTerm, lastLogIndex, leader completeness, new leader has all committed entries, missing entries',
  },
  'longest-log': {
    question: 'Why not elect the server with the longest log?',
    answer:
      'A long log can be full of entries from an old leader that were never committed, and lack a later one that was. So the term of the last entry counts first, and the length only breaks a tie.',
    keywords: 'compare the last term before the index, longer log, shorter log',
  },
  timeouts: {
    question: 'Which timeouts should I choose?',
    answer:
      'The election timeout should be about ten times the round trip or more, and far below the time between crashes. Draw it from a wide range, such as 150 to 300 ms on a local network, and send heartbeats well within it.',
    keywords:
      'tune the heartbeat interval, latency, slow network, across data centres, how long an election takes, timing, clocks',
  },
  write: {
    question: 'How is a write replicated?',
    answer:
      'The leader appends it to its log, and sends it to all followers with AppendEntries. Once a majority has stored it, counting the leader, the leader applies it and answers the client; unlike in two-phase commit, it does not wait for the rest.',
    keywords:
      'log replication, steps of a client request, when the client gets its reply, slow follower, wait for all servers, two-phase commit, a follower is down during a write, reply before or after applying, does the leader count itself',
  },
  'follower-commits': {
    question: 'How does a follower know that an entry is committed?',
    answer:
      'The leader tells it: every AppendEntries carries the leader’s commitIndex, as leaderCommit. The follower applies its entries up to there, but not past the last one that this request has shown to match.',
    keywords:
      'when followers apply entries to the state machine, update commitIndex, commit message, minimum of leaderCommit and the last new entry',
  },
  'crash-after-commit': {
    question: 'What if the leader commits, and crashes before telling the followers?',
    answer:
      'The entry stays committed. A majority has it and would refuse any log that is behind theirs, so the next leader has it too, and applies it once it has committed an entry of its own.',
    keywords:
      'leader crashes after commit, after replying to the client, committed entry lost, followers never get the commit message',
  },
  uncommitted: {
    question: 'What happens to uncommitted entries?',
    answer:
      'If the next leader has them, they are committed along with its first new entry. If it doesn’t, they are deleted when it sends other entries for those indexes.',
    keywords: 'overwrite, truncate, roll back, conflicting entries, logs diverge, lost write',
  },
  'no-op': {
    question: 'Why does a new leader append a no-op?',
    answer:
      'It cannot tell which older entries are committed until it commits one from its own term. An empty entry settles that at once, without waiting for a client’s write.',
    keywords:
      'blank entry at the start of a term, new leader learns its commitIndex, empty log entry after the leader is elected',
  },
  'catch-up': {
    question: 'How does a crashed follower catch up?',
    answer:
      'The leader keeps retrying, and steps back through its log until it finds an entry that both have. Then it sends everything after that entry.',
    keywords:
      'follower crashes and recovers, lagging follower, missed entries, AppendEntries rejected, decrement nextIndex, repair the log, bring a follower up to date, logs differ',
  },
  'log-matching': {
    question: 'Why does AppendEntries carry prevLogIndex and prevLogTerm?',
    answer:
      'A follower accepts new entries only if it has the entry just before them, from the same term. So two logs that share an entry are identical up to it, and no log has a gap.',
    keywords: 'Log Matching property, consistency check, same index and term, holes in the log',
  },
  'out-of-order': {
    question: 'What if messages are lost, duplicated or out of order?',
    answer:
      'Raft stays correct: the leader sends again what was not confirmed, and a follower deletes entries only if they conflict, so a repeated or late request does no harm. A reply from an earlier term is ignored, and a late one confirms only the entries of its own request.',
    keywords:
      'delayed or reordered RPC, dropped packets, stale AppendEntries, idempotent, TCP or UDP, reliable transport, unreliable network, late or stale reply, delayed AppendEntries reply',
  },
  batching: {
    question: 'Does a leader batch or pipeline its entries?',
    answer:
      'Raft allows both, but our leader only batches: a request carries up to 100 entries, or fewer if you lower Entries per request in Setup. It does not pipeline, so a follower’s next entries wait for its reply, or for a retry after a heartbeat interval.',
    keywords:
      'batching, pipelining, batch size, maximum entries per AppendEntries, one entry at a time, several requests in flight, throughput, flow control',
  },
  'commit-index': {
    question: 'What is the difference between commitIndex and lastApplied?',
    answer:
      'commitIndex is the last entry that a server knows to be committed, and lastApplied the last one that its state machine has executed. lastApplied follows commitIndex, and never passes it.',
    keywords: 'committed versus applied, apply to the state machine',
  },
  'match-index': {
    question: 'Why does a leader need both nextIndex and matchIndex?',
    answer:
      'nextIndex is a guess at what to send next, which starts high and can fall. matchIndex is what the follower has confirmed, so it starts at 0, and only it counts towards a commit.',
    keywords: 'difference, initial values, matchIndex equals nextIndex minus one',
  },
  'how-many': {
    question: 'What is a majority, and how many servers can fail?',
    answer:
      'Every server is given the list of members, and a majority is more than half of them, running or not: one of three can fail, or two of five, and a single server is its own majority. Without one, the cluster elects no leader and commits nothing until enough servers are back.',
    keywords:
      'fault tolerance, minimum cluster size, why a majority is needed, lose the majority, only one server left, single server cluster, availability, majority of all servers or of the running ones, two of three servers down, recover when the majority is back',
  },
  'odd-number': {
    question: 'Why do clusters have an odd number of servers?',
    answer:
      'Any number works, but an even one gains nothing: two servers survive no failure, and four survive one, just as three do. Three or five is usual, because each extra server adds work to every write.',
    keywords:
      'even number, two servers, four servers, 2f+1, partition into equal halves, best or maximum number of servers, size limit, large cluster, performance with more servers',
  },
  partition: {
    question: 'What happens in a network partition?',
    answer:
      'A side with a majority keeps or elects a leader, and carries on. The other servers can commit nothing, and adopt the majority’s log when the network heals.',
    keywords: 'CAP theorem, CP or AP, consistency or availability, writes on the minority side',
  },
  'isolated-leader': {
    question: 'What does a leader do if no majority replies?',
    answer:
      'In Figure 2 it keeps leading and retrying, but commits nothing, so its clients wait until they time out. Most real systems add CheckQuorum, with which it steps down after one election timeout.',
    keywords:
      'leader cannot reach the followers, cannot replicate to the majority, leader steps down by itself, time limit of a term, leader in a minority, partitioned leader remains leader, heartbeats get no reply',
  },
  rejoin: {
    question: 'What if a server that was cut off rejoins with a higher term?',
    answer:
      'Its term makes the leader step down, which costs an election, but it cannot win with an outdated log; a server that can reach everyone but the leader disrupts it in the same way. Pre-vote avoids this: a server raises its term only if a majority has lost the leader too, and would vote for it.',
    keywords:
      'isolated follower keeps incrementing its term, disruptive server, partitioned candidate comes back, PreVote, lost contact with the leader only, partial or asymmetric partition',
  },
  persist: {
    question: 'Why must currentTerm, votedFor and the log be on disk?',
    answer:
      'A server that forgot its term or vote could vote twice in one term, and one that forgot its log could lose an entry that the leader had counted. So it saves them before it replies; a leader may send an entry while still saving it, but counts its own copy only afterwards.',
    keywords:
      'persistent state, which state to persist before replying, log in memory, when to write to disk, reply before the entry is on disk, unstable log, restarted server votes twice, remember its vote after a restart or crash, vote again after a reboot',
  },
  restart: {
    question: 'Why is commitIndex not saved, and does a restart run requests twice?',
    answer:
      'Saving it would be safe but needless, since a restarted server learns again from the leader what is committed. If its values were only in memory, it rebuilds them from its snapshot and log, so nothing counts twice.',
    keywords:
      'volatile state, commitIndex and lastApplied not persisted, replay the log after a restart, all servers restart',
  },
  'not-tolerated': {
    question: 'Which faults does Raft not tolerate?',
    answer:
      'Servers that lie or break the rules (Byzantine faults), and disks that lose what was saved: such a server must rejoin as a new member. Raft also stops, without losing anything, while no majority can communicate.',
    keywords:
      'malicious server, security, trust, limitations, assumptions, disadvantages, blockchain, disk failure, corrupted or wiped disk, lost data directory',
  },
  'find-leader': {
    question: 'How does a client find the leader?',
    answer:
      'It asks any server. A follower either names the leader or, as on this page, forwards the request; if it knows of none, the client tries again.',
    keywords:
      'redirect, client sends a write request to a follower, load balancer, discover the leader’s address',
  },
  linearizable: {
    question: 'Is Raft strongly consistent?',
    answer:
      'Yes, it can be linearizable, if reads check that the leader is current and a retried request runs only once: all writes have one order, the log’s, and each is committed before it is confirmed. Space-time shows each request that you send as an interval, which is the usual picture of linearizability.',
    keywords:
      'linearizability, client history, consistency guarantees, eventual or sequential consistency, a read during a write, read after a failed write',
  },
  'leader-read': {
    question: 'Can the leader answer a read from its own state?',
    answer:
      'Not without a check, because it may have been replaced without knowing it. It must put the read in the log, confirm its leadership with a majority (ReadIndex), or hold a lease, which trusts clocks; for the last two, it must have committed an entry in its term, and applied up to its commitIndex.',
    keywords:
      'linearizable reads, read-only requests, stale read from an old leader, read from the old leader in a partition, read from a new leader',
  },
  retry: {
    question: 'Can a request run twice if the client retries?',
    answer:
      'Yes, because the first attempt may have succeeded although its reply was lost. To prevent that, clients number their requests, and the state machine skips a number that it has already applied, and returns the saved reply.',
    keywords:
      'duplicate command, exactly once, idempotent, deduplication, client sessions, serial number',
  },
  'add-server': {
    question: 'How do I add or remove a server?',
    answer:
      'The leader writes the new list of members to the log, one server at a time; a server uses it as soon as it has the entry, and the next change waits until a majority has committed it. A new leader must first commit an entry of its own, and a new server should first catch up as a learner, which does not count towards a majority.',
    keywords:
      'membership change, configuration change, new server joins the cluster, replace a server, non-voting member, scale',
  },
  'joint-consensus': {
    question: 'Why is joint consensus needed?',
    answer:
      'If several servers change at once, the old and the new members could each form a majority, and elect two leaders in one term. In between, joint consensus requires a majority of both.',
    keywords:
      'membership change in two phases, old and new configuration, Cold,new, two majorities, add several servers at once',
  },
  'remove-leader': {
    question: 'Can a leader remove itself?',
    answer:
      'Yes. It keeps leading until the new configuration is committed, without counting itself, and then steps down.',
    keywords: 'leader is not part of the new configuration, leader leaves the cluster',
  },
  'log-grows': {
    question: 'Does the log grow forever?',
    answer:
      'No: each server can replace the entries that it has applied with a snapshot of its state. A follower that needs entries that are gone gets the leader’s snapshot instead.',
    keywords: 'log compaction, delete old entries, log size, InstallSnapshot',
  },
};

/** Learners' questions with their answers, and the search for them. */
export const enQuestions = {
  questions,
  all: (count: number) => `All ${count} questions`,
  fewer: 'Fewer questions',
  showMe: 'Show me',
  search: 'Ask a question, or search',
  searchExample: 'Ask a question',
  results: 'Best matches',
  found: (count: number) => `${count} found`,
  noMatch: 'Nothing matches, so here are the questions that others ask.',
  noAnswer: 'No exact match. These are the nearest topics.',
  /** The title of a definition. */
  stateMachine: 'Applying entries to the state machine',
  /** A label for each kind of search result. */
  kinds: {
    question: 'Question',
    scenario: 'Scenario',
    stop: (scenario: string) => `A stop in “${scenario}”`,
    comparison: 'With and without',
    lesson: 'Lesson',
    bug: 'Known bug',
    challenge: 'Challenge',
    diagram: 'Diagram',
    definition: 'Definition',
  },
};

export type QuestionWords = typeof enQuestions;
