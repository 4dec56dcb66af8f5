/** Texts about violated safety properties: what happened, and the rule. */
export const enViolationHeadlines = {
  // Figure 3
  'two-leaders': '{a} and {b} both led in term {term}.',
  'rewrote-log': '{a} rewrote its own log as leader.',
  'logs-differ': '{nodes} had the same term at one index, but different logs up to that index.',
  'entry-differs-from-earlier':
    '{b}’s entry {index} differs from the one that {a} had earlier, but both are from term {term}.',
  'previous-differs-from-earlier':
    '{b} has entry {index} after an entry from term {previousTerm}. Earlier, {a} had it after one from term {earlierTerm}.',
  'leads-without': '{b} leads without an entry that {a} committed.',
  'applied-different': '{nodes} applied different entries at the same index.',

  // Guarantees to clients
  'key-is': '{key} = {value}',
  'key-unset': 'no value for {key}',
  'stale-read': 'Stale read: {b} returned {wrong} instead of {right}.',
  'executed-twice': 'One request was executed twice, at indexes {first} and {index}.',
  'states-differ':
    'With the log applied up to index {index}, {a} had {right}, but {b} has {wrong}.',
} as const;
