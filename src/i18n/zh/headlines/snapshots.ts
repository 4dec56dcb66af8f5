/** Texts about snapshots and client sessions. */
export const zhSnapshotHeadlines = {
  // Snapshots
  'you-compact': '你让 {node} 生成快照，到索引 {index} 为止',
  'is-to-compact': '{node} 收到指令：生成快照，到索引 {index} 为止',
  'takes-snapshot': '{node} 用快照取代{range}',
  'sends-snapshot': '{node} 把到索引 {lastIncludedIndex} 为止的快照发给 {follower}',
  'snapshot-term-over': '{node} 拒绝 {leader} 的快照：任期 {term} 已过时',
  'ignores-snapshot': '{node} 忽略 {leader} 发来的快照（到索引 {lastIncludedIndex} 为止）',
  'installs-snapshot': '{node} 安装 {leader} 发来的快照（到索引 {lastIncludedIndex} 为止）',
  'loses-log-to-snapshot': '{node} 错误地丢弃日志，换成了快照（到索引 {lastIncludedIndex} 为止）。',
  'stores-nothing': '{leader} 发来的条目，{node} 都已经有了',
  'nothing-to-compact': '这份快照取代不了 {node} 的任何条目',
  'not-applied': '{node} 还没应用该条目，不能把它纳入快照',

  // Client sessions
  'sends-numbered': '{client} 把 {command} 发给 {node}，序列号为 {sequence}',
  'opens-session': '{node} 为 {client} 建立会话',
  'skips-command': '{node} 跳过索引 {index} 的 {command}',
  'answers-old-sequence': '{node} 应答客户端：503，序列号已过期',
} as const;
