/** The parts of its disk that a node lost. */
export const enDiskLosses = {
  'is-lost': '{node}’s {parts} {count|is|are} lost.',
  'the-term': 'term',
  'the-vote': 'vote',
  'the-log': 'log',
  'newest-entry': 'newest entry',
  'newest-entries': 'newest {newest} entries',
} as const;
