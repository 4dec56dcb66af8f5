/** Texts about snapshots and client sessions. */
export const zhSnapshotHeadlines = {
  // Snapshots
  'you-compact': '你让 {node} 生成快照，到索引 {index} 为止',
  'is-to-compact': '{node} 收到指令：生成快照，到索引 {index} 为止',
  'takes-snapshot': '{node} 用快照取代{range}',
  'snapshot-holds':
    '快照存有状态，以及 lastIncludedIndex {lastIncludedIndex} 和 lastIncludedTerm {lastIncludedTerm}。',
  'compacts-alone': '每台服务器各自生成快照。',
  'sends-snapshot': '{node} 把到索引 {lastIncludedIndex} 为止的快照发给 {follower}',
  'entry-is-gone': '接下来该给 {follower} 发条目 {nextIndex}，但该条目已被 {node} 的快照取代。',
  'needs-snapshot': '{leader} 已用快照取代了这个条目，所以 {node} 需要这份快照。',
  'sent-snapshot': '{leader} 发来了这个任期的 InstallSnapshot，只有领导者才会这样做。',
  'snapshot-term-over': '{node} 拒绝 {leader} 的快照：任期 {term} 已过时',
  'ignores-snapshot': '{node} 忽略 {leader} 发来的快照（到索引 {lastIncludedIndex} 为止）',
  'snapshot-is-old': '它的 commitIndex 已经是 {commitIndex}，快照里没有新的内容。',
  'snapshot-new-wrong': '它只知道日志已提交到索引 {commitIndex}；正确的 Raft 会安装这份快照。',
  'installs-snapshot': '{node} 安装 {leader} 发来的快照（到索引 {lastIncludedIndex} 为止）',
  'loses-log-to-snapshot': '{node} 错误地丢弃日志，换成了快照（到索引 {lastIncludedIndex} 为止）。',
  'keeps-newer': '它存有快照涵盖的最后一个条目，所以保留其后的 {kept} 个条目。',
  'replaces-log': '快照取代了它的整份日志。',
  'takes-state': '{node} 直接采用快照里的状态，不必逐个应用快照涵盖的条目。',
  'snapshot-old-wrong': '它早已知道快照涵盖的条目已提交；正确的 Raft 会忽略这份快照。',
  'snapshot-tail-kept-wrong': '它的日志与快照冲突；正确的 Raft 会把快照之后的条目一并删除。',
  'snapshot-tail-deleted-wrong': '它存有快照涵盖的最后一个条目；正确的 Raft 会保留其后的条目。',
  'confirms-snapshot': '{follower} 已确认收到快照。',
  'stores-nothing': '{leader} 发来的条目，{node} 都已经有了',
  'snapshot-matches':
    '{node} 的快照止于 prevLogIndex {prevLogIndex}，与领导者在该处的条目任期相同。',
  'snapshot-covers': '{node} 的快照已包含索引 {snapshot} 及之前的条目，所以只比较其后的条目。',
  'keeps-snapshot': '它仍存有快照（到索引 {snapshot} 为止）和其后的 {entries} 个条目。',
  'finds-snapshot': '它仍存有快照和其后的 {entries} 个条目，并且知道日志已提交到索引 {snapshot}。',
  'nothing-to-compact': '这份快照取代不了 {node} 的任何条目',
  'not-applied': '{node} 还没应用该条目，不能把它纳入快照',

  // Client sessions
  'sends-numbered': '{client} 把 {command} 发给 {node}，序列号为 {sequence}',
  'opens-session': '{node} 为 {client} 建立会话',
  'remembers-number': '它记下序列号 {sequence} 和应答，以备客户端重试。',
  'skips-command': '{node} 跳过索引 {index} 的 {command}',
  'executed-before': '这是一次重试：{client} 的 {sequence} 号请求已在索引 {first} 执行过。',
  'has-other-number': '这个请求的序列号是 {sequence}，而 {client} 的会话已经记下了更大的序列号。',
  'answers-old-sequence': '{node} 应答客户端：503，序列号已过期',
} as const;
