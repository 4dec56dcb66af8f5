import type {
  Divergence,
  FindingSeverity,
  UnnumberedRuleId,
} from '../../external/judge/finding.js';
import type { UncheckedAspect } from '../../external/judge/coverage-gaps.js';
import type { UncheckedStep } from '../../external/judge/unchecked-steps.js';
import type { TraceViolation } from '../../external/judge/violation.js';
import type { Entry } from '../../core/raft/node.js';
import type {
  TraceFieldName,
  TraceFileLocation,
  TraceFormatName,
  TraceStep,
} from '../../external/traces/trace.js';

/** Formats a place in a file: `line 23`. */
export type FormatTraceLocation = (step: TraceStep) => string;

/** A sentence for each kind of finding, with the deciding values. */
export type DivergenceWords = {
  readonly [Kind in Divergence['kind']]: (
    what: Extract<Divergence, { kind: Kind }>,
    node: string,
    formatPlace: FormatTraceLocation,
  ) => string;
};

/** Text about a recorded run. */
export interface TraceFindingWords {
  readonly findings: DivergenceWords;
  readonly unnumberedRules: Readonly<Record<UnnumberedRuleId, string>>;
  /** Formats a rule's name with the sections of the paper that explain it. */
  readonly rule: (rule: string, sections: string) => string;
  /** Combines a sentence with the rule that it cites. */
  readonly cited: (sentence: string, rule: string) => string;
  readonly place: (place: Omit<TraceFileLocation, 'file'>, file: string | null) => string;
  /** Formats a file location as the prefix of a sentence. */
  readonly at: (place: string) => string;
  readonly heading: Readonly<Record<FindingSeverity, string>>;
  /** Lists further locations with the same problem. `more` is the number of locations that are not listed. */
  readonly again: (places: readonly string[], more: number) => string;
  readonly matchingBugs: (names: readonly string[]) => string;
  readonly consequences: string;
  readonly violation: (harm: TraceViolation, formatPlace: FormatTraceLocation) => string;
  readonly nothing: (steps: number) => string;
  /** Concludes that a log file, which allows no other check, has no term with two leaders. */
  readonly onlyLeaders: string;
  readonly undecided: string;
  /** Reports that a file has too little detail to be checked. */
  readonly tooLittleDetail: (steps: number) => string;
  /**
   * Describes something that could not be checked, and advises which fields to record so that it can be. The advice is
   * omitted for third-party log formats, because the user cannot add fields to them.
   */
  readonly gap: (
    of: UncheckedAspect,
    record: readonly TraceFieldName[],
    sources: readonly TraceFormatName[],
  ) => string;
  /** Reports the last lines of files that were cut off. */
  readonly torn: (lines: number, first: string) => string;
  /** Names what a folder contains besides recordings. */
  readonly ignoredFiles: (names: readonly string[]) => string;
  readonly lockedFolder: (name: string) => string;
  /** Reports the lines about Raft that could not be used, and those among them whose author is unknown. */
  readonly unused: (lines: number, first: string) => string;
  readonly withoutAuthor: (lines: number, first: string) => string;
  /** Reports the steps of one kind that the file cannot decide. */
  readonly unchecked: Readonly<
    Record<UncheckedStep['what'], (steps: number, first: string) => string>
  >;
  /** Reports the lines that servers wrote after they had stopped. */
  readonly skipped: (lines: number, first: string) => string;
  /** Names the places at which a new cluster begins. */
  readonly splits: (places: readonly string[]) => string;
  readonly excerpt: string;
  /** Suggests a likely cause when a recording has unreadable lines and nothing in it can be checked. */
  readonly overwritten: string;
  readonly noDisk: string;
  readonly suggestNoDisk: string;
  readonly suggestSplit: string;
}

const formatEntryRange = (from: number, to: number) =>
  from === to ? `entry ${from}` : `entries ${from} to ${to}`;
const countEntries = (count: number) => (count === 1 ? 'one entry' : `${count} entries`);
const list = (words: readonly string[]) =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
const formatVote = (votedFor: string | null) => votedFor ?? 'nobody';
const formatEntry = (entry: Entry | null) =>
  entry === null
    ? 'nothing'
    : `${entry.command === '' ? 'an entry' : entry.command} from term ${entry.term}`;

