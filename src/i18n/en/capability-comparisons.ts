import type { CapabilityComparisonWords } from '../comparison-descriptions.js';

/**
 * Texts for the runs with and without each capability. `tests/teaching/scenarios/capability-comparisons.test.ts` checks
 * these results against the runs.
 */
export const enCapabilityComparisons: CapabilityComparisonWords = {
  'no-op': {
    setup: 'S1 replicates x = 1, but crashes before the replies arrive. No writes follow.',
    question: 'Will the next leader learn that x = 1 is committed?',
    without: {
      name: 'Without a no-op',
      title: 'Without a no-op, x = 1 is not applied',
      why: 'S3 takes over, but needs an entry from its own term to learn that x = 1 is committed.',
    },
    with: {
      name: 'With a no-op',
      title: 'With a no-op, x = 1 is applied',
      why: 'Each new leader appends an empty entry. After 20 ms, S3 marks its own and x = 1 as committed.',
    },
  },
  'fast-backup': {
    setup: 'S3 has ten entries from term 2 that conflict with the new leader’s log.',
    question:
      'We will make S1 time out first. How many tries does it need to find where the logs match?',
    without: {
      name: 'Without fast log repair',
      title: 'Without fast log repair, the leader goes back ten times',
      why: 'S1 tries one index after another. Repairing S3’s log takes 210 ms.',
    },
    with: {
      name: 'With fast log repair',
      title: 'With fast log repair, the leader goes back once',
      why: 'S3 tells the leader where its term 2 entries begin. Repairing its log takes 30 ms.',
    },
  },
  'pre-vote': {
    setup: 'S1 will be cut off for a while, and then come back.',
    question: 'S3 is a healthy leader. Will it still lead once S1 is back?',
    without: {
      name: 'Without pre-vote',
      title: 'Without pre-vote, a healthy leader is deposed',
      why: 'S1 returns in term 6, so the leader, S3, steps down. S2 then wins term 8.',
    },
    with: {
      name: 'With pre-vote',
      title: 'With pre-vote, S3 keeps leading',
      why: 'S1’s pre-votes are lost or rejected, so it stays in term 1.',
    },
  },
  'check-quorum': {
    setup: 'S1, the leader, will keep sending messages, but stop receiving any.',
    question: 'S2 and S3 can still reach each other. Will they get a leader that works?',
    without: {
      name: 'Without CheckQuorum',
      title: 'Without CheckQuorum, the cluster is stuck',
      why: 'S1’s heartbeats prevent an election. It never learns what is committed, so its clients keep waiting.',
    },
    with: {
      name: 'With CheckQuorum',
      title: 'With CheckQuorum, S1 makes way',
      why: 'S1 steps down. S2 is elected and commits the next write; S1’s later vote requests are ignored.',
    },
  },
  transfer: {
    setup: 'S1, the leader, is shut down for maintenance while clients keep writing.',
    question: 'How many of the 12 writes will succeed?',
    without: {
      name: 'Without a transfer',
      title: 'Without a transfer, 5 of 12 writes get no result',
      why: 'The others wait for an election timeout. There is no leader for 183 ms.',
    },
    with: {
      name: 'With a transfer',
      title: 'With a transfer, 1 of 12 writes is rejected',
      why: 'S1 first transfers leadership to S2. That takes 30 ms, during which no writes are accepted.',
    },
  },
  'read-index': {
    setup:
      'S1 will be cut off, and a new leader will set x to 2. Then clients read x from both leaders.',
    question: 'What will each leader answer, and what does the read cost?',
    without: {
      name: 'Without ReadIndex',
      title: 'Without ReadIndex, reads are stale or costly',
      why: 'S1 answers from its own state: x is 1. S2 returns 2, but needs a log entry to do so.',
    },
    with: {
      name: 'With ReadIndex',
      title: 'With ReadIndex, reads are safe and add no entry',
      why: 'Only S2 hears from a majority; it returns 2. ReadIndex needs one no-op per leader, not per read.',
    },
  },
  'lease-reads': {
    setup: 'Clients read x three times. Each message between servers takes 20 ms.',
    question: 'How long does a client wait for each answer?',
    without: {
      name: 'Without lease reads',
      title: 'Without lease reads, each read takes 40 ms',
      why: 'S1 uses ReadIndex, so it waits for a majority before each answer.',
    },
    with: {
      name: 'With lease reads',
      title: 'With lease reads, each read is answered at once',
      why: 'A majority replied recently. If the clocks are accurate, no other server can be leader yet.',
    },
  },
  snapshots: {
    setup: 'S3 will crash, miss 14 writes to x, and come back.',
    question: 'How long do the logs get, and what does S3 need to catch up?',
    without: {
      name: 'Without snapshots',
      title: 'Without snapshots, the logs only grow',
      why: 'Every server keeps 14 entries for one key. S3 needs all 14 to catch up.',
    },
    with: {
      name: 'With snapshots',
      title: 'With snapshots, the logs stay short',
      why: 'A snapshot replaces 12 entries. S3 gets that snapshot and the last 2 entries.',
    },
  },
  sessions: {
    setup: 'A client adds 1 to x. The leader crashes, so the client retries.',
    question: 'Will x end up as 1 or as 2?',
    without: {
      name: 'Without sessions',
      title: 'Without sessions, the request runs twice',
      why: 'The first entry survived the crash. Both entries are executed, and a GET shows that x is 2.',
    },
    with: {
      name: 'With sessions',
      title: 'With sessions, the request runs once',
      why: 'Both entries hold the client’s request #1. The second is skipped, and a GET shows that x is 1.',
    },
  },
  learners: {
    setup: 'S4 joins over a slow link. Then S3 crashes, and a client writes.',
    question: 'Does the write have to wait for S4?',
    without: {
      name: 'Without learners',
      title: 'Without learners, the write waits 225 ms',
      why: 'S4 joins as a voter, so a majority is 3 of 4. Nothing commits until S4 has the entries.',
    },
    with: {
      name: 'With learners',
      title: 'With learners, the write takes 20 ms',
      why: 'S1 and S2 are still a majority. A later entry makes S4 a voter, once it has nearly caught up.',
    },
    products:
      'etcd does not promote a learner automatically: an operator runs etcdctl member promote.',
  },
  'joint-consensus': {
    setup: 'S2 and S3 will be cut off. S1 starts replacing them, then crashes.',
    question: 'S4 and S5 are the newcomers. Can each side elect a leader?',
    without: {
      name: 'Without joint consensus',
      title: 'Without joint consensus, term 2 has two leaders',
      why: 'S1 changed the membership in one step. The old members elect S3, and the new ones elect S4.',
    },
    with: {
      name: 'With joint consensus',
      title: 'With joint consensus, only S3 leads',
      why: 'S4 also needs votes from 2 of the 3 old members, and gets none.',
    },
    products:
      'Here, as in the paper, a server uses a configuration as soon as it stores the entry. In etcd, a server waits until the entry is applied.',
  },
  'single-server': {
    setup:
      'S1 will lose contact with S2 and S3, and be asked to add both S4 and S5. Then a client writes.',
    question: 'Can S1 commit the write, and will the next leader have it?',
    without: {
      name: 'Without single-server changes',
      title: 'Adding two voters at once loses a write',
      why: 'S1 commits x = 1 on 3 of 5 servers. S3 lacks the entry, but is elected by 2 of the 3 old members.',
    },
    with: {
      name: 'With single-server changes',
      title: 'Adding one at a time loses no committed write',
      why: 'S1 refuses to add both at once. With just S4 added, only 2 of 4 servers get x = 1: too few to commit it.',
    },
    products: 'hashicorp/raft always changes membership this way.',
  },
};
