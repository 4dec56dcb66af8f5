import type { BugName } from '../../core/edits/bugs.js';
import type { MeasuredHarm } from '../../teaching/bug-lab/demonstration-end.js';
import type { SetUpCounts } from '../../teaching/bug-lab/demonstration-stops.js';
import { formatMs } from '../format-ms.js';
import { formatList } from './grammar.js';

/** What the page says while a bug's demonstration or an edited rule's counterexample plays, and at its end. */
export interface DemonstrationWords {
  /** The line under a bug's set-up. */
  readonly setsUp: string;
  /** Separates two sentences. */
  readonly gap: string;
  readonly follows: string;
  /** Says what a counterexample of an edited rule sets up. */
  readonly setUpOf: (counts: SetUpCounts) => string;
  /** For a harm that breaks no safety property: its title, what correct Raft does, and the note beside the logs. */
  readonly harms: Readonly<
    Record<
      MeasuredHarm['metric'],
      (harm: MeasuredHarm) => readonly [title: string, correct: string, badge: string]
    >
  >;
  /** What each run in `BUG_REPROS` sets up, and how its bug leads to the harm. */
  readonly bugs: Readonly<Record<BugName, readonly [setUp: string, cause: string]>>;
}

const counted = (count: number, singular: string, plural = `${singular}s`): string =>
  `${count} ${count === 1 ? singular : plural}`;

const STILL_LEADS = 'With correct Raft, the first leader would still lead.';