/** The sentence for a recorded state change that no logged step explains. It names the two possible causes. */
const UNEXPLAINED =
  'Either the lock was released in between and a step went unlogged, or the state was changed without the lock.';

const formatMissingIndex = (index: number | null, node: string) =>
  index === null
    ? ''
    : ` The request’s prevLogIndex is ${index}, which is beyond the end of ${node}’s log.`;

const findings: DivergenceWords = {
  'reply-term-outdated': ({ said, term }, node) =>
    `${node} replies with term ${said}, but it is in term ${term}. A reply must carry currentTerm, after any higher term in the request has been adopted.`,
  'reply-empty': ({ term, missingIndex }, node) =>
    `${node} leaves its reply empty, although it is in term ${term}. Either its handler panicked, or it returned without setting the reply’s term.${formatMissingIndex(missingIndex, node)}`,
  panicked: ({ missingIndex }, node) =>
    `${node} panics during this step.${formatMissingIndex(missingIndex, node)}`,
  'next-index-low': ({ follower, nextIndex, confirmed }, node) =>
    `${follower} confirms all entries up to ${confirmed}, but ${node}’s nextIndex for that follower is still ${nextIndex}. So ${node} sends entries that ${follower} already has.`,
  'heartbeats-missing': ({ follower, term, silenceMs, timeout }, node, formatPlace) =>
    `${node} leads term ${term}, but sends ${follower} nothing for the next ${silenceMs.toLocaleString('en')} ms. So ${follower} starts an election (${formatPlace(timeout)}). The time between heartbeats must be well below the election timeout.`,
  'snapshot-behind-applied': ({ index, lastApplied }, node) =>
    `${node} installs a snapshot up to index ${index}, but has already applied its entries up to ${lastApplied}. If it passes that snapshot to its state machine, the state machine goes back in time.`,
  'promise-broken': ({ violation: one }, _, formatPlace) => formatSafetyViolation(one, formatPlace),
  'vote-given': ({ refusal: f }, node) => {
    const votes = `${node} votes for ${f.candidate} in term ${f.term}`;
    switch (f.reason) {
      case 'stale-term':
        return `${votes}, which is over: ${node} is already in term ${f.currentTerm}.`;
      case 'already-voted':
        return `${votes}, but has already voted for ${f.votedFor} in that term.`;
      case 'log-behind':
        return `${votes}. ${f.candidate}’s log ends at index ${f.lastLogIndex} in term ${f.lastLogTerm}; ${node}’s log is more up to date, ending at index ${f.ownLastLogIndex} in term ${f.ownLastLogTerm}.`;
    }
  },
  'entries-accepted': ({ refusal: f }, node) => {
    const says = `${node} accepts ${f.leader}’s AppendEntries`;
    switch (f.reason) {
      case 'stale-term':
        return `${says} from term ${f.term}, which is over: ${node} is already in term ${f.currentTerm}.`;
      case 'no-entry':
        return `${says}, which starts after index ${f.prevLogIndex}. ${node}’s own log ends at index ${f.lastLogIndex}.`;
      case 'other-term':
        return `${says}, which expects an entry from term ${f.prevLogTerm} at index ${f.prevLogIndex}. ${node}’s entry there is from term ${f.ownTerm}.`;
    }
  },
  'term-lowered': ({ from, to }, node) =>
    `${node} goes back from term ${from} to term ${to}. A server’s term never goes down.`,
  'term-ignored': ({ heard, term }, node) =>
    `${node} hears of term ${heard} but stays in term ${term}. It must adopt the higher term and become a follower.`,
  'role-kept': ({ role, term }, node) =>
    `${node} adopts term ${term} but remains ${role}. A server that hears of a higher term must become a follower.`,
  'vote-unnoted': ({ candidate, votedFor }, node) =>
    `${node} votes for ${candidate === node ? 'itself' : candidate}, but does not record it: its votedFor is ${formatVote(votedFor)}. It could vote again in this term.`,
  'vote-changed': ({ term, from, to }, node) =>
    `${node} has voted for ${from === node ? 'itself' : from} in term ${term}, but now sets votedFor to ${formatVote(to)} in the same term. So it can vote twice.`,
  'vote-kept': ({ term, votedFor }, node) =>
    `${node} enters term ${term} but keeps votedFor = ${votedFor} from an older term. It cannot vote for any other server in this term.`,
  'term-unexplained': ({ before, since, explained, term }, node, formatPlace) =>
    `${node} was in term ${before} (${formatPlace(since)}) and is now in term ${term}, but this step only explains term ${explained}. ${UNEXPLAINED}`,
  'log-unexplained': ({ index, since }, node, formatPlace) =>
    `${node}’s log has changed since ${formatPlace(since)}, starting at index ${index}, and no message explains it. ${UNEXPLAINED}`,
  'term-reused': ({ term }, node) =>
    `${node} starts an election in term ${term}, but it was already in that term. Each election needs a new term.`,
  'elected-by-few': ({ term, votes, needed, late }, node) =>
    `${node} leads term ${term} with ${votes.length === 1 ? 'one vote' : `${votes.length} votes`}${votes.length === 0 ? '' : ` (${list(votes)})`}; it needs ${needed}.${late === null ? '' : ` ${late.voter}’s vote is from term ${late.term} and does not count in this election.`}`,
  'candidate-goes-on': ({ leader, term }, node) =>
    `${node} hears from ${leader}, which leads term ${term}, but remains a candidate in that term. It must become a follower.`,
  'timer-restarted': ({ by, term }, node) =>
    `${node} resets its election timer for a request from ${by} in term ${term}, although it rejects the request. So a server that cannot win can keep the others from starting an election.`,
  'timer-not-restarted': ({ why }, node) =>
    ({
      vote: `${node} votes but does not reset its election timer. It may soon run against the candidate it just voted for.`,
      leader: `${node} hears from its leader but does not reset its election timer. It may start an election even though the leader is healthy.`,
      'stepped-down': `${node} steps down with an election timer that ran out while it was leader. So it starts an election at once, instead of following the new leader.`,
    })[why],
  'entries-lost': ({ from, to }, node) =>
    `${node} deletes ${formatEntryRange(from, to)}, although the request does not conflict with ${from === to ? 'it' : 'them'}. A follower may delete entries only from the first index at which the leader’s entry has a different term.`,
  'conflict-kept': ({ index, ownTerm, conflict }, node) =>
    `${node} keeps its entry ${index} from term ${ownTerm}, although ${index === conflict ? 'the leader has a different one there' : `its log differs from the leader’s from index ${conflict} on`}.`,
  'entries-unstored': ({ index, last }, node) =>
    `${node} replies with success but does not store ${formatEntryRange(index, last)}.`,
  'entries-foreign': ({ index, term }, node) =>
    `${node} now has an entry from term ${term} at index ${index}, but the request contained no such entry.`,
  'log-rewritten': ({ index, term }, node) =>
    `${node} leads term ${term} and rewrites its own log at index ${index}. A leader only appends.`,
  'entry-misdated': ({ index, entryTerm, term }, node) =>
    `${node} leads term ${term} and appends entry ${index} with term ${entryTerm}. A new entry must have the leader’s term.`,
  'command-taken': ({ index }, node) =>
    `${node} is not the leader, but stores a client’s request at index ${index}.`,
  'snapshot-deletes': ({ index, from, to }, node) =>
    `${node} installs a snapshot up to index ${index} and loses ${formatEntryRange(from, to)}. It already had everything in that snapshot, so it must keep the later entries.`,
  'snapshot-keeps': ({ index }, node) =>
    `${node} installs a snapshot up to index ${index} and keeps its later entries. But its entry ${index} and the snapshot’s last entry had different terms, so it should have discarded its whole log.`,
  'snapshot-uncommitted': ({ index, commitIndex }, node) =>
    `${node} takes a snapshot up to index ${index}, but its commitIndex is ${commitIndex}. A snapshot must contain only committed entries.`,
  'committed-beyond': ({ to, allowed }, node) =>
    `${node} sets commitIndex to ${to}. But the messages it received show only that entries up to ${allowed} match the leader’s and are committed.`,
  'committed-by-few': ({ index, copies, needed }, node) =>
    `${node} commits entry ${index}, but only ${copies === 1 ? 'one server is' : `${copies} servers are`} known to have it; ${needed} are needed.`,
  'committed-old-term': ({ index, entryTerm, term }, node) =>
    `${node} leads term ${term} and commits entry ${index} from term ${entryTerm} by counting copies. Such an entry can still be overwritten (Figure 8). Correct Raft commits it only together with a later entry from term ${term}.`,
  'commit-lowered': ({ from, to }, node) =>
    `${node} lowers commitIndex from ${from} to ${to}. A committed entry stays committed.`,
  'applied-beyond': ({ lastApplied, commitIndex }, node) =>
    `${node} has applied its entries up to ${lastApplied}, but only those up to ${commitIndex} are committed.`,
  'matched-beyond': ({ follower, matchIndex, proven, late }, node) =>
    late === null
      ? `${node} sets matchIndex for ${follower} to ${matchIndex}, but ${follower} only confirmed entries up to ${proven} (prevLogIndex plus the number of entries in the request).`
      : `${node} sets matchIndex for ${follower} to ${matchIndex} because of a reply from term ${late}, which is over. In the current term, ${follower} has only confirmed entries up to ${proven}.`,
  'matched-short': ({ follower, matchIndex, confirmed }, node) =>
    `${follower} keeps confirming all entries up to ${confirmed}, but ${node} leaves that follower’s matchIndex at ${matchIndex}. So those entries may never be committed.`,
  'refused-again': ({ follower, prevLogIndex }, node) =>
    `${follower} keeps rejecting ${node}’s requests, but ${node} keeps sending the entries after index ${prevLogIndex}. After a rejection, nextIndex must go down, or ${follower} never catches up. If nextIndex comes from a hint in the reply, check that hint.`,
  'refused-needlessly': ({ leader, prevLogIndex }, node) =>
    `${node} rejects ${leader}’s request, although its log matches at index ${prevLogIndex}. This happens repeatedly.`,
  'vote-withheld': ({ candidate, term }, node) =>
    `${node} denies ${candidate} its vote, although it already voted for that candidate in term ${term}. If its first reply was lost, the candidate never gets that vote.`,
  'match-lowered': ({ follower, from, to }, node) =>
    `${node} lowers matchIndex for ${follower} from ${from} to ${to}. Within a term, matchIndex must never decrease. A late reply does not mean that ${follower} has lost entries.`,
  'office-misstated': ({ path, term }, node) =>
    path === '/append_entries'
      ? `${node} sends an AppendEntries for term ${term}, but was never elected in that term.`
      : `${node} asks for votes in term ${term}, but is not a candidate in that term.`,
  'entries-skipped': ({ follower, prevLogIndex, nextIndex }, node) =>
    `${node} sends ${follower} the entries after index ${prevLogIndex}, but nextIndex for ${follower} is ${nextIndex}. ${follower} must reject entries that would leave a gap in its log.`,
  'last-entry-misstated': ({ said, own }, node) =>
    `${node} asks for votes and says that its log ends at index ${said.index} in term ${said.term}. It actually ends at index ${own.index} in term ${own.term}.`,
  'entries-misstated': ({ index, term }, node) =>
    `${node} sends an entry from term ${term} at index ${index}, but its own log has no such entry there.`,
  'commit-misstated': ({ leaderCommit, commitIndex }, node) =>
    `${node} sends leaderCommit ${leaderCommit}, but its commitIndex is ${commitIndex}.`,
  'vote-denied': ({ candidate, term }, node) =>
    `${node} denies ${candidate} its vote in term ${term}, although it has not voted in that term and ${candidate}’s log is at least as up to date as its own. This happens repeatedly.`,
  'vote-wasted': ({ candidate, term }, node) =>
    `${node} denies ${candidate} its vote, but sets votedFor to ${candidate}. So it cannot vote for any other server in term ${term}.`,
  'voter-unasked': ({ voter, term }, node) =>
    `${node} fails to win term ${term}, and has never asked ${voter} for its vote. A candidate must send RequestVote to all other servers.`,
  'majority-unused': ({ term }, node) =>
    `${node} has the votes of a majority in term ${term}, but does not become leader. A candidate must lead once it has a majority, without waiting for the other servers.`,
  'candidacy-dropped': ({ term }, node) =>
    `${node} gives up its election in term ${term}, although it can still win and has heard of neither a leader nor a higher term.`,
  'leadership-dropped': ({ term }, node) =>
    `${node} stops leading term ${term}, although a majority has just replied to it and it has heard of no higher term. A leader has no election timeout, and keeps sending heartbeats.`,
  'election-overdue': ({ lateMs }, node) =>
    `${node}’s election timer ran out ${lateMs.toLocaleString('en')} ms ago, but it has not started an election. Followers and candidates must start one whenever their timer runs out.`,
  'election-hurried': (_, node) =>
    `${node} starts another election without having reset its election timer. A candidate must reset the timer for each election, so that the votes have time to arrive.`,
  'entries-unsent': ({ follower, index }, node) =>
    `${follower} keeps replying to ${node}’s heartbeats, but ${node} does not send it the entries from index ${index} on. A leader must send entries until the follower has confirmed them.`,
  'leader-commit-overdue': ({ index, commitIndex }, node) =>
    `${node} knows that a majority has entry ${index}, which is from its own term, but leaves its commitIndex at ${commitIndex}.`,
  'follower-commit-overdue': ({ index, commitIndex }, node) =>
    `${node} accepts requests which show that entry ${index} is committed, but leaves its commitIndex at ${commitIndex}. Every accepted request can advance commitIndex, even a heartbeat.`,
  'commit-unsent': ({ follower, leaderCommit, commitIndex }, node) =>
    `${node}’s commitIndex is ${commitIndex}, but its requests keep giving ${follower} a leaderCommit of at most ${leaderCommit}. So ${follower} does not learn that the later entries are committed.`,
  'apply-overdue': ({ lastApplied, commitIndex }, node) =>
    `${node} has committed its entries up to ${commitIndex}, but leaves lastApplied at ${lastApplied} for a long time. It must apply every committed entry.`,
  'commit-lowered-by-rule': ({ from, to }, node) =>
    `${node} lowers commitIndex from ${from} to ${to}, where the request’s entries end. The rule’s formula gives that value, but a committed entry stays committed, so keep the higher one.`,
  'restarted-as-leader': ({ term }, node) =>
    `${node} restarts as the leader of term ${term}. A server always starts as a follower.`,
  'term-gained': ({ was, is }, node) =>
    `${node} was in term ${was} but restarts in term ${is}, which no server has reached.`,
  'vote-gained': ({ term, votedFor }, node) =>
    `${node} had not voted in term ${term}, but restarts with votedFor = ${votedFor}, which was not a candidate in that term.`,
  'entry-gained': ({ index, term }, node) =>
    `${node} restarts with an entry from term ${term} at index ${index}. It did not have that entry when it stopped, and no leader can have put it there.`,
  'commit-gained': ({ index, allowed }, node) =>
    `${node} restarts and treats its entries up to ${index} as committed, but it can only have known that of the entries up to ${allowed}. An entry on disk is not necessarily committed.`,
  'term-forgotten': ({ was, is }, node) =>
    `${node} was in term ${was} but restarts in term ${is}. currentTerm must be on disk before the server replies.`,
  'vote-forgotten': ({ term, was, is }, node) =>
    `${node} had voted for ${was === node ? 'itself' : was} in term ${term}, but restarts with votedFor = ${formatVote(is)} in the same term. votedFor must be on disk before the server replies.`,
  'log-forgotten': ({ was, is }, node) =>
    `${node} had ${countEntries(was)} in its log, but restarts with ${is === 0 ? 'none' : `a different log of ${countEntries(is)}`}. The log must be on disk before the server replies.`,
};

