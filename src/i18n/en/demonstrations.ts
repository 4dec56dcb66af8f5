import type { BugName } from '../../core/edits/bugs.js';
import type { MeasuredHarm } from '../../teaching/bug-lab/demonstration-end.js';
import type { SetUpCounts } from '../../teaching/bug-lab/demonstration-stops.js';
import { formatMs } from '../format-ms.js';
import { formatList } from './grammar.js';

/** The texts for one run in `BUG_REPROS`. */
export interface BugDemonstrationTexts {
  /** What plays before the first stop. */
  readonly setUp: string;
  /** Explains a term that a reader of the Raft paper may not know, under the set-up. */
  readonly note?: string;
  /** The title at the wrong step, if the general one would not name the mistake plainly. */
  readonly mistake?: string;
  /** Replaces the general line under `mistake`, and says what correct Raft does. */
  readonly instead?: string;
  /** What plays between the wrong step and the harm, unless they are one event. */
  readonly next?: string;
  /** The title at the end, if the general one would be too abstract. */
  readonly harm?: string;
  /** How the bug has led to the harm. */
  readonly cause: string;
}

/** What the page says while a bug's demonstration or an edited rule's counterexample plays, and at its end. */
export interface DemonstrationWords {
  /** Marks a text as a plan, because it stays while its events play. */
  readonly comingUp: (plan: string) => string;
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
  readonly bugs: Readonly<Record<BugName, BugDemonstrationTexts>>;
}

const counted = (count: number, singular: string, plural = `${singular}s`): string =>
  `${count} ${count === 1 ? singular : plural}`;

const LEASE = 'A lease lets a leader read alone: followers promise not to vote.';
const NO_OP = 'A no-op is the empty entry with which a leader starts its term.';
const HINT = 'A rejection has a hint from which entry the leader should retry.';
const PRE_VOTE = 'A pre-vote asks for support before an election, and binds nobody.';
const CHECK_QUORUM = 'With CheckQuorum, followers ignore candidates while a leader is heard.';
const SESSION = 'A session records a client’s requests, so that a retry is skipped.';
const LEARNER = 'A learner gets the log, but is not a voter.';

const STILL_LEADS = 'With correct Raft, the first leader would still lead.';

