/** Texts for counts of servers and voters. They are used in headlines, and to explain why an entry is not committed. */
export const enVoterCounts = {
  'of-nodes': '{count} of {size} {size|server|servers}',
  'of-voters': '{count} of {size} {size|voter|voters}',
  'of-both': '{oldCount} of {oldSize} old and {count} of {size} new {size|voter|voters}',
  'confirmed-by': 'By the leader’s count, entry {index} is on {share}.',
  'not-running': '{ids} {count|is|are} not running, so a majority is out of reach.',
} as const;
