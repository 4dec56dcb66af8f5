/** Texts about a whole event, as opposed to one of its facts. */
export const zhEventHeadlines = {
  // Clauses, which follow the name of a server
  'clause-sees-term': '发现更高的任期 {to}',
  'clause-steps-down': '退位',
  'clause-concedes': '放弃竞选',
  'clause-starts-election': '在任期 {term} 发起选举',
  'clause-becomes-leader': '当选任期 {term} 的领导者',
  'clause-votes': '投票给 {candidate}',
  'clause-refuses-vote': '拒绝投票给 {candidate}',
  'clause-rejects': '拒绝 {leader} 的消息',
  'clause-appends': '追加条目 {index}',
  'clause-appends-no-op': '追加空操作条目 {index}',
  'clause-deletes': '删除自己的{range}',
  'clause-stores': '存储 {leader} 发来的{range}',
  'clause-commits': '提交{range}',
  'clause-learns-commit': '得知{range} 已提交',
  'clause-takes-snapshot': '生成到条目 {lastIncludedIndex} 为止的快照',
  'clause-installs-snapshot': '安装到条目 {lastIncludedIndex} 为止的快照',

  // Replication
  'heartbeats-with-range': '{node} 发送心跳，并把{range} 发给 {followers}',
  'heartbeats-with-entries': '{node} 发送心跳，并把条目发给 {followers}',
  'heartbeats-with-commit': '{node} 发出心跳，宣布条目 {index} 已提交',
  'counts-copy':
    '{node} 确认 {follower} 存有条目 {matchIndex}：已有 {count} 份副本，提交需要 {needed} 份',
  'counts-extra-copy': '{node} 确认 {follower} 存有条目 {matchIndex}：已有 {count} 份副本',
  'steps-down-and': '{nodes} 退位，并{clause}',
  'clause-replaces': '把 {old} 替换为 {next}',
} as const;
