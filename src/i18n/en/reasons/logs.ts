/** The reasons about replication and commits. */
export const enLogReasons = {
  'heartbeat-rule': 'Heartbeats tell the followers that their leader is still alive.',
  conflict:
    'At index {from}, {node} had an entry from term {ownTerm}, but the leader has one from term {leaderTerm}.',
  'snapshot-matches':
    'Its snapshot ends at entry {prevLogIndex}, with the same term as the leader’s entry there.',
  'snapshot-covers':
    'Its snapshot covers everything up to index {snapshot}, so it compares only later entries.',
  'nothing-new': 'An entry with the same index and term is not stored again.',
  'first-entry-rule': 'At the start of the log, there is no earlier entry that must match.',
  'logs-agree': 'Both logs agree at entry {prevLogIndex}, so {node} accepts the message.',
  'follower-said-so':
    '{follower} confirmed this. These replies tell {node} which entries a majority has.',
  'confirmation-rule': 'A reply confirms the log only as far as its request reached.',
  'entry-is-gone':
    'Entry {nextIndex} is the next to send to {follower}, but {node}’s snapshot has replaced it.',
  'hint-empty': '{follower} reported that its log is empty, so {node} goes back to the beginning.',
  'follower-rejected':
    '{follower} replied that its log does not match. After each rejection, a leader tries an earlier entry.',
  'rejection-is-old':
    'It answers an earlier attempt, which checked entry {prevLogIndex}. {node} goes back only if its current attempt fails.',
  'own-term-rule':
    'Entry {index} is from an older term, so {node} must first commit an entry from its own term.',
  'is-own-majority': '{node} is the only voter, so its own copy is a majority.',
  'commits-earlier':
    'Entry {to} is from {node}’s own term, and {share} {copies|has|have} confirmed it. Earlier entries are committed with it.',
  'majority-of-own-term':
    'Entry {to} is from {node}’s own term, and {share} {copies|has|have} confirmed it.',
  'counted-copies': 'By {node}’s count, {share} {copies|has|have} entry {to}.',
  'apply-rule': 'The leader’s message says so, and {node} now applies its log up to entry {to}.',
  'no-op-commits': 'Once that entry is committed, so is everything before it.',
  'appends-alone': 'The leader appends the client’s request to its log.',
  'appends-and-sends':
    'The leader appends the client’s request to its own log first, then sends it to the others.',
  'waits-for-all':
    '{node} delays sending the entry, because the others have not yet acknowledged earlier entries.',
  'waits-for-some':
    '{node} delays sending the entry to {left} {left|server that has|servers that have} not yet acknowledged earlier entries.',
  'tells-empty': '{node} tells {leader} that its log is empty.',
  'tells-length': '{node} tells {leader} that its log ends at index {lastLogIndex}.',
  'tells-conflict':
    '{node} tells {leader} that its entries from term {ownTerm} begin at index {conflictIndex}.',
  'lacks-previous':
    '{leader} assumed that {nodes} already had entry {prevLogIndex}, but it was missing. {leader} has to try an earlier entry.',
  'previous-differs':
    '{nodes} had an entry {prevLogIndex} from term {ownTerm}, but {leader}’s is from term {prevLogTerm}. {leader} has to try an earlier entry.',
  'retry-was-skipped': '{command} was a retry, so {node} did not apply it again.',
  'write-fates': '{fates}.',
  overruled: '{count|It conflicts|They conflict} with the entries that {leader} has committed.',
  'older-write-lost':
    'The older write {command} is lost: it was never committed, and {leader} does not have it.',
  'older-writes-lost':
    '{count} uncommitted entries are lost: a later leader committed an entry without them.',
  'older-write-committed':
    '{command} is from an earlier term, so {leader} could mark it as committed only together with an entry of its own.',
  'older-writes-committed':
    '{count} entries are from earlier terms, so {leader} could mark them as committed only together with an entry of its own.',
  'client-unaware': '{command} has taken effect, although its client got no answer.',
  'added-twice':
    'One request was executed twice: {key} became {result}, not {once}. Client sessions prevent this.',
  'executed-again':
    'The client retried, so {command} was executed {earlier|twice|several times}. Client sessions prevent this.',
  'hint-length':
    '{follower} reported that its log ends at index {last}, so {node} continues right after that.',
  'hint-missing-term':
    '{follower}’s entries from term {conflictTerm} begin at index {nextIndex}. {node} has none from that term, so it goes back to that index.',
  'hint-shared-term':
    '{follower} reported a conflicting entry from term {conflictTerm}. {node}’s entries from that term end at index {last}, so it continues after them.',
} as const;
