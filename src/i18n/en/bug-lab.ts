import type { BugSymptom } from '../../teaching/bug-lab/repro-builders.js';
import type { RunMetrics } from '../../teaching/bug-lab/measure-run.js';
import type { BugGroupName } from '../../teaching/bug-lab/repros.js';
import type { BugName } from '../../core/edits/bugs.js';

type Situation =
  | 'counting'
  | 'voting'
  | 'timeout'
  | 'elected'
  | 'heartbeat'
  | 'terms'
  | 'receiving'
  | 'replicating'
  | 'committing'
  | 'following'
  | 'restarting';

export interface BugLabWords {
  readonly title: string;
  readonly ruleOfBug: string;
  readonly search: string;
  readonly editFreely: string;
  readonly editFreelyNote: string;
  readonly editRule: string;
  readonly questions: string;
  readonly questionsNote: string;
  readonly details: string;
  readonly list: string;
  readonly count: (results: number) => string;
  readonly topicList: string;
  readonly topics: Readonly<
    Record<'elections' | 'log' | 'commitment' | 'disk' | 'capabilities', string>
  >;
  /** Headings for the rules of Figure 2. */
  readonly situations: Readonly<Record<Situation, string>>;
  readonly sections: Readonly<Record<BugGroupName | 'easy' | 'harder' | 'withBug' | 'own', string>>;
  readonly notes: Readonly<Record<'easy' | 'first' | 'harder' | 'withBug', string>>;
  /** A two-sentence description of each bug. */
  readonly descriptions: Readonly<Record<BugName, string>>;
  readonly needs: string;
  /** Explains what happens when a bug is added to a cluster that lacks the capability that the bug needs. */
  readonly restarts: string;
  readonly startWithIt: string;
  readonly breaks: (property: string) => string;
  /** The harm that a bug does. */
  readonly harms: Readonly<Record<BugSymptom, string>>;
  /** Synonyms that implementers use for a symptom or a bug. They are searched, but not displayed. */
  readonly symptomKeywords: Readonly<Record<BugSymptom, string>>;
  readonly bugKeywords: Readonly<Partial<Record<BugName, string>>>;
  readonly wrong: string;
  readonly right: string;
  readonly reportedIn: string;
  readonly showIt: string;
  readonly addToRun: string;
  readonly removeFromRun: string;
  readonly where: string;
  readonly onServers: (node: string | null) => string;
  readonly edited: (lines: number) => string;
  readonly on: (node: string | null, bug: string) => string;
  readonly rerunFixed: string;
  readonly rerunFixedNote: string;
  readonly metrics: {
    readonly title: string;
    readonly figure: string;
    readonly withIt: string;
    readonly without: string;
    readonly measuring: string;
    readonly names: Readonly<Record<keyof RunMetrics, string>>;
  };
}

