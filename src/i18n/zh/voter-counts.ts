/** Texts for counts of servers and voters. They are used in headlines, and to explain why an entry is not committed. */
export const zhVoterCounts = {
  'of-nodes': '{size} 台服务器中有 {count} 台',
  'of-voters': '{size} 个投票成员中有 {count} 个',
  'of-both': '{oldSize} 个旧成员中有 {oldCount} 个、{size} 个新成员中有 {count} 个',
  'confirmed-by': '{share}已确认存有条目 {index}。',
  'not-running': '{ids} 没有在运行，所以凑不齐多数派。',
} as const;
