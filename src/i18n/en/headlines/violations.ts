/** Texts about violated safety properties: what happened, and the rule. */
export const enViolationHeadlines = {
  // Figure 3
  'two-leaders': '{a} and {b} both led in term {term}.',
  'rule-election-safety': 'Broken rule: at most one leader can be elected in a given term.',
  'rewrote-log': '{a} rewrote its own log as leader.',
  'rule-leader-append-only':
    'Broken rule: a leader never overwrites or deletes entries in its log; it only appends.',
  'logs-differ': '{nodes} had the same term at one index, but different logs up to that index.',
  'rule-log-matching':
    'Broken rule: if two logs have an entry with the same index and term, they are identical up to that entry.',
  'entry-differs-from-earlier':
    '{b}’s entry {index} differs from the one that {a} had earlier, but both are from term {term}.',
  'previous-differs-from-earlier':
    '{b} has entry {index} after an entry from term {previousTerm}. Earlier, {a} had it after one from term {earlierTerm}.',
  'rule-log-matching-over-time':
    'Broken rule: logs that have an entry with the same index and term are identical up to that entry, even if they exist at different times.',
  'leads-without': '{b} leads without an entry that {a} committed.',
  'rule-leader-completeness':
    'Broken rule: an entry committed in one term is in the log of every leader of a later term.',
  'applied-different': '{nodes} applied different entries at the same index.',
  'rule-state-machine-safety':
    'Broken rule: once a server has applied an entry at an index, no other server applies a different one there.',

  // Guarantees to clients
  'key-is': '{key} = {value}',
  'key-unset': 'no value for {key}',
  'stale-read': 'Stale read: {b} returned {wrong} instead of {right}.',
  'you-broke-lease':
    'You forced the election {count|timer|timers} of {nodes} to expire early, so a new leader was elected during {leader}’s lease.',
  'lease-was-broken':
    'The election {count|timer|timers} of {nodes} {count|was|were} forced to expire early, so a new leader was elected during {leader}’s lease.',
  'rule-fresh-reads':
    'Broken rule: a read must see every write that finished before the read began.',
  'executed-twice': 'One request was executed twice, at indexes {first} and {index}.',
  'rule-exactly-once':
    'Broken rule: a numbered request must be executed at most once, however often the client retries.',
  'states-differ':
    'With the log applied up to index {index}, {a} had {right}, but {b} has {wrong}.',
  'rule-same-state': 'Broken rule: the same entries must lead to the same state on every server.',
} as const;