export const enBugLab: BugLabWords = {
  title: 'Change a rule',
  ruleOfBug: 'The rules with this bug',
  search: 'Search challenges, bugs and rules',
  editFreely: 'Edit a rule yourself',
  editFreelyNote: 'Change any rule of Raft, and the page looks for a run that breaks.',
  editRule: 'Edit this rule',
  questions: 'Does Raft survive?',
  questionsNote: 'Six questions, each about one changed rule.',
  details: 'Details',
  list: 'Challenges and bugs',
  count: (results) => (results === 1 ? '1 result' : `${results || 'No'} results`),
  topicList: 'Rules by topic',
  topics: {
    elections: 'Elections',
    log: 'The log',
    commitment: 'Commitment',
    disk: 'Disk',
    capabilities: 'Capabilities',
  },
  situations: {
    counting: 'A candidate counts votes',
    voting: 'A server is asked for its vote',
    timeout: 'An election timer runs out',
    elected: 'A candidate becomes leader',
    heartbeat: 'A server hears from a leader',
    terms: 'Any message arrives',
    receiving: 'A follower receives entries',
    replicating: 'A leader replicates its log',
    committing: 'A leader counts copies',
    following: 'A follower learns what is committed',
    restarting: 'A server restarts',
  },
  sections: {
    easy: 'Easy challenges',
    first: 'Common bugs',
    own: 'Change the rules',
    harder: 'Harder challenges',
    withBug: 'Challenges with a bug',
    elections: 'Election bugs',
    log: 'Log bugs',
    commitment: 'Commit bugs',
    leaders: 'Leadership bugs',
    reads: 'Read and lease bugs',
    state: 'Snapshot and session bugs',
    members: 'Membership bugs',
  },
  notes: {
    easy: 'Reach the goal with writes, crashes and cut links. Each action counts as one step.',
    first: 'Many first implementations of Raft have these bugs.',
    harder: 'The servers follow Raft correctly. Changing their rules does not count.',
    withBug: 'The servers have a bug. Find the actions that expose it.',
  },
  descriptions: {
    'one-timer':
      'The election timeout and the heartbeat share one timer, so the leader also waits a random 150 to 300 ms between heartbeats. Now and then a follower times out before the next heartbeat.',
    'log-from-zero':
      'The code for matchIndex counts entries from 0, but the log counts from 1. Followers confirm one entry too few, and the leader records one too few, so it never marks the last entry as committed.',
    'reply-term-ignored':
      'The code checks the term in requests, but not in replies. So the leader of term 1 keeps leading after a reply from term 2.',
    'reply-success-ignored':
      'Any reply from a follower counts as a yes. The leader counts copies that do not exist.',
    'no-bounds-check':
      'The code reads the entry at prevLogIndex without checking that the log is long enough. A follower that missed entries crashes.',
    'votes-for-anyone':
      'A voter compares terms and logs, but never checks votedFor. So it can vote for several candidates in one term.',
    'vote-forgotten':
      'The vote is kept only in memory. A voter that crashes and restarts in the same term can vote again.',
    'term-forgotten':
      'The term and the vote are kept only in memory. A crashed server restarts in term 0. Once it learns the current term, it can vote in that term again.',
    'half-is-majority':
      'The code treats exactly half of the servers as a majority. With four servers, two pairs can each elect a leader.',
    'no-up-to-date-check':
      'A voter does not compare logs. So a server with an empty log can win and overwrite committed entries.',
    'longer-log-wins':
      'Only the length of the logs is compared. So an old leader’s long log can beat a shorter log that holds newer, committed entries.',
    'later-term-wins':
      'A voter compares only the term of each log’s last entry. If two logs end in the same term, the shorter one can win, even if it lacks committed entries.',
    'late-votes-counted':
      'A candidate does not check which term a vote is from. A late vote from its previous election counts in this one.',
    'votes-counted-twice':
      'The candidate counts yes replies, not distinct voters. A reply that arrives twice counts twice.',
    'vote-freed-on-yielding':
      'When a candidate steps down because another server has won the same term, it clears its vote and can vote again in that term. This bug alone does not produce a second leader: the servers that elected the first one keep their votes.',
    'candidate-keeps-term':
      'A candidate starts an election without incrementing its term. It votes for itself even if it has already voted in that term, so one term can have two leaders.',
    'timeouts-not-random':
      'Every election timeout is 150 ms. Servers that time out together split the vote, time out together again, and so on.',
    'heartbeats-do-not-count':
      'Only an AppendEntries with entries resets the election timer. When clients are quiet, followers keep starting elections even though the leader is healthy.',
    'old-terms-restart-timer':
      'An AppendEntries from an older term is rejected but still resets the election timer. So a stale leader can keep the others from electing a new one.',
    'refusals-restart-timer':
      'A voter resets its election timer on every RequestVote, even if it denies the vote. So a candidate that cannot win delays the servers that could.',
    'log-forgotten':
      'The log is kept only in memory. Suppose only two servers have a committed entry. If one of them restarts, it can help elect a leader that lacks the entry.',
    'log-cut-on-stepping-down':
      'A leader that steps down deletes the entries that it has not marked as committed. But they may be committed without its knowing, so copies of committed entries are lost.',
    'heartbeats-unchecked':
      'Heartbeats have no entries, so this code skips the consistency check for them. A follower with conflicting entries then marks them as committed, up to the leader’s commitIndex.',
    'always-truncates':
      'Before storing new entries, a follower deletes everything after prevLogIndex, even without a conflict. So a late, shorter request can erase copies that the leader has already counted.',
    'tail-kept':
      'A conflicting entry is replaced, but the entries after it stay. The log then mixes two leaders’ entries in an order that no leader ever had.',
    'appends-blindly':
      'Entries are always appended, even if the log already has them. If a request is resent, the follower stores them twice.',
    'commits-old-terms':
      'A leader marks an entry from an older term as committed as soon as a majority has it. But a server whose log ends in a later term can still win and overwrite that entry, as in Figure 8 of the paper.',
    'commits-own-tail':
      'The follower takes Figure 2’s “index of last new entry” to mean the end of its own log. So an empty heartbeat can make it mark entries as committed that the leader never confirmed.',
    'commits-blindly':
      'The follower copies the leader’s commitIndex without checking its own log. So an empty heartbeat can make it try to apply entries that it does not have.',
    'late-acks-counted':
      'The leader raises matchIndex even for a reply from an earlier term. The confirmed entries may since have been overwritten, even in the leader’s own log.',
    'match-is-last-index':
      'A successful reply is taken to confirm everything now in the leader’s log. But the request carried only the entries that existed when it was sent.',
    'match-not-reset':
      'A re-elected leader keeps its old matchIndex values. But its followers’ entries may have been overwritten since it was last leader.',
    'no-op-of-old-term':
      'A new leader labels its no-op with the previous entry’s term instead of the current term. But the leader of that older term may have put another entry at the same index.',
    'no-op-not-understood':
      'The state machine tries to parse the empty entry as a command, and crashes. The entry stays in the log, so restarting does not help.',
    'hint-is-own-end':
      'On any mismatch, a follower replies with the length of its log, and the leader resumes from the next index. If the follower’s last entry conflicts, the leader tries the same index forever.',
    'late-hint-believed':
      'A rejection arrives after the follower has caught up, but the leader still acts on it. nextIndex falls below matchIndex, and entries are sent all over again.',
    'pre-vote-is-vote':
      'A yes to the pre-vote arrives after the real election has started, and counts as a vote. But its sender has promised nothing, and can still vote for another candidate.',
    'pre-vote-term-ignored':
      'When a pre-vote reply carries a higher term, the server does not adopt it. If one server has the longer log and another the higher term, they reject each other’s pre-votes forever.',
    'pre-vote-restarts-timer':
      'A server resets its election timer when it says yes to a pre-vote. So if one server keeps asking and never hears the replies, no other server starts an election.',
    'sticky-without-check':
      'Followers ignore candidates while they hear from a leader, but the leader never checks for replies. If its followers’ replies are lost, it can neither answer its clients nor be replaced.',
    'sticky-adopts-term':
      'A follower in contact with a leader rejects a candidate, but still adopts the candidate’s term. Its next reply carries that term to the healthy leader, which steps down.',
    'leader-counts-late-answers':
      'The leader records the time a reply arrives, not the time it sent the request. A slow reply can convince a replaced leader that it still leads. With leases, it can then return stale data.',
    'transfer-to-laggard':
      'The leader sends TimeoutNow before the target has all the entries. The target deposes the leader by starting a new term, but may be too far behind to win.',
    'commands-during-transfer':
      'The leader keeps accepting requests during a leadership transfer. By the time the target asks for votes, it may be too far behind to win. The cluster then has to wait for an election timeout.',
    'transfer-never-ends':
      'A transfer has no time limit. If the target is down, the leader rejects requests forever, while its heartbeats prevent an election.',
    'reads-unconfirmed':
      'The leader answers reads from its own state without waiting for a majority. If it has been replaced and doesn’t know it yet, it can return stale data.',
    'reads-before-first-commit':
      'A new leader answers reads before it knows that its no-op is committed. It has every committed entry, but may not have applied the latest ones yet.',
    'lease-trusts-clock':
      'The lease lasts a whole election timeout, with no margin for clock drift. A leader with a slightly slow clock may still answer reads after its successor has committed a write.',
    'lease-outlives-transfer':
      'A lease assumes that followers wait an election timeout before electing a new leader. TimeoutNow skips that wait, but the old leader keeps using its lease and can return stale data.',
    'lease-forgotten':
      'A restarted follower has forgotten that it just heard from a leader, and votes at once. A new leader is elected while the old one’s lease is still running.',
    'old-snapshot-installed':
      'A follower installs every snapshot that arrives, even a late copy of one it already has. It discards its log, including newer entries that the leader has already counted.',
    'restart-from-nothing':
      'After a restart, a server takes lastApplied from its snapshot but starts with an empty state machine. The state saved in the snapshot is never restored.',
    'snapshot-of-now':
      'The snapshot holds the current state, but is labelled with an earlier index. A server that loads it applies some entries a second time.',
    'sessions-of-the-leader':
      'Only the leader remembers which requests each client has sent. The other servers cannot recognise a retry, so they execute it again.',
    'sessions-not-in-snapshot':
      'The snapshot holds the data but not the sessions. A server that loads the snapshot executes a retried request that the others skip.',
    'learner-counted':
      'Learners count towards the majority as if they were voters. So adding a learner with an empty log can raise the number of copies needed to commit.',
    'learner-refuses-vote':
      'A server that thinks it is a learner denies every vote. But it may have been promoted without knowing it, and the cluster may need its vote to elect a leader.',
    'learner-stands':
      'A learner that hears from no leader starts an election like any follower. Its higher term can depose a healthy leader.',
    'no-joint':
      'The leader switches straight from the old members to the new ones. Servers hear of the change at different times, so an old and a new majority can each elect a leader, as in Figure 10 of the paper.',
    'one-majority':
      'During a change, the old and new members count as one big cluster. A majority of that cluster may leave out most of the old members, who can then elect their own leader.',
    'removed-leader-counts-itself':
      'A leader that is no longer a member still counts its own copy. It can mark entries as committed that are not on a majority of the members.',
    'single-without-no-op':
      'A new leader changes the membership before it has committed an entry from its own term. An earlier leader may have started a different change, and the majorities of the two new configurations need not overlap.',
    'changes-overlap':
      'The leader starts a change before the previous one is committed. Together, the changes add or remove two servers, so the old and new majorities need not overlap.',
  },
  needs: 'Needs',
  restarts:
    'It needs capabilities that your cluster does not have. The new cluster replaces your logs with empty ones.',
  startWithIt: 'Start a new cluster with it',
  breaks: (property) => `This breaks ${property}.`,
  harms: {
    'election-safety': 'One term gets two leaders.',
    'log-matching': 'Logs that should match differ.',
    'leader-completeness': 'A new leader lacks a committed entry.',
    'state-machine-safety': 'The servers disagree about their data.',
    'fresh-reads': 'A read returns old data.',
    'exactly-once': 'A request is executed twice.',
    panic: 'A server crashes by itself.',
    elections: 'One election follows another.',
    leaderless: 'The cluster is left without a leader.',
    stale: 'An outdated leader keeps leading.',
    committed: 'Entries are not marked as committed.',
    successors: 'A healthy leader is deposed.',
    repeated: 'Entries are sent twice.',
    votes: 'A server votes twice in one term.',
  },
  symptomKeywords: {
    'election-safety': 'split brain',
    'log-matching': 'logs diverge',
    'leader-completeness': 'committed entry lost, data loss',
    'state-machine-safety': 'servers apply different commands',
    'fresh-reads': 'stale read, not linearizable',
    'exactly-once': 'request executed twice',
    panic: 'panic, exception, crash',
    elections: 'endless elections, term keeps increasing',
    leaderless: 'no leader elected, stuck, livelock',
    stale: 'stale leader never steps down',
    committed: 'never commits, no progress, stuck',
    successors: 'leader deposed, leader keeps changing',
    repeated: 'entries sent twice',
    votes: 'votes twice',
  },
  bugKeywords: {
    'log-from-zero': 'off by one, zero based',
    'no-bounds-check': 'index out of range, out of bounds',
    'votes-counted-twice': 'counts votes twice',
    'votes-for-anyone': 'votes twice',
    'vote-forgotten': 'votedFor not persisted, forgets its vote, votes twice',
    'term-forgotten': 'currentTerm not persisted, forgets its term',
    'log-forgotten': 'forgets its log entries',
    'half-is-majority': 'off by one',
    'longer-log-wins': 'longest log wins',
  },
  wrong: 'wrong',
  right: 'right',
  reportedIn: 'Reported in',
  showIt: 'Show it',
  addToRun: 'Add it to my run',
  removeFromRun: 'Remove it',
  where: 'Which servers',
  onServers: (node) => `on ${node ?? 'all servers'}`,
  edited: (lines) => `Your run has ${lines === 1 ? 'a changed rule' : `${lines} changed rules`}.`,
  on: (node, bug) => `${bug}, on ${node ?? 'all servers'} in your run.`,
  rerunFixed: 'Fix it and run again',
  rerunFixedNote: 'Replays the same actions on a new branch, using correct Raft.',
  metrics: {
    title: 'Measured just now, over ten seconds',
    figure: 'Measurement',
    withIt: 'With the bug',
    without: 'Correct',
    measuring: 'Measuring …',
    names: {
      elections: 'Elections after the first leader',
      leaderless: 'Time without a leader, ms',
      stale: 'Kept leading after a reply from a later term, ms',
      committed: 'Highest commitIndex',
      successors: 'Elections won after the first',
      repeated: 'Entries received a second time',
      votes: 'Most votes by one server in one term',
    },
  },
};
