/** Texts about a server that crashes because of a bug or an edited rule. */
export const zhPanicHeadlines = {
  'panics-on-empty-log': '{node} 崩溃：它读取条目 {index}，但它的日志是空的',
  'panics-past-end': '{node} 崩溃：它读取条目 {index}，但它的日志只到索引 {lastLogIndex}',
  'panics-past-new-end':
    '{node} 崩溃：它读取条目 {index}，但执行这一步后，日志只会到索引 {lastLogIndex}',
  'panics-in-snapshot': '{node} 崩溃：它读取条目 {index}，但该条目已被快照取代',
  'panics-on-bad-index': '{node} 崩溃：它读取条目 {index}，但条目的索引只能是正整数',
  'panics-outside-request': '{node} 崩溃：它读取新条目 {index}，但请求中没有这个条目',
  'panics-on-no-op': '{node} 崩溃：它试图执行条目 {index}，但该条目没有命令',
  'was-checking-request': '{leader} 的 AppendEntries 中，prevLogIndex 是 {prevLogIndex}。',
  'was-finding-conflicts': '它当时在检查自己的日志是否与 AppendEntries 请求冲突。',
  'was-committing': '它当时在判断哪些条目可以提交。',
  'was-applying': '它把 commitIndex 设为 {commitIndex}，并试图应用条目 {index}。',
  'was-sending':
    '它为 {follower} 记录的 nextIndex 是 {nextIndex}，所以 AppendEntries 需要条目 {index} 的任期。',
  'raft-checks-length':
    '在 Raft 中，跟随者先检查日志是否到达 prevLogIndex；如果没有，就拒绝请求，让领导者从更早的条目重试。',
  'raft-checks-previous': '在 Raft 中，这项检查只读取新条目前一个位置的任期。',
  'raft-compares-shared': 'Raft 只比较日志和请求中都有的索引。',
  'raft-commits-own': '在 Raft 中，领导者只检查自己日志中的条目，matchIndex 也不会超过日志末尾。',
  'raft-bounds-commit': '在 Raft 中，commitIndex 不会超过日志末尾。',
  'raft-bounds-next': '在 Raft 中，nextIndex 最大是领导者的最后索引加 1。',
  'raft-skips-no-op': '在 Raft 中，状态机会跳过新领导者的空条目。',
  'raft-reads-own': '在 Raft 中，服务器只读取自己存有的条目。',
} as const;
