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
} as const;
