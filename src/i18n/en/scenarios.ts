import type { ChallengeName, ScenarioName } from '../../teaching/scenarios/scenario-names.js';
import type { MissingJointQuorum } from '../../teaching/scenarios/missing-joint-quorums.js';
import type { Headline } from '../phrases.js';
import {
  comparisonScenarioDescriptions,
  type ScenarioDescription,
} from '../comparison-descriptions.js';
import { enCapabilityComparisons } from './capability-comparisons.js';
import { enMembershipScenarios } from './membership-scenarios.js';

/** The name of a challenge, its goal, and a hint. */
export interface ChallengeDescription {
  readonly title: string;
  readonly goal: string;
  readonly hint: string;
}

/** Captions by bookmark, for some scenarios. */
type Captions = Readonly<
  Partial<Record<ScenarioName, Readonly<Record<string, Required<Headline> | undefined>>>>
>;

/** The common start of all runs of Figure 8. */
const figure8 = {
  a: {
    title: 'S1 leads term 2 and has copied x = 2 to S2 only.',
    why: '2 of 5 servers is not a majority, so it is not committed.',
  },
  b: {
    title: 'S1 has crashed. S5 leads term 3 and stores x = 3 at the same index.',
    why: 'S3 and S4 were able to vote for S5 because they do not have x = 2.',
  },
};