function formatSafetyViolation(
  {
    property,
    nodes,
    term,
    index,
    entry,
    otherEntry,
    step,
    earlierStep,
    earlierLog,
  }: TraceViolation,
  formatPlace: FormatTraceLocation,
) {
  const [a = '', b = a, c = b] = nodes;
  const since =
    earlierStep === null || earlierStep === step ? '' : ` (${formatPlace(earlierStep)})`;
  switch (property) {
    case 'election-safety':
      return `Election Safety: ${a}${since} and ${b} both lead term ${term}.`;
    case 'leader-append-only':
      return `Leader Append-Only: ${a} leads term ${term} and rewrites its own log at index ${index}.`;
    case 'log-matching':
      if (earlierLog !== undefined)
        return `Log Matching: ${b}’s log and an earlier log of ${a} both have an entry from term ${term} at index ${index}, but differ there or before it.`;
      return `Log Matching: two logs have an entry from term ${term} at index ${index}, but differ there or before it (${list([...new Set([a, b])])}).`;
    case 'leader-completeness':
      return `Leader Completeness: ${b} leads without entry ${index} (${formatEntry(entry)}), which ${a} had committed${since}.`;
    case 'state-machine-safety':
      return `State Machine Safety: at index ${index}, ${b} has committed ${formatEntry(otherEntry)}; ${a} has committed ${formatEntry(entry)}${since}.`;
    case 'one-vote':
      return `One vote per term: ${a} voted for both ${b}${since} and ${c} in term ${term}.`;
  }
}