export const enDemonstrations: DemonstrationWords = {
  comingUp: (plan) => `Coming up: ${plan}`,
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
      `The cluster has had no leader for ${formatMs(withBug - withoutBug)} ms longer than with correct Raft.`,
      '',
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
    'one-timer': {
      setUp: 'Three healthy servers elect a leader.',
      next: 'The followers wait for heartbeats.',
      cause: 'Heartbeats came so rarely that followers timed out.',
    },
    'log-from-zero': {
      setUp: 'S1 becomes leader, and replicates x = 1.',
      mistake: 'S2 stores entry 1, but replies with matchIndex 0.',
      next: 'S1 counts the replies.',
      harm: 'x = 1 is on every server, but is not marked as committed.',
      cause: 'S1 counts each follower one entry short.',
    },
    'reply-term-ignored': {
      setUp: 'S1 is cut off while S2 wins term 2. Then S1 reaches S3 again.',
      next: 'A client sends x = 1 to the old leader, S1.',
      cause: 'S1 ignored the term in S3’s replies, and accepted x = 1, which it cannot commit.',
    },
    'reply-success-ignored': {
      setUp: 'S1 becomes leader. S2 and S3 lack entry 1, so they reject its AppendEntries.',
      next: 'S1 commits y = 2, and crashes. S2 takes over.',
      cause: 'S1 counted rejections as copies, and committed y = 2, which only S1 had.',
    },
    'no-bounds-check': {
      setUp: 'S3 lacks entry 1 when the new leader’s heartbeat arrives.',
      cause:
        'S3 looked up prevLogIndex without checking its log’s length. In correct Raft, it would reject the request.',
    },
    'votes-for-anyone': {
      setUp: 'S1 and S2 both ask S3 for its vote in term 1.',
      next: 'The candidates count their votes.',
      cause: 'S3 voted for both, so each had a majority.',
    },
    'vote-forgotten': {
      setUp: 'S3 votes for S1 in term 1, and then crashes.',
      next: 'S3 restarts, and S2 asks for its vote in term 1.',
      cause: 'S3 forgot its vote for S1, and also voted for S2 after its restart.',
    },
    'term-forgotten': {
      setUp: 'S3 votes for S1 in term 1, and then crashes.',
      next: 'S3 restarts, and S2 asks for its vote in term 1.',
      cause: 'S3 forgot its term and its vote for S1, and also voted for S2 after its restart.',
    },
    'half-is-majority': {
      setUp: 'Four servers are split into two pairs, each with a candidate.',
      mistake: 'S1 declares itself leader with only 2 of 4 votes.',
      next: 'The candidates count their votes.',
      cause: 'Each of them won with 2 of 4 votes, but a majority is 3.',
    },
    'no-up-to-date-check': {
      setUp: 'S3 misses the committed x = 1, and then starts an election.',
      next: 'S3 counts that vote.',
      cause: 'The voters did not compare logs, so S3 won without x = 1.',
    },
    'longer-log-wins': {
      setUp: 'S1 has a long, old log. It misses y = 3, and then starts an election.',
      mistake: 'S2 votes for S1, whose log is longer but ends in an older term.',
      next: 'S1 counts that vote.',
      cause: 'The voters preferred S1’s longer log, although it lacks y = 3 from a later term.',
    },
    'later-term-wins': {
      setUp: 'S3 gets x = 1 but misses y = 2, and then starts an election.',
      mistake: 'S1 votes for S3, whose log ends in the same term but is shorter.',
      next: 'S3 counts that vote.',
      cause:
        'All logs end in term 1, and the voters overlooked that S3’s is shorter: it lacks y = 2.',
    },
    'late-votes-counted': {
      setUp: 'S3’s vote for S1 is slow. Meanwhile, S1 and S2 compete for term 2.',
      cause:
        'S1 counted S3’s late vote from term 1, but in term 2, S3 voted for S2. In correct Raft, S1 would ignore it.',
    },
    'votes-counted-twice': {
      setUp: 'S1 and S2 compete, and the network duplicates S3’s vote for S1.',
      cause:
        'S1 counted S3’s vote twice, and won with only 2 of 5 voters. In correct Raft, each voter counts once.',
    },
    'vote-freed-on-yielding': {
      setUp: 'S1, S2 and S3 compete for term 1, and S1 wins.',
      mistake: 'The candidate S2 becomes a follower, and forgets that it voted for itself.',
      next: 'S3’s request reaches S2.',
      cause:
        'S2 cleared its vote for itself, and then voted for S3. S3 still lacks a majority, so S1 stays the only leader.',
    },
    'candidate-keeps-term': {
      setUp: 'S1’s election timer runs out.',
      next: 'S1 wins. Then S2 times out, and asks S3 for its vote.',
      cause: 'Neither S1 nor S2 raised its term, so both elections took place in term 0.',
    },
    'timeouts-not-random': {
      setUp: 'All five election timers run out at the same moment.',
      mistake: 'S1 picks the same election timeout as every other server.',
      instead:
        'In correct Raft, each server picks its timeout at random, so that one of them usually times out first.',
      next: 'All five time out together, again and again.',
      cause:
        'All five servers split the vote three times in a row. That goes on for as long as their timers stay equal.',
    },
    'heartbeats-do-not-count': {
      setUp: 'A healthy cluster elects a leader, which sends empty heartbeats.',
      mistake: 'S2 gets S3’s heartbeat, but does not reset its election timer.',
      instead: 'In correct Raft, every heartbeat from the leader resets that timer.',
      next: 'The followers’ timers run on between the heartbeats.',
      cause: 'The heartbeats arrived, but did not reset the timers, so followers timed out.',
    },
    'old-terms-restart-timer': {
      setUp: 'The old leader, S1, can send but not receive. S2 takes over, and crashes.',
      mistake: 'S3 rejects S1’s outdated heartbeat, but still resets its election timer.',
      next: 'S1’s heartbeats keep coming, and a client sends x = 1.',
      harm: 'The cluster has no working leader, so x = 1 is stuck.',
      cause: 'S1’s outdated heartbeats kept resetting the timers, so nobody replaced S2.',
    },
    'refusals-restart-timer': {
      setUp: 'The leader crashes. S3 lacks x = 1 and cannot win, but times out first.',
      mistake: 'S2 denies S3 its vote, but still resets its election timer.',
      next: 'S3 times out again before S2 does.',
      cause: 'Each of S3’s hopeless elections reset the timer of S2, which could have won.',
    },
    'log-forgotten': {
      setUp: 'S1 commits x = 1, which only S1 and S2 have. Then S1 crashes.',
      next: 'S2 crashes too, and restarts. Then S3 asks for its vote.',
      cause: 'S1 and S2 lost x = 1 in their crashes, so S2 voted for S3, which never had it.',
    },
    'log-cut-on-stepping-down': {
      setUp: 'S1 commits x = 1. S2 takes over without knowing that, and then S3 times out.',
      next: 'S3 counts that vote.',
      cause: 'S2 deleted x = 1 when it stepped down, and then voted for S3, which never had it.',
    },
    'heartbeats-unchecked': {
      setUp: 'S1 is cut off with an old x = 1, while the others commit y = 2. Then S1 returns.',
      harm: 'At index 1, S2 applied y = 2, but S1 applied x = 1.',
      cause:
        'S1 accepted a heartbeat without comparing logs, and so committed its old entry. In correct Raft, it would reject the heartbeat.',
    },
    'always-truncates': {
      setUp: 'An AppendEntries with x = 1 is so slow that it reaches S2 after y = 2.',
      next: 'S1 crashes, and S2 takes over.',
      cause: 'The late request made S2 delete y = 2, which was committed. Then S1 crashed.',
    },
    'tail-kept': {
      setUp: 'S2 gets two entries from S1. A new leader, S3, then sends S2 a different entry 1.',
      harm: 'S1 and S2 share entry 2, but their entry 1 differs.',
      cause:
        'S2 replaced entry 1 with y = 3, but kept the old x = 2 after it. In correct Raft, it would delete both.',
    },
    'appends-blindly': {
      setUp: 'S1 never hears that S2 has x = 1, so it resends x = 1 together with y = 2.',
      harm: 'Entry 2 from term 1 is y = 2 on S1, but x = 1 on S2.',
      cause:
        'S2 appended the resent x = 1 a second time. In correct Raft, it would skip entries that it has.',
    },
    'commits-old-terms': {
      setUp: 'As in Figure 8, S1 is elected again, and copies its old x = 1 to S3.',
      next: 'S2 appends x = 2 in term 2, and then starts an election.',
      cause:
        'S1 committed x = 1 from term 1 by counting copies. S2’s log ends in term 2, so S2 could still win.',
    },
    'commits-own-tail': {
      setUp: 'S3 has an old x = 1, and misses the commit of x = 2. Then a heartbeat arrives.',
      harm: 'At index 1, S1 applied x = 2, but S3 applied x = 1.',
      cause:
        'S3 marked its own x = 1 as committed. In correct Raft, it commits only entries that a request has confirmed.',
    },
    'commits-blindly': {
      setUp: 'S3 misses the commit of x = 2. Then an empty heartbeat arrives.',
      cause:
        'S3 copied the leader’s commitIndex, and tried to apply an entry that it lacks. In Raft, commitIndex never passes the end of the log.',
    },
    'late-acks-counted': {
      setUp: 'S2’s replies to S1 are slow. Meanwhile, S1’s log is overwritten, and S1 leads again.',
      next: 'Another old reply makes S1 commit z = 4. S1 crashes, and S3 takes over.',
      cause:
        'S1 counted a reply from term 2 as S2’s copy of z = 4, and committed it with only 2 of 5 copies.',
    },
    'match-is-last-index': {
      setUp: 'S1 appends x = 1 while the reply to an earlier heartbeat is on its way.',
      next: 'S1 miscounts y = 2 in the same way, and crashes. S2 takes over.',
      cause:
        'S1 took S2’s reply for x = 1 to confirm y = 2 as well, and committed y = 2, which only S1 had.',
    },
    'match-not-reset': {
      setUp: 'S1 notes that S2 has entry 2. Then S1 loses its leadership.',
      next: 'S1 leads again, commits z = 4, and crashes. S3 takes over.',
      cause:
        'Elected again, S1 took S2’s old entry 2 for a copy of z = 4, and committed it with only 2 of 5 copies.',
    },
    'no-op-of-old-term': {
      setUp: 'S1 is cut off, and appends x = 1 in term 1. Then S2 wins term 2.',
      harm: 'Entry 2 from term 1 is x = 1 on S1, but a no-op on S2.',
      cause:
        'S2 leads term 2, but labelled its no-op with term 1. In correct Raft, it would use its own term.',
      note: NO_OP,
    },
    'no-op-not-understood': {
      setUp: 'S1 becomes leader, and replicates its no-op.',
      cause: 'S1’s state machine took the no-op for a command. In Raft, it skips that entry.',
      note: NO_OP,
    },
    'hint-is-own-end': {
      setUp: 'S3 is down, so the leader, S1, needs S2. Their logs conflict.',
      mistake: 'S2 rejects S1’s request, but its hint points to the end of its own log.',
      instead:
        'In correct Raft, it points to where the conflicting term begins, so that S1 goes back far enough.',
      next: 'S1 tries again with a new write, y = 1.',
      harm: 'S1 cannot repair S2’s log, so y = 1 is stuck.',
      cause: 'S2’s hint keeps pointing past the conflict, so S1 never goes back far enough.',
      note: HINT,
    },
    'late-hint-believed': {
      setUp: 'S2 rejects S1’s first heartbeat. That reply is delayed until S2 has caught up.',
      next: 'The entries reach S2 again.',
      cause:
        'S1 acted on the outdated rejection, and sent S2 its whole log again. That is only waste.',
      note: HINT,
    },
    'pre-vote-is-vote': {
      setUp: 'S1 starts its election while S3’s reply to the pre-vote is on its way.',
      next: 'S1 is cut off, and S2 asks S3 for its vote in term 1.',
      cause: 'S1 won on S3’s pre-vote, which promises nothing. S3 then gave its real vote to S2.',
      note: PRE_VOTE,
    },
    'pre-vote-term-ignored': {
      setUp: 'S3 is down. S1 has the longer log, and S2 has the higher term.',
      next: 'S1 and S2 both try again.',
      cause: 'S1 never adopts S2’s term, so S1 and S2 keep refusing each other’s pre-votes.',
      note: PRE_VOTE,
    },
    'pre-vote-restarts-timer': {
      setUp: 'S1 asks for pre-votes, but no reply can reach it.',
      mistake: 'S2 resets its election timer, although S1 asks only for a pre-vote.',
      next: 'S1 keeps asking.',
      cause: 'S1’s requests keep resetting the timers of S2 and S3, so neither starts an election.',
      note: PRE_VOTE,
    },
    'sticky-without-check': {
      setUp: 'S1 becomes leader of a cluster that uses CheckQuorum.',
      mistake: 'S1 leads, but will never check that a majority still replies.',
      instead:
        'That is harmless while replies arrive. In correct Raft, S1 would step down once they stop.',
      next: 'S1 stops hearing its followers. S3 tries to take over, and a client sends x = 1.',
      harm: 'S1 can neither commit x = 1 nor be replaced.',
      cause:
        'S1 hears nobody and should step down, but stays. Its heartbeats make S2 ignore S3’s elections.',
      note: 'With CheckQuorum, a leader steps down if no majority replies.',
    },
    'sticky-adopts-term': {
      setUp: 'S3 loses its link to the leader, S1, and asks S2 for a vote.',
      mistake: 'S2 denies S3 its vote, but still adopts S3’s term.',
      instead:
        'In correct Raft with CheckQuorum, a server that hears its leader ignores a candidate’s term.',
      next: 'S2 replies to S1’s next heartbeat.',
      cause: 'S2 adopted S3’s term, and its next reply made S1 step down.',
      note: CHECK_QUORUM,
    },
    'leader-counts-late-answers': {
      setUp: 'S1 becomes leader, and its followers’ replies renew its lease.',
      next: 'S2 takes over, and commits x = 1. An old reply reaches S1, and then a read.',
      cause:
        'A slow reply renewed S1’s lease after S2 had taken over, so S1 answered the read alone.',
      note: LEASE,
    },
    'transfer-to-laggard': {
      setUp: 'S3 misses x = 1. Then S1 is asked to hand its leadership to S3.',
      next: 'S3 asks for votes with a log that is behind.',
      cause: 'S3’s election deposed S1, but S3 could not win without x = 1.',
    },
    'commands-during-transfer': {
      setUp: 'S1 hands its leadership to S2, and a client sends x = 1 at that moment.',
      next: 'S2 asks for votes, but lacks x = 1.',
      cause: 'S2’s election deposed S1, but the new x = 1 had left S2’s log behind, so S2 lost.',
    },
    'transfer-never-ends': {
      setUp: 'S1 tries to hand its leadership to S2, which has crashed.',
      next: 'A client sends x = 1 to S1.',
      harm: 'S1 has refused the write x = 1, although it has a majority.',
      cause: 'S1 takes no writes during a handover, and still waits for the crashed S2.',
    },
    'reads-unconfirmed': {
      setUp: 'S1 is cut off while S2 takes over and commits x = 1. Then S1 gets a read.',
      cause:
        'S1 answered alone, unaware that S2 had replaced it. In correct Raft, it would first ask a majority.',
    },
    'reads-before-first-commit': {
      setUp: 'S1 commits x = 1. S2 takes over without knowing that, and gets a read.',
      next: 'S3 rejects the no-op, but its reply confirms that S2 leads.',
      cause:
        'S2 knew that it leads, but not yet what is committed. It answered before it had committed its no-op and applied x = 1.',
      note: NO_OP,
    },
    'lease-trusts-clock': {
      setUp: 'S1 has a slow clock, and is cut off. S2 commits x = 1, and S1 gets a read.',
      cause:
        'By S1’s slow clock, its lease was still valid, so it answered alone. In correct Raft, a lease ends earlier to allow for drift.',
      note: LEASE,
    },
    'lease-outlives-transfer': {
      setUp: 'S1 hands its leadership to S2, and is cut off. S2 commits x = 1, and S1 gets a read.',
      cause:
        'S1 still trusted its lease after handing over to S2. In correct Raft, a handover ends the lease.',
      note: LEASE,
    },
    'lease-forgotten': {
      setUp: 'S1’s lease rests on S2’s promise alone. Then S1 is cut off, and S2 restarts.',
      next: 'S2 votes for S3, which commits x = 1. Then S1 gets a read.',
      cause:
        'S2 had promised S1 not to vote, but forgot that, and elected S3. S1 still trusted the promise, and read without asking.',
      note: LEASE,
    },
    'old-snapshot-installed': {
      setUp: 'A second copy of S1’s snapshot reaches S2 after x = 2 is committed.',
      next: 'S3 asks S2 for its vote.',
      cause:
        'S2 installed the old snapshot again, which deleted x = 2. It then voted for S3, which never had it.',
    },
    'restart-from-nothing': {
      setUp: 'S2 saves x = 1 in a snapshot, and then crashes and restarts.',
      harm: 'S2 has lost x = 1, which it had applied.',
      cause:
        'S2 restarted with an empty state machine. In correct Raft, it would load x = 1 from its snapshot.',
    },
    'snapshot-of-now': {
      setUp: 'Two entries each add 1 to x. Then S2 takes a snapshot up to entry 1.',
      next: 'S2 restarts from that snapshot.',
      harm: 'After entry 1, S2 has x = 2, where it should have x = 1.',
      cause:
        'S2’s snapshot of entry 1 already included entry 2. S2 will apply entry 2 again, and reach x = 3.',
    },
    'sessions-of-the-leader': {
      setUp: 'A client adds 1 to x through S1. It will retry, as if the reply were lost.',
      mistake: 'The follower S2 executes the request, but does not record it.',
      next: 'S2 takes over, and the client retries its request.',
      cause:
        'As a follower, S2 did not record the request. As the leader, it executed the retry, so x = 2.',
      note: SESSION,
    },
    'sessions-not-in-snapshot': {
      setUp: 'A client adds 1 to x. Then S2 takes a snapshot.',
      next: 'S2 restarts from that snapshot. The client retries, as if the reply were lost.',
      harm: 'S2 has executed one request twice: it has x = 2 instead of x = 1.',
      cause:
        'S2 restarted from a snapshot without sessions, so it executed a retry that S1 skipped.',
      note: SESSION,
    },
    'learner-counted': {
      setUp: 'Two of three voters are running. S1’s entry 1 adds S4, which is down, as a learner.',
      harm: 'S1 does not commit entry 1, although two of three voters have it.',
      cause: 'S1 counts the learner S4 as a voter, so 2 copies are too few.',
      note: LEARNER,
    },
    'learner-refuses-vote': {
      setUp: 'S3 never hears that it has become a voter. Then the leader crashes.',
      next: 'S2 waits for a majority.',
      cause: 'S2 needs S3’s vote, but S3 believes that it is still a learner, and refuses.',
      note: LEARNER,
    },
    'learner-stands': {
      setUp: 'S4 joins the cluster as a learner.',
      next: 'S4 stops hearing from the leader, and times out.',
      cause: 'The learner S4 timed out, and its election deposed S1.',
      note: LEARNER,
    },
    'no-joint': {
      setUp: 'S2 and S3 are cut off. S1 replaces them as voters with S4 and S5.',
      next: 'S2 already leads the old voters. S4 asks the new ones for their votes.',
      cause: 'Without joint consensus, S2 won among the old voters, and S4 among the new ones.',
    },
    'one-majority': {
      setUp: 'S2 and S3 are cut off. S1 replaces them as voters with S4 and S5.',
      mistake: 'S1 marks entry 2 as committed, although no other old voter has it.',
      next: 'S2 asks S3 for its vote, under the old configuration.',
      harm: 'S2 leads without entries 2 and 3, which S1 committed.',
      cause:
        'S1 committed the change without a majority of the old voters, so S2 and S3 could elect a leader that lacks it.',
    },
    'removed-leader-counts-itself': {
      setUp: 'The leader, S1, removes itself from the voters, and adds S4.',
      mistake: 'S1 commits entry 2 by counting itself, although it is not a new voter.',
      instead: 'Only S2 has confirmed the entry. In correct Raft, S1 would wait for S3 or S4.',
      next: 'S2 and S3 miss entry 3, which ends the change, and hold an election.',
      harm: 'S2 leads without entry 3, which S1 committed.',
      cause:
        'S1 counted its own copy again, and committed entry 3. Of the new voters, only S4 has it.',
    },
    'single-without-no-op': {
      setUp: 'S1 starts to remove S2, but is cut off. S2 takes over, and removes S1 at once.',
      mistake: 'S2 changes the voters before it has committed its no-op.',
      next: 'S2 commits its change with S3. Then S1 asks S4 for its vote.',
      cause:
        'S2 changed the voters before committing its no-op. S2 and S3 then formed one majority, and S1 and S4 another.',
      note: NO_OP,
    },
    'changes-overlap': {
      setUp: 'S2 and S3 are cut off. S1 adds S4 as a voter, and then S5 without waiting.',
      mistake: 'S1 adds S5 before the change that adds S4 is committed.',
      next: 'S2 asks S3 for its vote, under the old configuration.',
      cause: 'After two changes at once, S1, S4 and S5 formed one majority, and S2 and S3 another.',
    },
  },
};
