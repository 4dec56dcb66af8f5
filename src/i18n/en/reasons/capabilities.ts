/** The reasons about handovers, reads, snapshots, sessions and membership changes. */
export const enCapabilityReasons = {
  'counts-at-once': 'A server uses a configuration as soon as it stores the entry.',
  'configuration-deleted':
    'Its newer configuration was deleted from its log, so the earlier one is back in effect.',
  'counts-once-applied':
    'etcd switches configurations when it applies the entry. In the paper, a server switches as soon as it stores the entry.',
  'removed-leader-rule':
    'A leader that is being removed stays until it knows that the change is committed.',
  'contact-confirmed':
    'In the last {within} ms, {node} confirmed contact with only {share}. Without a majority, it cannot commit anything.',
  'successor-lacks':
    '{to} still has to confirm {missing} {missing|entry|entries} before it can take over.',
  'handover-rule': 'A leader accepts no requests during a handover.',
  'need-not-wait': 'That way, {to} need not wait for its election timer.',
  'has-no-timer': 'It cannot start an election in its current role.',
  'is-in-other-term': '{node} is in term {currentTerm}.',
  'leads-no-longer': 'It is no longer the leader.',
  'has-not-taken-over': 'After {ms} ms, it has seen no sign that {to} took over.',
  'read-rule': 'Before it answers a read, a leader must check that it has not been replaced.',
  'first-read-rule':
    'A leader cannot be sure which entries are committed until it commits one of its own.',
  'read-was-confirmed': 'First, a majority confirmed that {node} was still the leader.',
  'read-had-lease': '{node} trusted its lease, and asked no other server.',
  'read-was-local': '{node} asked no other server, so the value may be out of date.',
  'snapshot-rule':
    'A server can discard applied entries once it has saved the state that they produced.',
  'old-snapshot-rule': 'A server needs no snapshot of entries that it already knows are committed.',
  'keeps-newer': 'It had the snapshot’s last entry, so it keeps {kept} newer {kept|entry|entries}.',
  'replaces-log': 'The snapshot replaces {node}’s whole log, and {node} loads its state from it.',
  'takes-state': '{node} loads its state from the snapshot instead of applying entries.',
  'confirms-snapshot': '{follower} has acknowledged the snapshot.',
  'remembers-number':
    'It remembers the sequence number, {sequence}, and the reply, in case the client retries.',
  'has-other-number':
    'The request’s sequence number is {sequence}, but {client}’s session already has a higher one.',
  'executed-before':
    'It is a retry: {client}’s request number {sequence} was already executed at index {first}.',
  'two-majorities': 'Each decision needs a majority of {old}, and also a majority of {voters}.',
  'learners-do-not-count': 'Learners get entries, but must not count towards a majority.',
  'round-was-short': 'The last round of replication took less than an election timeout.',
  'change-fixed-voters':
    'To change the voters, the cluster needs joint consensus or single-server changes.',
  'change-named-twice': 'A server is listed twice.',
  'change-no-commit-in-term':
    'It must first commit an entry from its own term, in case an earlier leader’s change is pending.',
  'change-no-learners': 'Learners are not switched on in this cluster.',
  'change-no-voters': 'A cluster needs at least one voter.',
  'change-not-leader': 'Only a leader can do that.',
  'change-too-many': 'It can add or remove only one voter at a time.',
  'change-transferring': 'It is handing over leadership to another server.',
  'change-unchanged': 'The cluster already has exactly those members.',
  'change-under-way':
    'It must first know that the previous change is committed, and that takes a majority.',
  'learners-silent': 'It has had no contact with {learners} for too long.',
  'learners-stepped-down':
    'It is no longer the leader, and the next leader will not know of the request.',
  'learners-too-slow': '{learners} did not catch up in {rounds} rounds of replication.',
  'no-lease-expired':
    '{node} has no valid lease, so a majority must first confirm that it still leads.',
  'no-lease-has-yielded':
    '{node} cannot trust a lease for the rest of this term, because its TimeoutNow may still start an election.',
} as const;
