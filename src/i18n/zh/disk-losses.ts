/** The parts of its disk that a node lost. */
export const zhDiskLosses = {
  'is-lost': '{node} 的{parts}已丢失。',
  'the-term': '任期',
  'the-vote': '投票记录',
  'the-log': '日志',
  'newest-entry': '最新的 1 个条目',
  'newest-entries': '最新的 {newest} 个条目',
} as const;
