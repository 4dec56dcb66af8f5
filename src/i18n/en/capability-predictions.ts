/** Questions about the decisions that capabilities add. */
export const enCapabilityQuestions = {
  noOp: '{follower} confirms {node}’s empty entry at index {index}. {node}’s commitIndex is {commitIndex}. What does {node} commit?',
  backup:
    '{follower} rejects prevLogIndex {prevLogIndex}: its entries from term {conflictTerm} begin at index {conflictIndex}. How far back does {node} go?',
  'backup-short':
    '{follower} rejects prevLogIndex {prevLogIndex}: its last index is {lastLogIndex}. How far back does {node} go?',
  quorum:
    '{node} has had no reply from {silent} to anything it sent in the last {ms} ms. Its next heartbeat is due. What does {node} do?',
  takeOver:
    '{leaderId}, the leader of term {term}, tells {node} to take over. What does {node} do?',
  read: 'A client’s {command} reaches {node}, a leader. What does {node} do?',
  confirmation:
    '{command} is waiting. {follower} replies to a request that {node} sent after the read arrived. What does {node} do?',
  'confirmation-earlier':
    '{command} is waiting. {follower} replies to a request that {node} sent before the read arrived. What does {node} do?',
  compacted:
    '{follower} rejects prevLogIndex {prevLogIndex}. {node}’s snapshot ends at index {snapshot}. What does {node} send?',
  snapshot:
    '{leader}, the leader of term {term}, sends a snapshot up to index {lastIncludedIndex}. {node}’s commitIndex is {commitIndex}. What does {node} do?',
  session:
    '{node} is about to commit entry {index}: {command}, request {sequence} from {client}. What does its state machine do?',
  change: '{node} is asked to change the set of voters to {voters}. What does {node} do?',
  configuration:
    '{node} receives a configuration at index {index}, and doesn’t know whether it is committed. When does {node} start to use it?',
  join: '{node} is asked to add {learners} to the voters. When does a new server start to count towards a majority?',
  learnerCopy:
    '{follower}, a learner, confirms everything up to index {index}. What does {node} do?',
  voterCopy: '{follower}, a voter, confirms everything up to index {index}. What does {node} do?',
  jointCopy:
    '{node} is in a joint configuration. {follower} confirms everything up to index {index}. What does {node} do?',
  jointVote: '{node} is in a joint configuration, and gets {voter}’s vote. What does {node} do?',
  'jointVote-denied':
    '{node} is in a joint configuration, and {voter} denies its vote. What does {node} do?',
} as const;

const missingMajority = {
  'lacks-old': 'It waits: it has a majority of the new voters, but not of the old.',
  'lacks-new': 'It waits: it has a majority of the old voters, but not of the new.',
  'lacks-both': 'It waits: it has a majority of neither the old nor the new voters.',
};

export const enCapabilityOutcomes = {
  noOp: {
    'commits-no-op': 'Only the empty entry.',
    'commits-all': 'The empty entry and everything before it.',
    'commits-nothing': 'Nothing yet.',
  },
  backup: { 'one-back': 'One entry.', 'skips-back': 'Several entries at once.' },
  quorum: {
    'keeps-leading': 'It keeps leading.',
    'steps-down': 'It becomes a follower in the same term.',
    'starts-election': 'It starts an election at once.',
  },
  takeOver: {
    'leads-at-once': 'It becomes leader without an election.',
    'starts-election': 'It starts an election at once.',
    ignores: 'It ignores the request.',
  },
  read: {
    answers: 'It answers at once.',
    'confirms-first': 'It waits only for a majority to confirm that it leads.',
    'commits-first': 'It waits for a majority, and for a commit in its own term.',
    'logs-it': 'It appends the read to its log.',
  },
  confirmation: { answers: 'It answers the read.', 'read-waits': 'It keeps the read waiting.' },
  compacted: { 'tries-again': 'Earlier entries.', 'sends-snapshot': 'Its snapshot.' },
  snapshot: {
    'replaces-log': 'It installs the snapshot and discards its log.',
    'keeps-newer': 'It installs the snapshot and keeps its newer entries.',
    ignores: 'It ignores the snapshot: there is nothing new.',
    'stale-term': 'It rejects the snapshot: that term is over.',
  },
  session: { executes: 'It executes the request.', skips: 'It skips the request.' },
  change: {
    accepts: 'It starts the change.',
    'under-way': 'It refuses: another change is in progress.',
    'too-many': 'It refuses: too many voters change at once.',
    'no-commit-in-term': 'It refuses: it knows of no committed entry from its term.',
  },
  configuration: {
    'once-committed': 'Once it knows that the entry is committed.',
    'at-once': 'At once.',
  },
  join: {
    'counts-at-once': 'At once, however far behind a new server is.',
    'learns-first': 'Only once every new server has caught up.',
  },
  learnerCopy: {
    commits: 'It counts that copy and commits.',
    'not-a-voter': 'It waits for the voters.',
  },
  voterCopy: { commits: 'It commits.', 'too-few-voters': 'It waits for more voters.' },
  jointCopy: { commits: 'It commits.', ...missingMajority },
  jointVote: { leads: 'It becomes leader.', ...missingMajority },
};

const needsBothMajorities =
  'A decision needs a majority of the old voters and a majority of the new. A server in both sets counts towards both (Raft paper §6).';

export const enCapabilityReasons = {
  'commits-nothing':
    'Earlier entries are committed once a majority has an entry from the leader’s own term (Raft paper §5.4.2).',
  'keeps-leading': 'A leader needs contact with a majority, not with everyone (Raft thesis §6.2).',
  'read-waits':
    'The leader must have committed an entry from its own term. A majority must also reply to requests sent since the read arrived (Raft thesis §6.4).',
  executes:
    'A request is executed unless its sequence number, or a higher one, is already in the client’s session (Raft thesis §6.3).',
  'not-a-voter': 'A learner’s copy never counts towards a majority (Raft thesis §4.2.1).',
  'too-few-voters':
    'It needs a majority of the voters in its latest configuration, committed or not (Raft paper §6).',
  'lacks-old': needsBothMajorities,
  'lacks-new': needsBothMajorities,
  'lacks-both': needsBothMajorities,
};

export const enCapabilityRefutations = {
  'commits-in-order': 'Committing an entry always commits everything before it.',
  'no-election-timer': 'A leader has no election timer running.',
  'needs-votes': 'Even a chosen successor must win an election.',
  'read-changes-nothing': 'A read changes nothing, and this cluster does not put reads in the log.',
  'has-own-commit': '{node} has already committed an entry from its own term.',
  'no-own-commit': '{node} has not marked an entry from its own term as committed yet.',
  'no-open-change': 'As far as {node} knows, no change is in progress.',
  'small-change': 'This change adds or removes at most one voter.',
  'only-single-server': 'That rule is for single-server changes, which this cluster doesn’t use.',
  'no-recent-leader': '{node} has no record of recent contact with a leader.',
  'only-higher-term': 'That rule applies only to requests from a higher term.',
  invited: 'A leader asked this candidate to take over, so that rule doesn’t apply.',
  'still-in-log': 'Entry {index} comes next, and it is still in {node}’s log.',
  'not-that-far': '{node}’s commitIndex has not reached {index}.',
  'nothing-after': '{node} has no entries after index {index}.',
  'ends-differ':
    '{node}’s entry {index} conflicts with the snapshot, so the later entries must be deleted too.',
  counts: '{node} can count {count} of {size} {size|voter|voters}.',
  'counts-both':
    '{node} can count {oldCount} of {oldSize} {oldSize|voter|voters} in the old set, and {count} of {size} in the new set.',
} as const;
