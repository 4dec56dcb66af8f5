/** Texts about what has followed the latest action. */
export const enSideEffectHeadlines = {
  'has-won': '{node} won the election for term {term}.',
  'has-committed': '{node} has committed {command}.',
  'retry-was-skipped': '{command} was a retry, so {node} did not apply it again.',
  'gave-way': '{node} saw a higher term, and stepped down.',
  'has-stepped-down': '{node} stepped down.',
  'deleted-entry': '{node} deleted {command}.',
  'deleted-entries': '{node} deleted {count} entries.',
  'deleted-uncommitted-entry': '{node} deleted {command}, which was not committed.',
  'deleted-uncommitted-entries': '{node} deleted {count} entries that were not committed.',
  'older-write-committed': '{command} survived, and is committed.',
  'older-writes-committed': '{count} older entries survived, and are committed.',
  'older-write-lost': '{command} is lost: it was never committed.',
  'older-writes-lost': '{count} older entries are lost: they were never committed.',
  'searches-backwards': '{node} is searching backwards for a match.',
  'has-caught-up': '{node} has caught up.',
  'index-from-term': 'entry {index} from term {term}',
} as const;