export const enDemonstrations: DemonstrationWords = {
  setsUp: 'This sets up the bug.',
  gap: ' ',
  follows: 'What follows from that step?',
  setUpOf({ elections, requests, crashes, cuts }) {
    const parts = [
      elections > 0 && counted(elections, 'election'),
      requests > 0 && counted(requests, 'client request'),
      crashes > 0 && counted(crashes, 'crash', 'crashes'),
      cuts > 0 && 'broken links',
    ].filter((part) => part !== false);
    return parts.length === 0 ? 'The servers start.' : `The set-up has ${formatList(parts)}.`;
  },
  harms: {
    elections: ({ withBug }) => [
      `The servers have started ${counted(withBug, 'needless election')}.`,
      STILL_LEADS,
      'Safe, but unstable',
    ],
    successors: () => ['A healthy leader has been replaced.', STILL_LEADS, 'Safe, but unstable'],
    repeated: ({ withBug }) => [
      `A follower has received ${counted(withBug, 'entry', 'entries')} that it already had.`,
      'With correct Raft, no entry would be sent twice here.',
      'Safe, but wasteful',
    ],
    leaderless: ({ withBug, withoutBug }) => [
      `The cluster has had no leader for ${formatMs(withBug)} ms in all.`,
      `With correct Raft, the total would be ${formatMs(withoutBug)} ms.`,
      'Safe, but leaderless',
    ],
    stale: ({ withBug }) => [
      `An old leader still leads, ${formatMs(withBug)} ms after it heard of a higher term.`,
      'With correct Raft, it would have stepped down at once.',
      'Safe, but a leader is stale',
    ],
    committed: ({ withoutBug }) => [
      'No server has marked any entry as committed.',
      `With correct Raft, commitIndex would be ${withoutBug} by now.`,
      'Safe, but stuck',
    ],
    votes: () => [
      'A server has voted twice in one term, but that did no harm in this run.',
      '',
      'Safe despite a double vote',
    ],
  },
  bugs: {
    'one-timer': [
      'Three healthy servers elect a leader.',
      'Heartbeats came so rarely that followers timed out.',
    ],
    'log-from-zero': [
      'S1 becomes leader, and replicates x = 1.',
      'Every server has x = 1, but S1 counts each follower one entry short.',
    ],
    'reply-term-ignored': [
      'S1 is cut off while S2 wins term 2. Then S1 reaches S3 again.',
      'S1 ignored the term in S3’s replies, and accepted x = 1, which it cannot commit.',
    ],
    'reply-success-ignored': [
      'S2 and S3 lack entry 1, so they reject the new leader, S1.',
      'S1 counted rejections as copies, and committed y = 2, which only S1 had.',
    ],
    'no-bounds-check': [
      'S3 lacks entry 1 when the new leader’s heartbeat arrives.',
      'S3 looked up prevLogIndex without checking its log’s length. In correct Raft, it would reject the request.',
    ],
    'votes-for-anyone': [
      'S1 and S2 both ask S3 for its vote in term 1.',
      'S3 voted for both, so each had a majority.',
    ],
    'vote-forgotten': [
      'S3 votes for S1 in term 1, and then crashes.',
      'S3 forgot its vote for S1, and also voted for S2 after its restart.',
    ],
    'term-forgotten': [
      'S3 votes for S1 in term 1, and then crashes.',
      'S3 forgot its term and its vote for S1, and also voted for S2 after its restart.',
    ],
    'half-is-majority': [
      'Four servers are split into two pairs, each with a candidate.',
      'Each of them took 2 of 4 votes for a majority.',
    ],
    'no-up-to-date-check': [
      'S3 misses the committed x = 1, and then starts an election.',
      'The voters did not compare logs, so S3 won without x = 1.',
    ],
    'longer-log-wins': [
      'S1 has a long, old log. It misses y = 3, and then starts an election.',
      'The voters preferred S1’s longer log, although it lacks y = 3 from a later term.',
    ],
    'later-term-wins': [
      'S3 gets x = 1 but misses y = 2, and then starts an election.',
      'All logs end in term 1, and the voters overlooked that S3’s is shorter: it lacks y = 2.',
    ],
    'late-votes-counted': [
      'S3’s vote for S1 is slow. Meanwhile, S1 and S2 compete for term 2.',
      'S1 counted S3’s late vote from term 1, but in term 2, S3 voted for S2. In correct Raft, S1 would ignore it.',
    ],
    'votes-counted-twice': [
      'S1 and S2 compete, and the network duplicates S3’s vote for S1.',
      'S1 counted S3’s vote twice, and won with only 2 of 5 voters. In correct Raft, each voter counts once.',
    ],
    'vote-freed-on-yielding': [
      'S1, S2 and S3 compete for term 1, and S1 wins.',
      'S2 cleared its vote for itself, and then voted for S3. S3 still lacks a majority, so S1 stays the only leader.',
    ],
    'candidate-keeps-term': [
      'S1’s election timer runs out.',
      'Neither S1 nor S2 raised its term, so both elections took place in term 0.',
    ],
    'timeouts-not-random': [
      'All five election timers run out at the same moment.',
      'With equal timeouts, all five servers split the vote three times in a row.',
    ],
    'heartbeats-do-not-count': [
      'A healthy cluster elects a leader, which sends empty heartbeats.',
      'The heartbeats arrived, but did not reset the timers, so followers timed out.',
    ],
    'old-terms-restart-timer': [
      'S1 hears nobody, and keeps sending heartbeats. Its successor, S2, crashes.',
      'S1’s outdated heartbeats kept resetting the timers, so nobody replaced S2, and x = 1 is stuck.',
    ],
    'refusals-restart-timer': [
      'The leader crashes. S3 lacks x = 1 and cannot win, but times out first.',
      'Each of S3’s hopeless elections reset the timer of S2, which could have won.',
    ],
    'log-forgotten': [
      'x = 1 is committed on S1 and S2 only. Then both crash.',
      'S1 and S2 lost x = 1 in their crashes, so S2 voted for S3, which never had it.',
    ],
    'log-cut-on-stepping-down': [
      'S2 takes over without knowing that x = 1 is committed. Then S3 times out.',
      'S2 deleted x = 1 when it stepped down, and then voted for S3, which never had it.',
    ],
    'heartbeats-unchecked': [
      'S1 is cut off with x = 1, while the others commit y = 2. Then it returns.',
      'S1 accepted a heartbeat unchecked, and applied its own x = 1 instead of y = 2. In correct Raft, it would reject it.',
    ],
    'always-truncates': [
      'A request with x = 1 is so slow that it reaches S2 after y = 2.',
      'The late request made S2 delete y = 2, which was committed. Then S1 crashed.',
    ],
    'tail-kept': [
      'S2 has two entries from S1. A new leader, S3, sends it another entry 1.',
      'S2 replaced entry 1 with y = 3, but kept the old x = 2 after it. In correct Raft, it would delete both.',
    ],
    'appends-blindly': [
      'S2’s reply for x = 1 is lost, so S1 sends it again with y = 2.',
      'S2 appended x = 1 a second time, where S1 has y = 2. In correct Raft, it would skip entries that it has.',
    ],
    'commits-old-terms': [
      'As in Figure 8, S1 is elected again, and copies its old x = 1 to S3.',
      'S1 committed x = 1 from term 1 by counting copies. S2’s log ends in term 2, so S2 could still win.',
    ],
    'commits-own-tail': [
      'S3 has an old x = 1, and misses the commit of x = 2. Then a heartbeat arrives.',
      'S3 took the leader’s commitIndex to cover its own x = 1. In correct Raft, it would wait for x = 2.',
    ],
    'commits-blindly': [
      'S3 misses the commit of x = 2. Then an empty heartbeat arrives.',
      'S3 copied the leader’s commitIndex, and tried to apply an entry that it lacks. In Raft, commitIndex never passes the end of the log.',
    ],
    'late-acks-counted': [
      'S2’s replies to S1 are slow. Meanwhile, S1’s log is overwritten, and S1 leads again.',
      'S1 counted a reply from term 2 as S2’s copy of z = 4, and committed it with only 2 of 5 copies.',
    ],
    'match-is-last-index': [
      'S1 appends x = 1 while the reply to an earlier heartbeat is on its way.',
      'S1 took S2’s reply for x = 1 to confirm y = 2 as well, and committed y = 2, which only S1 had.',
    ],
    'match-not-reset': [
      'S1 notes that S2 has entry 2, and then loses its leadership.',
      'Elected again, S1 took S2’s old entry 2 for a copy of z = 4, and committed it with only 2 of 5 copies.',
    ],
    'no-op-of-old-term': [
      'S1 is cut off, and appends x = 1 in term 1. Then S2 wins term 2.',
      'S2 labelled its no-op with term 1, like S1’s x = 1 at the same index. In correct Raft, it would use term 2.',
    ],
    'no-op-not-understood': [
      'S1 becomes leader, and replicates its no-op.',
      'S1’s state machine took the no-op for a command. In Raft, it skips that entry.',
    ],
    'hint-is-own-end': [
      'S3 is down, so S1 needs S2, whose log conflicts with its own.',
      'S2’s hint keeps pointing past the conflict, so S1 never repairs S2’s log.',
    ],
    'late-hint-believed': [
      'S2’s first rejection is delayed until S2 has caught up.',
      'S1 acted on the outdated rejection, and sent S2 its whole log again.',
    ],
    'pre-vote-is-vote': [
      'S1 starts its election while S3’s reply to the pre-vote is on its way.',
      'S1 won on S3’s pre-vote, which promises nothing. S3 then gave its real vote to S2.',
    ],
    'pre-vote-term-ignored': [
      'S3 is down. S1 has the longer log, and S2 has the higher term.',
      'S1 never adopts S2’s term, so S1 and S2 keep refusing each other’s pre-votes.',
    ],
    'pre-vote-restarts-timer': [
      'S1 asks for pre-votes, but no reply can reach it.',
      'S1’s requests keep resetting the timers of S2 and S3, so neither starts an election.',
    ],
    'sticky-without-check': [
      'S1 becomes leader, and will soon hear from nobody.',
      'S1 hears nobody, but does not step down. Its heartbeats make S2 ignore S3’s elections, so x = 1 is stuck.',
    ],
    'sticky-adopts-term': [
      'S3 loses its link to the leader, S1, and asks S2 for a vote.',
      'S2 adopted S3’s term, and its next reply made S1 step down.',
    ],
    'leader-counts-late-answers': [
      'S1 becomes leader, and its followers’ replies renew its lease.',
      'A slow reply renewed S1’s lease after S2 had taken over, so S1 answered the read alone.',
    ],
    'transfer-to-laggard': [
      'S3 misses x = 1. Then S1 is asked to hand over to S3.',
      'S3’s election deposed S1, but S3 could not win without x = 1.',
    ],
    'commands-during-transfer': [
      'S1 hands over to S2, and a client sends x = 1 at that moment.',
      'S2’s election deposed S1, but the new x = 1 had left S2’s log behind, so S2 lost.',
    ],
    'transfer-never-ends': [
      'S1 tries to hand over to S2, which has crashed.',
      'S1 still waits for S2, so it rejected x = 1.',
    ],
    'reads-unconfirmed': [
      'S1 is cut off while S2 takes over and commits x = 1. Then S1 gets a read.',
      'S1 answered alone, unaware that S2 had replaced it. In correct Raft, it would first ask a majority.',
    ],
    'reads-before-first-commit': [
      'S2 takes over without knowing that x = 1 is committed, and gets a read.',
      'S2 answered before it had committed its no-op, so it had not applied x = 1 yet.',
    ],
    'lease-trusts-clock': [
      'S1 has a slow clock, and is cut off. S2 takes over, and commits x = 1.',
      'By S1’s slow clock, its lease was still valid, so it answered alone. In correct Raft, a lease ends earlier to allow for drift.',
    ],
    'lease-outlives-transfer': [
      'S1 hands over to S2, and is cut off. S2 commits x = 1.',
      'S1 still trusted its lease after handing over to S2. In correct Raft, a handover ends the lease.',
    ],
    'lease-forgotten': [
      'S1’s lease depends on S2 alone. Then S2 crashes and restarts.',
      'S2 voted for S3 during S1’s lease. S3 committed x = 1, while S1 still answered reads alone.',
    ],
    'old-snapshot-installed': [
      'A second copy of S1’s snapshot reaches S2 after x = 2 is committed.',
      'S2 installed the old snapshot again, which deleted x = 2. It then voted for S3, which never had it.',
    ],
    'restart-from-nothing': [
      'S2 saves x = 1 in a snapshot, and then crashes and restarts.',
      'S2 restarted with an empty state machine. In correct Raft, it would load x = 1 from its snapshot.',
    ],
    'snapshot-of-now': [
      'Two entries each add 1 to x. Then S2 takes a snapshot up to entry 1.',
      'S2’s snapshot of entry 1 already included entry 2, and S2 loaded it after a restart.',
    ],
    'sessions-of-the-leader': [
      'A client adds 1 to x through S1, and will later retry through S2.',
      'As a follower, S2 did not record the request. As the leader, it executed the retry, so x = 2.',
    ],
    'sessions-not-in-snapshot': [
      'A client adds 1 to x. Then S2 takes a snapshot.',
      'S2 restarted from a snapshot without sessions, so it executed a retry that S1 skipped.',
    ],
    'learner-counted': [
      'Two of three voters are running. S1 adds S4, which is down, as a learner.',
      'S1 counts the learner S4 as a voter, so 2 copies are too few.',
    ],
    'learner-refuses-vote': [
      'S3 never hears that it has become a voter. Then the leader crashes.',
      'S2 needs S3’s vote, but S3 believes that it is still a learner, and refuses.',
    ],
    'learner-stands': [
      'S4 joins as a learner, and will soon stop hearing from the leader.',
      'The learner S4 timed out, and its election deposed S1.',
    ],
    'no-joint': [
      'S2 and S3 are cut off. S1 replaces them with S4 and S5.',
      'Without joint consensus, S2 won among the old voters, and S4 among the new ones.',
    ],
    'one-majority': [
      'S2 and S3 are cut off. S1 replaces them with S4 and S5.',
      'S1 committed the change without a majority of the old voters, so S2 and S3 could elect a leader that lacks it.',
    ],
    'removed-leader-counts-itself': [
      'The leader, S1, replaces itself with S4.',
      'S1 counted its own copy among the new voters. It committed the last entry of the change, which S2 and S3 lack.',
    ],
    'single-without-no-op': [
      'S1 is cut off while it removes S2. S2 takes over, and removes S1 at once.',
      'S2 changed the voters before committing its no-op. S2 and S3 then formed one majority, and S1 and S4 another.',
    ],
    'changes-overlap': [
      'S2 and S3 are cut off. S1 adds S4, and then S5 before that is committed.',
      'After two changes at once, S1, S4 and S5 formed one majority, and S2 and S3 another.',
    ],
  },
};
