/** Texts about violated safety properties: what happened, and the rule. */
export const zhViolationHeadlines = {
  // Figure 3
  'two-leaders': '{a} 和 {b} 在任期 {term} 都当过领导者',
  'rule-election-safety': '违反的规则：一个任期最多选出一个领导者。',
  'rewrote-log': '{a} 当领导者时删除或覆盖了自己日志中的条目',
  'rule-leader-append-only': '违反的规则：领导者从不覆盖或删除自己日志中的条目，只追加。',
  'logs-differ': '{nodes} 的日志在同一索引处任期相同，到该处为止的条目却不全相同',
  'rule-log-matching':
    '违反的规则：两份日志若在同一索引处任期相同，到该处为止的条目就必须全部相同。',
  'entry-differs-from-earlier': '{b} 的条目 {index} 与 {a} 先前存有的不同，两者却都属于任期 {term}',
  'previous-differs-from-earlier':
    '{b} 的条目 {index} 接在任期 {previousTerm} 的条目之后，而在 {a} 先前的日志中，它接在任期 {earlierTerm} 的条目之后',
  'rule-log-matching-over-time':
    '违反的规则：两份日志若在同一索引处任期相同，到该处为止的条目就必须全部相同，即使两份日志并非同时存在。',
  'leads-without': '{b} 当选，却缺少 {a} 已提交的条目',
  'rule-leader-completeness':
    '违反的规则：条目一旦在某个任期提交，之后各任期的领导者都必须存有它。',
  'applied-different': '{nodes} 在同一索引应用了不同的条目',
  'rule-state-machine-safety':
    '违反的规则：一旦有服务器应用了某个索引处的条目，其他服务器就不能在该索引处应用不同的条目。',

  // Guarantees to clients
  'key-is': '{key} = {value}',
  'key-unset': '“{key} 无值”',
  'stale-read': '读到了旧数据：{b} 返回 {wrong}，而不是 {right}',
  'you-broke-lease':
    '你让 {nodes} 的选举计时器提前到期，所以 {leader} 的租约还没到期，就选出了新的领导者。',
  'lease-was-broken':
    '{nodes} 的选举计时器被设为提前到期，所以 {leader} 的租约还没到期，就选出了新的领导者。',
  'rule-fresh-reads': '违反的规则：写入一旦完成，之后发起的读取都必须能看到这次写入。',
  'executed-twice': '同一个请求执行了两次：索引 {first} 和索引 {index}',
  'rule-exactly-once': '违反的规则：带序列号的请求最多执行一次，无论客户端重试多少次。',
  'states-differ': '应用到索引 {index} 时，{a} 上是 {right}，而 {b} 上现在是 {wrong}',
  'rule-same-state': '违反的规则：各服务器应用相同的条目后，状态必须相同。',
} as const;