const UNCHECKED: Readonly<Record<UncheckedAspect, string>> = {
  everything: 'everything a server does',
  receivers: 'how requests are answered',
  logs: 'the logs (§5.3, §5.4.1)',
  votes: 'whether votes are kept',
  commitment: 'what is committed',
  answers: 'how candidates and leaders handle replies',
  requests: 'the requests that are sent',
  matches: 'matchIndex',
  disks: 'what survives a crash',
  timers: 'election timers',
};

/** Formats a number of things with the place of the first: `2 lines, starting with line 7`. */
const countFrom = (count: number, noun: string, first: string) =>
  count === 1
    ? `one ${noun} (${first})`
    : `${count.toLocaleString('en')} ${noun}s, starting with ${first}`;

export const enTraceFindings: TraceFindingWords = {
  findings,
  unnumberedRules: { 'persistent-state': 'Persistent state', 'rpc-results': 'Results of the RPCs' },
  rule: (rule, sections) => `${rule}, ${sections}`,
  cited: (sentence, rule) => `${sentence} (${rule})`,
  place({ line, item }, file) {
    const at = item === undefined ? `line ${line}` : `line ${line}, object ${item}`;
    return file === null ? at : `${file}, ${at}`;
  },
  // Capitalize only "line N", so that a file name keeps its spelling.
  at: (place) => `${place.replace(/^line(?= \d+(?:, object \d+)?$)/, 'Line')}: `,
  heading: {
    promise: 'Breaks safety:',
    time: 'Only costs time:',
    remark: 'Allowed, but odd:',
  },
  again: (places, more) => `Also on ${list(more === 0 ? places : [...places, `${more} more`])}.`,
  matchingBugs: (names) => `This known bug has the same effect: ${names.join('; or ')}.`,
  consequences: 'Consequences:',
  violation: formatSafetyViolation,
  nothing: (steps) =>
    `Nothing contradicts Figure 2 in ${steps === 1 ? 'the only step' : `${steps.toLocaleString('en')} steps`}. Another run may still show a bug.`,
  onlyLeaders: 'No term has two leaders. This log file allows no other check.',
  undecided:
    'No verdict: no error was proved, but what could not be checked may hide two leaders or a lost commit.',
  tooLittleDetail: (steps) =>
    `${steps === 1 ? 'The only line contains' : `The ${steps.toLocaleString('en')} lines contain`} too little detail to be checked against Figure 2.`,
  gap: (of, record, sources) =>
    `Not checked: ${UNCHECKED[of]}. ${sources.includes('own') ? `To check this, record ${list(record)}.` : 'This kind of log file doesn’t record that.'}`,
  torn: (lines, first) =>
    `Skipped: ${countFrom(lines, 'unfinished last line', first)}. This is normal if a server was killed.`,
  ignoredFiles: (names) =>
    `Skipped, because only recordings are read: ${list(names.length > 6 ? [...names.slice(0, 5), `${names.length - 5} more`] : names)}.`,
  lockedFolder: (name) => `Not checked: the folder ${name}, which may not be read.`,
  unused: (lines, first) =>
    lines === 1
      ? `Not checked: one line about Raft that could not be used (${first}).`
      : `Not checked: ${lines.toLocaleString('en')} lines about Raft that could not be used, starting with ${first}.`,
  withoutAuthor: (lines, first) =>
    `The file does not show which server wrote ${countFrom(lines, 'line', first)}. Use one file for each server.`,
  unchecked: {
    cluster: (places, first) =>
      `Servers start again in ${countFrom(places, 'place', first)}. The recording does not show whether a new cluster begins there, or the servers have lost their state.`,
    life: (steps, first) =>
      `The recording does not show which cluster, or which life of a server, wrote ${countFrom(steps, 'step', first)}. A server from before a restart or from another test may still have been running. Record again with the current recorder, name each test’s cluster, and record start and stop. In your own recorder, give every line the boot and cluster with which its server started.`,
    damage: (lines, first) =>
      `Not checked: ${countFrom(lines, 'damaged line', first)}. Repair the file, or record the run again.`,
    gap: (gaps, first) =>
      `Not checked: what happened before ${countFrom(gaps, 'step', first)}. Steps are missing there, in which the server may have led or lost entries.`,
    server: (servers, first) =>
      `Not checked: ${countFrom(servers, 'server', first)}. A message comes from a server that has no step of its own. Add the recordings of all servers.`,
    state: (servers, first) =>
      `Not checked: the state after ${countFrom(servers, 'step', first)}. The server’s role, term or entries remain unknown. Record its whole state when it starts, and where its snapshot ends.`,
    commit: (_, first) =>
      `Not checked: whether committed entries survive. The first entry appears on ${first}, but this check needs both log and commitIndex.`,
    stopped: (steps, first) =>
      `A server leads or commits after it has stopped, in ${countFrom(steps, 'step', first)}. If it has restarted, record its start. If it only handles late replies, give every line its boot, as the current recorders do.`,
    unused: (lines, first) =>
      `Not checked: ${countFrom(lines, 'line', first)}. The text seems to announce a leader, but its server or term cannot be read.`,
    leader: (steps, first) =>
      `Not checked: ${countFrom(steps, 'leader', first)}. The log does not give the term, so another server may have led the same term.`,
    restart: (steps, first) =>
      `Not checked: ${countFrom(steps, 'restart', first)}. The server restarts in a lower term, but etcd logs a term before saving it, and no line proves that it was saved. The other servers’ logs may show that.`,
    vote: (steps, first) =>
      `Not checked: ${countFrom(steps, 'vote', first)}. The server votes twice in one term, but it may have crashed before saving and sending the first vote. The first candidate’s log may show whether that vote arrived.`,
  },
  skipped: (lines, first) =>
    lines === 1
      ? `Not checked: one step that a server recorded after it had stopped (${first}).`
      : `Not checked: ${lines.toLocaleString('en')} steps that servers recorded after they had stopped, starting with ${first}.`,
  splits: (places) => `A new cluster begins at ${list(places)}. Each is checked separately.`,
  excerpt:
    'Not checked: whether each step follows from the one before, because lines may be missing from a server’s log file.',
  overwritten:
    'If several processes wrote this file, they may have overwritten each other’s lines. Give each process its own file.',
  suggestSplit: 'Add --split if it is a new cluster, or --no-split if it is the same one.',
  suggestNoDisk: 'If your servers are not meant to have a disk, add --no-disk.',
  noDisk:
    'Not checked: what survives a crash, and the safety properties after a server has lost its state. Raft cannot guarantee them without a disk.',
};
