/** Texts about what has followed the latest action. */
export const zhSideEffectHeadlines = {
  'has-won': '{node} 赢得了任期 {term} 的选举。',
  'has-committed': '{node} 已提交 {command}。',
  'retry-was-skipped': '{command} 是重试，所以 {node} 没有再次应用。',
  'gave-way': '{node} 因更高任期退位。',
  'has-stepped-down': '{node} 退位了。',
  'deleted-entry': '{node} 删除了 {command}。',
  'deleted-entries': '{node} 删除了 {count} 个条目。',
  'deleted-uncommitted-entry': '{node} 删除了未提交的 {command}。',
  'deleted-uncommitted-entries': '{node} 删除了 {count} 个未提交的条目。',
  'older-write-committed': '{command} 保住了，已经提交。',
  'older-writes-committed': '{count} 个旧条目保住了，已经提交。',
  'older-write-lost': '{command} 丢失了：它从未提交。',
  'older-writes-lost': '{count} 个旧条目丢失了：它们从未提交。',
  'searches-backwards': '{node} 正在回退查找匹配。',
  'has-caught-up': '{node} 已跟上。',
  'index-from-term': '任期 {term} 的条目 {index}',
} as const;