/** Scenarios and challenges of the library. */
export const enScenarios = {
  topics: {
    elections: 'Elections',
    log: 'The log',
    commitment: 'What is committed',
    network: 'A bad network',
    disks: 'Crashes and disks',
    clients: 'Clients',
    beyond: 'Beyond Figure 2',
    members: 'Membership changes',
  },

  gallery: {
    search: 'Search the scenarios',
    searchExample: 'Search, e.g. partition',
    found: (count: number): string =>
      count === 0 ? 'Nothing matches. Try fewer or shorter words.' : `${count} found`,
    index: 'Sections',
    byTopic: 'By topic',
    count: (count: number) => (count === 1 ? '1 scenario' : `${count} scenarios`),
    openFile: 'Open a file',
    openRecording: 'Open a recording',
    sections: { start: 'Start here', comparisons: 'With and without', real: 'Real systems' },
    notes: {
      start: 'Six short stories. In this order, they make a talk.',
      comparisons: 'The same run twice, to show what a capability is for.',
      real: 'The same picture, drawn from real processes.',
    },
    questions: {
      'first-election': 'Who becomes leader, and why?',
      replication: 'From the client to all three logs and back.',
      'leader-crash': 'Who takes over? Is anything lost?',
      'follower-lags': 'S2 misses three entries and comes back.',
      'split-vote': 'Two votes each, and no leader.',
      'figure-8': 'A majority is not always enough.',
    },
    snapshot: 'snapshot',
    real: {
      own: {
        title: 'Check your own Raft',
        about: 'Open a recording, and see whether it breaks a rule.',
      },
      connect: {
        title: 'Connect to running servers',
        about: 'Watch and control real processes, live.',
      },
    },
  },

  /** Beside the headline of a scenario. */
  buttons: {
    watch: 'Watch it',
    stop: (number: number, count: number) => `Stop ${number} of ${count}`,
    nextStop: 'Next stop',
    playOn: 'Play on',
    replay: 'Replay',
    next: (title: string) => `Next: ${title}`,
    comparison: 'Compare with and without',
    /** From (d) of Figure 8 to (e), which is a different continuation. */
    'other-ending': 'See (e)',
    /** On a phone. */
    brief: { next: 'Next', comparison: 'Compare', 'other-ending': 'See (e)' },
  },

  recorded: {
    descriptions: {
      'real-etcd': {
        title: 'A real etcd loses its leader',
        about: 'Three etcd 3.5 servers, recorded message by message. Who takes over?',
      },
    },
  },

  descriptions: {
    'first-election': {
      title: 'First election',
      about: 'Three servers, no leader. The first server to time out wins.',
      watch:
        'S3’s timer runs out first. S3 votes for itself, asks the others, and becomes leader as soon as it has two votes. From then on, its heartbeats keep resetting the others’ timers.',
    },
    'split-vote': {
      title: 'Split vote',
      about: 'Four servers, two candidates, two votes each.',
      watch:
        'S1 and S2 start elections in the same term, and each gets two of four votes, so nobody can win term 1. The next timeouts are random, so the timers are unlikely to run out together again. S4 times out first and wins term 2.',
    },
    'two-candidates': {
      title: 'Two candidates',
      about: 'One candidate starts 4 ms before the other, and wins.',
      watch:
        'S1 and S4 ask for votes in the same term, and each voter votes for the first one that asks. What does S4 do when it hears from the leader of its own term?',
    },
    'stale-candidate': {
      title: 'Stale candidate',
      about: 'A server that missed two entries asks for votes.',
      watch:
        'S3 asks first. S1 and S2 deny it their votes, because their logs are more up to date (§5.4.1), but they adopt its higher term. The next candidate does have the entries.',
    },
    'leader-crash': {
      title: 'Leader crash',
      about: 'The leader is gone. Who takes over, and what happens to the log?',
      watch:
        'The heartbeats stop, and S2’s timer runs out. S2 wins term 2 and has the entry that S3, the old leader, committed. When S3 is back, it becomes a follower and gets everything it missed.',
    },
    'fast-clock': {
      title: 'Fast clock',
      about: 'One server’s timers run three times as fast.',
      watch:
        'S2’s election timeout is now shorter than the heartbeat interval, so it starts an election even though the leader is healthy. Once S2 is the leader, its heartbeats reach the others in time.',
    },
    'single-node': {
      title: 'A cluster of one',
      about: 'One server is its own majority.',
      watch:
        'It needs only its own vote and its own copy, so it is elected and commits at once, without a single message. But what happens when it crashes?',
    },
    'nine-nodes': {
      title: 'Nine servers',
      about: 'Five of nine are enough, until one of the five crashes.',
      watch:
        'Four servers crash, including the leader, and requests are still committed. Then a fifth crashes: SET z = 3 is stored on four servers but not committed.',
    },

    replication: {
      title: 'One request',
      about: 'SET x = 5 reaches all three logs, and the client gets a reply.',
      watch:
        'The leader stores the entry and sends it to the others. Once one follower confirms it, a majority has it. The entry is committed, and the client gets its answer. The followers learn of the commit with the next heartbeat.',
    },
    'follower-lags': {
      title: 'A follower catches up',
      about: 'S2 is down while three requests arrive.',
      watch:
        'The other two carry on without S2. The leader’s nextIndex for S2 stays at 1, so a single AppendEntries delivers all three entries once S2 is back.',
    },
    'slow-follower': {
      title: 'A slow follower',
      about: 'The link to S1 takes 90 ms each way.',
      watch:
        'A request is committed as soon as S2 has it: the leader does not wait for the slowest server. S1 gets each entry a little later, but its election timer never runs out.',
    },
    'conflicting-tail': {
      title: 'A conflicting tail is overwritten',
      about: 'S1 has two entries that never reached a majority.',
      watch:
        'S2 wins term 4. Its first message matches S3’s log, but not S1’s. S1 rejects it, so S2 goes back one index. S1 then deletes its two uncommitted entries from term 2.',
    },
    'late-and-short': {
      title: 'An overtaken message',
      about: 'An AppendEntries is overtaken by a longer one.',
      watch:
        'The first message to S1 takes 140 ms. After 100 ms the leader resends the entry along with a new one, and this second message arrives first. The late message conflicts with nothing, so S1 must not delete anything.',
    },
    unanswered: {
      title: 'Crash before the reply',
      about: 'The client gets no answer, yet its entry survives.',
      watch:
        'Both followers have SET x = 1 when the leader crashes, 1 ms before committing it. The client sees only a broken connection. S2 is elected and commits the entry along with the next request.',
    },
    'figure-7': {
      title: 'Figure 7',
      about: 'The paper’s leader of term 8 and its six followers.',
      watch:
        'S2 to S7 are (a) to (f) in the figure. They reject 1, 6, 0, 0, 5 and 7 requests respectively before the leader finds where the logs match. The extra entries of (c) and (d) stay until a new entry conflicts with them.',
    },

    'figure-8': {
      title: 'Figure 8',
      about: 'An entry stored on a majority is overwritten, yet no safety property is violated.',
      watch:
        'SET x = 2 is from term 2. In term 4, S1 gets it onto three of five servers, but cannot commit it without an entry from term 4 (§5.4.2). Then S1 crashes. S5 is elected and overwrites SET x = 2.',
    },
    'figure-8-saved': {
      title: 'Figure 8, safe ending',
      about: 'Before it crashes, the leader commits an entry from its own term.',
      watch:
        'As in Figure 8, but S1 also replicates SET x = 4, from its own term. That commits SET x = 2 as well, and S5 can no longer win: S2 and S3 deny it their votes.',
    },
    'figure-8-mistake': {
      title: 'Figure 8, without the rule',
      about: 'A buggy leader commits an entry from an old term by counting copies.',
      watch:
        'With this bug, S1 treats SET x = 2 as committed once three servers have it. Then S5 wins without that entry: Leader Completeness is violated, and the run stops.',
    },

    'lost-heartbeats': {
      title: 'A lost heartbeat',
      about: '8% of all messages are lost. One lost heartbeat starts an election.',
      watch:
        'A heartbeat comes every 100 ms, and a follower waits at least 150 ms. At 588 ms, a single heartbeat is lost, and that lets S1’s timer run out. S1 then takes over from a healthy leader.',
    },
    'slow-network': {
      title: 'A network slower than the timeout',
      about: 'Messages take 120 to 200 ms; election timeouts are 150 to 300 ms.',
      watch:
        'Every vote comes too late: terms rise, and nobody leads. At 2,500 ms the election timeout is raised to 900–1,800 ms. The timeout must be far longer than the message delay (§5.6).',
    },
    partition: {
      title: 'Partition and heal',
      about: 'Three servers carry on; the other two cannot elect a leader.',
      watch:
        'The leader keeps a majority and commits SET y = 2. S1 and S2 keep starting elections. When the links are back, their higher term makes the leader step down, but they lack SET y = 2 and cannot win.',
    },
    'minority-leader': {
      title: 'Old leader in a minority',
      about: 'Two leaders, and a write that is never acknowledged.',
      watch:
        'During the partition, S3 still leads term 1 but reaches only S4. So SET x = 2 is on just two of five servers. The other three elect S2. When the links are back, SET x = 2 is overwritten, and the client gets an error.',
    },
    'even-split': {
      title: 'Two against two',
      about: 'Four servers in two halves: neither has a majority.',
      watch:
        'During the partition, S3 leads but cannot commit, and S1 and S2 cannot elect a leader. Once the network heals, S4 is elected. With four servers, a majority is three, so the cluster tolerates no more failures than with three servers.',
    },
    'term-inflation': {
      title: 'Term inflation',
      about: 'An isolated server raises its term, then rejoins the others.',
      watch:
        'S1 hears from nobody and keeps starting elections, while the others are fine. When it is back, its higher term makes a healthy leader step down. Pre-vote would prevent that (thesis, §9.6).',
    },
    'deaf-follower': {
      title: 'A follower that cannot hear',
      about: 'It can still send, so it disrupts the others.',
      watch:
        'No heartbeat reaches S1, so it starts an election, and its request makes S3 step down. The votes never reach S1, so it cannot win. Granting a vote resets a server’s timer, so no other server takes over. Once S1 can hear again, it is elected.',
    },
    'deaf-leader': {
      title: 'A leader that cannot hear',
      about: 'Its heartbeats prevent an election, but nothing is committed.',
      watch:
        'S3’s messages get through, but the replies never reach it. No server starts an election, and no entry is committed until the links are back. With CheckQuorum, S3 would notice the missing replies and step down.',
    },
    'partial-mesh': {
      title: 'Partial mesh',
      about: 'S4 is connected only to S2, and S5 only to S3.',
      watch:
        'No leader can reach both S4 and S5. A server that gets no heartbeats starts an election. It cannot win, but its higher term makes the leader step down. Terms rise and leaders change, but nothing unsafe happens. At 3,000 ms all links work again.',
    },
    'frozen-leader': {
      title: 'Frozen leader',
      about: 'A leader freezes for a while, as in a long garbage-collection pause.',
      watch:
        'S3 does not notice that time is passing. Meanwhile, S2 is elected and commits a write. S3 wakes up thinking it is still the leader, until its queued messages show that term 2 has begun.',
    },
    storm: {
      title: 'Storm',
      about: 'Random faults for three seconds, then none.',
      watch:
        'Five servers get a request every 150 ms and suffer all kinds of faults. Leaders come and go, and requests fail, but all five safety properties hold. At the end, one leader is left.',
    },

    'no-majority': {
      title: 'No majority',
      about: 'Three of five are down: nothing is committed until one is back.',
      watch:
        'The leader keeps leading and stores SET y = 2, but only two of five servers have it. The entry is committed once S4 is back and has it too.',
    },
    'restart-of-all': {
      title: 'All servers restart',
      about: 'All three servers crash at once. What do they remember?',
      watch:
        'Terms, votes and logs are on disk, but commitIndex is not. The new leader has the entries, but does not know that they are committed until it commits one from its own term (§5.4.2).',
    },
    'wiped-follower': {
      title: 'A wiped follower',
      about: 'A server loses entries that it has confirmed.',
      watch:
        'S1 is back with an empty disk. Each time it rejects a request, the leader goes back one index, even past entries that S1 once confirmed. Until S1 has the whole log again, there is one fewer copy than the leader believes.',
    },
    'wiped-voter': {
      title: 'A wiped voter',
      about: 'A server loses its disk, and a committed entry is lost.',
      watch:
        'SET x = 5 is committed: S3 and S2 have it. Then S2 loses its disk, and S3 crashes. S2 has forgotten everything and votes for S1, which never had the entry. Raft assumes that a server never loses what it has saved.',
    },
    'two-votes': {
      title: 'Two votes in one term',
      about: 'With nothing saved to disk, a restarted server votes again.',
      watch:
        'S3 votes for S1, crashes and forgets its vote. It restarts and votes for S2 in the same term. Now there are two leaders in one term. That is why votedFor must be on disk.',
    },

    'ask-anyone': {
      title: 'Ask anyone',
      about: 'What if a client asks a server that is not the leader?',
      watch:
        'At 100 ms there is no leader, so the client’s request is rejected with an error. Later, S1 and S2 forward requests to the leader. GET x goes through the log too, so it reads a committed value.',
    },
    retry: {
      title: 'A client retries',
      about: 'A write succeeds, but the reply is lost, so the client resends the write.',
      watch:
        'SET x = 1 is committed, but the reply never arrives. Another client sets x to 2. After a second without a reply, the first client tries again, and x is 1 once more. To prevent this, requests need sequence numbers (§8).',
    },

    ...enMembershipScenarios,
    ...comparisonScenarioDescriptions(enCapabilityComparisons, ' '),
  } satisfies Readonly<Record<Exclude<ScenarioName, ChallengeName>, ScenarioDescription>>,

  challengeDescriptions: {
    'two-leaders': {
      title: 'Two leaders at once',
      goal: 'Get two servers to lead at the same time, in different terms.',
      hint: 'A leader keeps leading until it hears of a higher term. Keep that news from reaching it.',
    },
    'three-splits': {
      title: 'Three split votes',
      goal: 'Split the vote in three elections in a row.',
      hint: 'The vote can split when several servers start elections at once. Make their timers run out together.',
    },
    'lost-write': {
      title: 'A lost write',
      goal: 'Get a leader to store a request, then get that entry deleted.',
      hint: 'An entry that only a minority has can be overwritten. Cut the leader off, and have a new leader store a different entry at that index.',
    },
    'lost-and-found': {
      title: 'Lost and found',
      goal: 'Get another request acknowledged, make a follower lose everything, then get SET x = 1 back on all three servers.',
      hint: 'The follower cannot recover its data by itself. The leader resends the entries once it can reach that follower.',
    },
    'term-ten': {
      title: 'Term ten',
      goal: 'Get a leader in term 10 or later.',
      hint: 'A server that hears from nobody keeps starting elections.',
    },
    'make-figure-8': {
      title: 'Your own Figure 8',
      goal: 'SET x = 2, from term 2, is on S1 and S2. Get it onto three servers, then get it deleted from all five.',
      hint: 'S5’s last entry is from term 3. Don’t send any requests, and keep S5 isolated while the others replicate SET x = 2.',
    },
    'own-fault': {
      title: 'Crashed by its own code',
      goal: 'This code does not check prevLogIndex against the length of the log. Use this bug to crash a server.',
      hint: 'How can a follower’s log be shorter than its leader believes?',
    },
    'two-in-one-term': {
      title: 'Two leaders in one term',
      goal: 'Here servers do not save their votes to disk. Break Election Safety in five steps or fewer.',
      hint: 'Here a server that votes, crashes and restarts can vote again in the same term. Keep the second candidate from hearing about the first.',
    },
    'missing-entry': {
      title: 'A leader without the entry',
      goal: 'Here voters do not compare logs. Break Leader Completeness.',
      hint: 'Get a server that lacks a committed entry to win the next election.',
    },
    'two-answers': {
      title: 'Two entries at one index',
      goal: 'Here followers skip the consistency check for heartbeats. Break State Machine Safety.',
      hint: 'Even an empty heartbeat carries leaderCommit. Get a leader to commit an entry, then to send a heartbeat to a server with a different entry at that index.',
    },
    'change-the-members': {
      title: 'Two leaders by changing the members',
      goal: 'Here the leader switches directly to the new set of members. Use a membership change to get two leaders in one term.',
      hint: 'Let the change reach two new members, but keep it from two old ones. Then get each side to hold an election. If another property breaks first, keep going.',
    },
  } satisfies Readonly<Record<ChallengeName, ChallengeDescription>>,

  card: {
    own: 'Your own scenario',
    goals: 'Goals',
    since: 'time since the run began',
    when: {
      at: (ms: string) => `at ${ms} ms`,
      by: (ms: string) => `by ${ms} ms`,
      never: (ms: string) => `until ${ms} ms`,
      next: 'then',
    },
    is: { open: 'still to come', met: 'reached', missed: 'not in this branch' },
    hint: 'Hint',
    notesHidden: 'The notes on what to watch for appear once you stop predicting.',
    ended: (ms: string) =>
      `Your action at ${ms} ms ended the script. From there on, you decide what happens.`,
    again: 'Start again',
    steps: (count: number) => (count === 1 ? '1 step' : `${count} steps`),
    toResult: 'Solved! See your result',
    playOn: 'Not solved yet: play on',
    soFar: (steps: string) => `${steps} so far.`,
    done: (steps: string) => `Done in ${steps}.`,
    known: (steps: string) => `It can be done in ${steps}.`,
    fewest: 'That is the shortest known solution.',
    best: (steps: string) => `Your best: ${steps}.`,
    others: 'Other challenges',
  },

  /** Captions of the pauses, by bookmark; those of Figure 8 are the paper's. */
  captions: {
    'figure-8': {
      ...figure8,
      c: {
        title: 'S1 is back, leads term 4 and has copied x = 2 to S3: 3 of 5 servers have it.',
        why: 'It is still not committed: it is from term 2, and S1 leads term 4.',
      },
      d: {
        title: 'S1 has crashed. S5 leads term 5 and replaces x = 2 with x = 3.',
        why: 'S5 was able to win because its last entry is from a later term than x = 2.',
      },
    },
    'figure-8-saved': {
      ...figure8,
      c: {
        title: 'S1 is back, leads term 4 and has copied x = 2 to S3: 3 of 5 servers have it.',
        why: 'It is still not committed: it is from term 2, and S1 leads term 4.',
      },
      e: {
        title: 'S1 has copied x = 4, from its own term, to a majority. That commits x = 2, too.',
        why: 'S5 can no longer be elected: S1, S2 and S3 have more up-to-date logs.',
      },
    },
    'figure-8-mistake': {
      ...figure8,
      c: {
        title: '3 of 5 servers have x = 2, and S1 commits it.',
        why: 'That is the bug: correct Raft would wait until a majority has an entry from term 4.',
      },
    },
    retry: {
      a: {
        title: 'x = 1 is committed, but the reply to the client is lost.',
        why: 'The client cannot know that its write succeeded, so it waits.',
      },
      b: {
        title: 'Another client sets x to 2.',
        why: 'The first client is still waiting for its reply.',
      },
      c: {
        title: 'The first client retries, and x is 1 again: one write was executed twice.',
        why: 'If requests were numbered, the leader would recognise the retry (§8).',
      },
    },
  } as Captions,

  /** The membership challenge, replayed with joint consensus. */
  joint: {
    replay: 'Play it with joint consensus',
    title: 'The same moves with joint consensus',
    missing: {
      old: 'There is no majority yet among the old voters.',
      new: 'There is no majority yet among the new voters.',
    },
    votes: ({ node, needed, voters, count }: MissingJointQuorum) =>
      `To lead, ${node} needs votes from ${needed} of ${voters.join(', ')}. It has ${count}.`,
    copies: ({ node, needed, voters, count }: MissingJointQuorum) =>
      `To commit the change, ${node} needs it on ${needed} of ${voters.join(', ')}. It knows of ${count}.`,
    none: 'Right now, no server is waiting for the old or the new majority. Use the timeline to find a moment when one is.',
    back: 'Show the direct switch',
  },

  challenges: {
    title: 'Challenges',
    intro:
      'Reach the goal by any means you have: requests, crashes, cut links, timers. Only actions count as steps; watching and moving through time are free.',
    withBug: 'with a bug in the code',
    best: (steps: string, known: string) => `Your best: ${steps}. It can be done in ${known}.`,
    open: (known: string) => `It can be done in ${known}.`,
  },
};

export type ScenarioWords = typeof enScenarios;
