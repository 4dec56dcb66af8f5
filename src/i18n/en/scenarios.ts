import type { ChallengeName } from '../../teaching/scenarios/challenge-names.js';
import type { ScenarioName } from '../../teaching/scenarios/scenario-names.js';
import type { MissingJointQuorum } from '../../teaching/scenarios/missing-joint-quorums.js';
import {
  comparisonScenarioDescriptions,
  type ScenarioDescription,
} from '../comparison-descriptions.js';
import { enCapabilityComparisons } from './capability-comparisons.js';
import { enMembershipScenarios } from './membership-scenarios.js';

/** The name of a challenge, its goal, and a hint. */
export interface ChallengeDescription {
  /** The first actions to take, for a challenge that beginners are sent to. */
  readonly start?: string;
  readonly title: string;
  readonly goal: string;
  readonly hint: string;
}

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
    index: 'Sections',
    openFile: 'Open a file',
    openRecording: 'Open a recording',
    sections: {
      questions: 'Questions',
      start: 'Start here',
      comparisons: 'With and without',
      real: 'Real systems',
    },
    notes: {
      start: 'Eight short stories. In this order, they make a talk.',
      comparisons: 'The same run twice, to show what a capability is for.',
      real: 'The same picture, drawn from real processes.',
    },
    teasers: {
      'first-election': 'Who becomes leader, and why?',
      replication: 'From the client to all three logs and back.',
      'leader-crash': 'Who takes over? Is anything lost?',
      'catch-up': 'S2 misses four entries and comes back.',
      'stale-candidate': 'Being first is not enough to win.',
      'minority-leader': 'Two leaders. Whose write counts?',
      'conflicting-tail': 'The logs disagree. Which one wins?',
      'figure-8': 'A majority is not always enough.',
    },
    snapshot: 'snapshot',
    real: {
      own: {
        title: 'Check your own Raft',
        about: 'Test your server, watch your cluster, or open a recording.',
      },
      connect: {
        title: 'Connect to running servers',
        about: 'Watch and control real processes, live.',
      },
    },
  },

  /** Labels for the buttons beside a scenario's headline. */
  buttons: {
    stop: (number: number, count: number) => `Stop ${number} of ${count}`,
    nextStop: 'Next stop',
    back: 'Back to the scenario',
    replay: 'Replay',
    next: (title: string) => `Next: ${title}`,
    comparison: 'Compare with and without',
    /** The label of the button that leads to a scenario's other ending, such as (e) of Figure 8. */
    'other-ending': 'See the safe ending',
    /** Shorter labels for phones. */
    brief: { back: 'Back', next: 'Next', comparison: 'Compare', 'other-ending': 'Safe ending' },
  },

  recorded: {
    descriptions: {
      'real-etcd': {
        title: 'A real etcd loses its leader',
        about: 'Three etcd 3.5 servers, slowed down and recorded. Who takes over?',
      },
    },
  },

  descriptions: {
    'first-election': {
      title: 'First election',
      about: 'Three servers need a leader.',
      watch:
        'They must all hold the same data. In Raft, one is in charge. Each waits for a random time. Who will lead?',
    },
    'split-after-crash': {
      title: 'Split vote after a crash',
      about: 'Five servers lose their leader, and two want to take over.',
      watch: 'S1 leads five servers, and is about to crash. Who takes over?',
      alias: 'Split vote',
      keywords: 'tie',
    },
    'split-vote': {
      title: 'Split vote',
      about: 'Four servers, and two want to lead.',
      watch:
        'We will make two timers run out at the same moment. What happens if the vote is a tie?',
    },
    'two-candidates': {
      title: 'Two candidates',
      about: 'Two elections start 4 ms apart.',
      watch:
        'We will make S1 and S4 time out early, in the same term. Who wins, and how does the loser find out?',
    },
    'stale-candidate': {
      title: 'Stale candidate',
      about: 'A server that missed two entries asks for votes.',
      watch: 'S3’s log is empty, but we will make it time out first. Is being first enough to win?',
    },
    'leader-crash': {
      title: 'Leader crash',
      about: 'The leader is about to crash.',
      watch: 'x = 1 is committed, and S3 is about to fail. Who takes over, and does x = 1 survive?',
    },
    'fast-clock': {
      title: 'Fast clock',
      about: 'One server’s clock runs three times too fast.',
      watch:
        'S3 is a healthy leader, but S2’s clock is about to go wrong. How much harm can that do?',
    },
    'single-node': {
      title: 'A cluster of one',
      about: 'A single server, with nobody to ask.',
      watch: 'S1 is the whole cluster. How many votes and copies does it need?',
    },
    'nine-nodes': {
      title: 'Nine servers',
      about: 'Nine servers, and more and more of them crash.',
      watch:
        'First four servers crash, including the leader, and then a fifth. When do writes stop?',
    },

    replication: {
      title: 'One request',
      about: 'A client wants to set x to 5.',
      watch:
        'S3 leads, and a request is about to arrive. When is it safe to tell the client “done”?',
    },
    'catch-up': {
      title: 'A follower catches up',
      about: 'A follower is down while requests keep coming.',
      watch:
        'S2 has just crashed, with two entries in its log. When it comes back, how will it get what it missed?',
    },
    'follower-lags': {
      title: 'A follower misses three entries',
      about: 'S2 is down while three requests arrive.',
      watch: 'The other two carry on without S2. How does it get the entries that it missed?',
    },
    'slow-follower': {
      title: 'A slow follower',
      about: 'The link to S1 takes 90 ms each way.',
      watch:
        'Two requests are coming, and one follower is far away. Will the clients have to wait for it?',
    },
    'conflicting-tail': {
      title: 'A conflicting tail is overwritten',
      about: 'The leader repairs a follower’s log.',
      watch:
        'The logs disagree from entry 2 on, and S1’s is the longest. We will make S2 time out first. Whose version survives?',
    },
    'entry-by-entry': {
      title: 'One entry at a time',
      about: 'A follower commits less than leaderCommit.',
      watch:
        'S2’s last three entries are wrong, and each request carries at most one entry. How much may S2 commit during the repair?',
    },
    'late-and-short': {
      title: 'An overtaken message',
      about: 'Two AppendEntries arrive in the wrong order.',
      watch:
        'An old, short message will reach S1 after a newer, longer one. What should S1 do with it?',
    },
    unanswered: {
      title: 'Crash before the reply',
      about: 'The leader crashes in the middle of a write.',
      watch:
        'A client asks for x = 1, and will get an error instead of an answer. Has its write failed?',
    },
    'crash-after-reply': {
      title: 'Crash after the reply',
      about: 'The leader says “done”, and crashes before the followers know.',
      watch: 'Only the leader will know that x = 1 is committed. Does the write survive its crash?',
    },
    'four-indexes': {
      title: 'The four indexes',
      about: 'A new leader brings a follower up to date.',
      watch:
        'S2 is about to win, and S3 is two entries behind. How do nextIndex, matchIndex, commitIndex and lastApplied differ?',
    },
    'figure-1': {
      title: 'Figure 1: a replicated state machine',
      about: 'A request passes through the logs into the state machines.',
      watch:
        'Each server has a log of commands, and a state machine that holds the values. A client is about to set y to 9. When do the values change?',
      alias: 'Replicated state machine',
      keywords: 'state machine replication, SMR, RSM, consensus module, architecture',
    },
    'figure-7': {
      title: 'Figure 7',
      about: 'Seven servers with seven different logs.',
      watch:
        'Some logs are too short, some too long, and some conflict. We will make S1 time out first. How does it make them match?',
    },

    'figure-8': {
      title: 'Figure 8',
      about: 'Five servers, and leaders that keep crashing.',
      watch:
        'We will make S1 and S5 time out early, so they take turns leading. Is an entry always safe once a majority has it?',
    },
    'figure-8-saved': {
      title: 'Figure 8, safe ending',
      about: 'Figure 8 again, with one more request.',
      watch:
        'We will make the same servers time out, but S1 gets a new request before its second crash. Can S5 still overwrite x = 2?',
    },
    'figure-8-mistake': {
      title: 'Figure 8, without the rule',
      about: 'Figure 8 again, with a bug.',
      watch:
        'We will make the same servers time out, but leaders treat any entry on a majority as committed. What could go wrong?',
    },

    'lost-heartbeats': {
      title: 'A lost heartbeat',
      about: 'A healthy leader, on a network that loses messages.',
      watch: 'S2 leads, and 8% of all messages are lost. How much can one lost heartbeat matter?',
    },
    'slow-network': {
      title: 'A network slower than the timeout',
      about: 'Messages take almost as long as an election timeout.',
      watch:
        'A message takes 120 to 200 ms, and a timeout is 150 to 300 ms. Can anyone win an election?',
    },
    partition: {
      title: 'Partition and heal',
      about: 'A partition cuts off two of five servers.',
      watch:
        'The leader will be on the larger side. What can each side do, and what happens when they meet again?',
    },
    'minority-leader': {
      title: 'Old leader in a minority',
      about: 'A partition leaves the leader on the smaller side.',
      watch:
        'S3 is about to lose contact with three of its four followers. What happens to a write that it accepts?',
    },
    'even-split': {
      title: 'Two against two',
      about: 'Four servers are split down the middle.',
      watch: 'Each side will have exactly half of the servers. Which side carries on?',
    },
    'term-inflation': {
      title: 'Term inflation',
      about: 'One server is cut off for a while, then comes back.',
      watch: 'S1 will hear from nobody for over a second. What happens when it returns?',
    },
    'deaf-follower': {
      title: 'A follower that cannot hear',
      about: 'A follower can send messages, but not receive them.',
      watch: 'The links to S1 are about to fail in one direction. Can the other two carry on?',
    },
    'deaf-leader': {
      title: 'A leader that cannot hear',
      about: 'The leader can send messages, but not receive them.',
      watch: 'The links to S3 are about to fail in one direction. Will the others replace it?',
    },
    'partial-mesh': {
      title: 'Partial mesh',
      about: 'S4 is connected only to S2, and S5 only to S3.',
      watch:
        'S1, S2 and S3 can all reach each other, and they are a majority. Is that enough to keep a leader?',
    },
    'frozen-leader': {
      title: 'Frozen leader',
      about: 'The leader freezes, as in a long garbage-collection pause.',
      watch:
        'S3 is about to stop for 380 ms without noticing. Is it still the leader when it resumes?',
    },
    storm: {
      title: 'Storm',
      about: 'Almost three seconds of random faults.',
      watch:
        'Servers crash and freeze, links fail, and clients keep writing. What is left when it is over?',
    },

    'no-majority': {
      title: 'No majority',
      about: 'Three of five servers are about to crash.',
      watch:
        'The leader will survive, along with one follower. Can the two of them still commit a write?',
    },
    'restart-of-all': {
      title: 'All servers restart',
      about: 'The whole cluster is about to lose power.',
      watch: 'x = 1 and y = 2 are committed. What will the servers remember when they come back?',
    },
    'wiped-follower': {
      title: 'A wiped follower',
      about: 'A server loses entries that it has confirmed.',
      watch:
        'S1 will come back with an empty disk, while the leader believes it has everything. Can it recover?',
    },
    'wiped-voter': {
      title: 'A wiped voter',
      about: 'A server loses its disk, and then votes.',
      watch: 'S1 is cut off, so only two servers will store x = 5. What if one of them forgets it?',
    },
    'two-votes': {
      title: 'Two votes in one term',
      about: 'These servers save nothing to disk.',
      keywords:
        'restarted server votes twice, remember its vote after a restart, vote again after a crash',
      watch:
        'We will make S1, then S2, time out early. In between, S3 votes, crashes and restarts. What if it forgets its vote?',
    },
    'two-votes-saved': {
      title: 'A vote on disk',
      about: 'These servers save their votes, as correct Raft does.',
      watch:
        'We will make S1, then S2, time out early. In between, S3 votes, crashes and restarts. Will it vote again?',
    },

    'ask-anyone': {
      title: 'Ask anyone',
      about: 'A client doesn’t know who the leader is.',
      watch:
        'It sends its requests to whichever server it likes. What does a follower do with them?',
    },
    'follower-read': {
      title: 'Reading from a follower',
      about: 'Two followers answer a read from their own values.',
      watch:
        'x is 1 on all three servers. S3 is about to be cut off, and a client will set x to 2. Can any server answer a read?',
    },
    retry: {
      title: 'A client retries',
      about: 'A reply gets lost, so the client asks again.',
      watch:
        'A client sets x to 1 and hears nothing back. Is it safe to send the same request again?',
    },

    ...enMembershipScenarios,
    ...comparisonScenarioDescriptions(enCapabilityComparisons),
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
      goal: 'Get a leader to store a request, then get another leader to overwrite that entry.',
      start: 'To begin, click the leader S3, then “Cut off”, “Send” and “Play”.',
      hint: 'An entry that only a minority has can be overwritten. Once S1 or S2 is the new leader, click “Send” to give it a different entry at that index. Then click “Heal”.',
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
      goal: 'SET x = 2, from term 2, is on S1 and S2. Get it onto three servers, then get every copy overwritten, without wiping a disk.',
      hint: 'S5’s last entry is from term 3. Don’t send any requests, and use “Cut off” to keep S5 away while the others replicate SET x = 2.',
    },
    'own-fault': {
      title: 'Crashed by its own code',
      goal: 'This code does not check prevLogIndex against the length of the log. Use this bug to crash a server.',
      hint: 'How can a follower’s log be shorter than its leader believes?',
    },
    'two-in-one-term': {
      title: 'Two leaders in one term',
      goal: 'Here servers do not save their votes to disk. Break Election Safety in five steps or fewer, without wiping a disk.',
      hint: 'Here a server that votes, crashes and restarts can vote again in the same term. Keep the second candidate from hearing about the first.',
    },
    'missing-entry': {
      title: 'A leader without the entry',
      goal: 'Here voters do not compare logs. Break Leader Completeness without wiping a disk.',
      hint: 'Get a server that lacks a committed entry to win the next election.',
    },
    'two-answers': {
      title: 'Two entries at one index',
      goal: 'Here followers skip the consistency check for heartbeats. Break State Machine Safety without wiping a disk.',
      hint: 'Even an empty heartbeat carries leaderCommit. Get a leader to commit an entry, then to send a heartbeat to a server with a different entry at that index.',
    },
    'change-the-members': {
      title: 'Two leaders by changing the members',
      goal: 'Here the leader switches directly to the new set of members. Use a membership change to get two leaders in one term, without wiping a disk.',
      hint: 'Let the change reach two new members, but keep it from two old ones. Then get each side to hold an election. If another property breaks first, keep going.',
    },
    'crash-the-most': {
      title: 'Down, but still writing',
      goal: 'Get a write confirmed while at least two of the five servers are down.',
      hint: 'S1 needs more than half of all five servers, counting itself. How many can already be down when the write arrives?',
    },
    'split-in-two': {
      title: 'Two candidates, no winner',
      goal: 'Make an election end without a leader. It must have exactly two candidates.',
      hint: 'Each candidate votes for itself, as long as it starts before the other’s request arrives. What would keep the third server from breaking the tie?',
    },
    'stored-not-applied': {
      title: 'Stored, but not applied',
      goal: 'Crash a server that has stored the first write, but not applied it. Then get two servers to apply that write.',
      hint: 'A follower stores an entry first, and applies it only after a later heartbeat. What would keep one follower from hearing that heartbeat?',
    },
    'leader-without-write': {
      title: 'A leader without the write',
      goal: 'S1 stored x = 2, copied it to S2, and crashed. S5 is down, too. Get a leader elected that does not have x = 2.',
      hint: 'S2 votes for no log that is behind its own, so you need all three servers that lack x = 2. Which of them would the other two vote for?',
    },
    'delete-two': {
      title: 'Exactly two entries',
      goal: 'There is no leader, and the logs differ. Make S1 delete exactly two entries at once.',
      hint: 'S1 deletes an entry, and all later ones, only when a leader sends a different entry for that index. Which leader would agree with S1 up to index 2, and how would it get an entry 3?',
    },
    'forgotten-vote': {
      title: 'A forgotten vote',
      goal: 'Here servers do not save their votes to disk. S1 won term 1 while S2 was down. Get a second leader elected in term 1, without wiping a disk.',
      hint: 'Only S2 can still run in term 1, so it must not hear a heartbeat. Crash S1 before you restart S2. S2 then needs a voter that has crashed and restarted.',
    },
    'replace-a-write': {
      title: 'Stored, then replaced',
      goal: 'S1 leads at the start. Get a leader to store x = 2, and then get that entry replaced.',
      hint: 'A leader that can reach nobody still stores a write, but can’t commit it. The entry stays until a newer leader sends a different one for that index.',
    },
    'vote-twice': {
      title: 'One server, two votes',
      goal: 'S1 leads term 1, but can’t reach S2. S3 has a bug: it keeps its vote only in memory. Get two leaders in term 1 at the same time, without wiping a disk.',
      hint: 'S2 needs the vote that S3 gave to S1. What would make S3 forget that vote before S2 asks?',
    },
    'majority-not-enough': {
      title: 'A majority is not enough',
      goal: 'S1 and S2 start with x = 2, from term 2. S5 crashed with x = 3, from term 3. Get x = 2 onto a majority. Then get x = 3 onto a majority instead, without wiping a disk.',
      hint: 'A leader copies its old entries, but only a new write commits them. S5’s later entry can still win an election, if no leader is running when S5 returns.',
    },
  } satisfies Readonly<Record<ChallengeName, ChallengeDescription>>,

  card: {
    untitledLesson: 'What happens next?',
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
    ended: (ms: string) =>
      `Your action at ${ms} ms ended the script. From there on, you decide what happens.`,
    again: 'Start again',
    steps: (count: number) => (count === 1 ? '1 step' : `${count} steps`),
    start: 'Take an action, and then click “Play” to see its effect.',
    solved: 'Challenge solved!',
    toResult: 'Solved! See your result',
    playOn: 'Not solved yet: play on',
    voided: (reason: string) =>
      `This attempt does not count, because ${reason}. Undo that step, or start again.`,
    voidReasons: {
      bug: 'a bug was switched on or off',
      rules: 'the rules were edited',
      cluster: 'the cluster was replaced',
      disk: 'data was erased from a disk',
      steps: 'a step went over the goal’s limit',
    },
    soFar: (steps: string) => `${steps} so far.`,
    done: (steps: string) => `Done in ${steps}.`,
    known: (steps: string) => `It can be done in ${steps}.`,
    fewest: 'That is the shortest known solution.',
    best: (steps: string) => `Your best: ${steps}.`,
    others: 'Other challenges',
  },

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
};

export type ScenarioWords = typeof enScenarios;
