/** Texts about the harm of a bug that breaks no safety property, and about the same run with correct Raft. */
export const zhDemonstrationEndHeadlines = {
  'harm-elections': '服务器发起了 {withBug} 次不必要的选举',
  'unharmed-elections': '错误：{bug}。在正确的 Raft 中，第一个领导者仍会在任。',
  'harm-successors': '正常工作的领导者被取代了',
  'unharmed-successors': '错误：{bug}。在正确的 Raft 中，第一个领导者仍会在任。',
  'harm-repeated': '一个跟随者重复收到了 {withBug} 个已有的条目',
  'unharmed-repeated': '错误：{bug}。在正确的 Raft 中，这里不会重复发送条目。',
  'harm-leaderless': '集群累计已有 {withBug} ms 没有领导者',
  'unharmed-leaderless': '错误：{bug}。在正确的 Raft 中，只有 {withoutBug} ms。',
  'harm-stale': '旧领导者得知更高的任期已有 {withBug} ms，却仍未退位',
  'unharmed-stale': '错误：{bug}。在正确的 Raft 中，它会立即退位。',
  'harm-committed': '还没有服务器把任何条目标记为已提交',
  'unharmed-committed':
    '错误：{bug}。在正确的 Raft 中，领导者的 commitIndex 此时已是 {withoutBug}。',
  'harm-votes': '一台服务器在同一个任期投了两次票',
  'unharmed-votes': '错误：{bug}。在正确的 Raft 中，它会拒绝第二次投票。',
} as const;
