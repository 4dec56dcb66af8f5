/** Texts about violated safety properties: what happened, and the rule. */
export const zhViolationHeadlines = {
  // Figure 3
  'two-leaders': '{a} 和 {b} 在任期 {term} 都当过领导者',
  'rewrote-log': '{a} 当领导者时删除或覆盖了自己日志中的条目',
  'logs-differ': '{nodes} 的日志在同一索引处任期相同，到该处为止的条目却不全相同',
  'entry-differs-from-earlier': '{b} 的条目 {index} 与 {a} 先前存有的不同，两者却都属于任期 {term}',
  'previous-differs-from-earlier':
    '{b} 的条目 {index} 接在任期 {previousTerm} 的条目之后，而在 {a} 先前的日志中，它接在任期 {earlierTerm} 的条目之后',
  'leads-without': '{b} 当选，却缺少 {a} 已提交的条目',
  'applied-different': '{nodes} 在同一索引应用了不同的条目',

  // Guarantees to clients
  'key-is': '{key} = {value}',
  'key-unset': '“{key} 无值”',
  'stale-read': '读到了旧数据：{b} 返回 {wrong}，而不是 {right}',
  'executed-twice': '同一个请求执行了两次：索引 {first} 和索引 {index}',
  'states-differ': '应用到索引 {index} 时，{a} 上是 {right}，而 {b} 上现在是 {wrong}',
} as const;
