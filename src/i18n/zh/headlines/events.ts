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

  // Elections
  'own-term-ended': '{node} 原来的任期 {from} 已经结束，所以它转为跟随者。',
  'retry-due': '它的重发计时器在 {at} 毫秒时到期。',
  'deciding-vote': '加上 {voter} 的一票，得票已过半数。',
  'announces-itself': '{node} 立即发送心跳，宣布自己是领导者。',
  'knows-leader-now': '{node} 由此得知 {leader} 是任期 {term} 的领导者。',

  // Replication
  'heartbeat-due': '{node} 的心跳计时器在 {at} 毫秒时到期。',
  'clock-skips': '计时器每提前到期一次，{node} 自己的时钟就向前跳一段，这段时间也算作等待。',
  'heartbeats-with-range': '{node} 发送心跳，并把{range} 发给 {followers}',
  'heartbeats-with-entries': '{node} 发送心跳，并把条目发给 {followers}',
  'heartbeats-with-commit': '{node} 发出心跳，宣布条目 {index} 已提交',
  'resends-until-confirmed': '跟随者确认之前，领导者会一直重发条目。',
  'keeps-surplus': '消息中没有冲突的条目，所以 {node} 保留多出的{range}。',
  'proves-match-up-to':
    '领导者已提交到条目 {leaderCommit}，但这条消息只能证明 {node} 的日志到条目 {end} 为止是匹配的。',
  'proves-no-match':
    '领导者已提交到条目 {leaderCommit}，但这条消息不能证明 {node} 的任何条目是匹配的。',
  'later-entries-unproven': '{node} 后面的条目可能是错的。',
  'keeps-later-entries': '请求比日志短，但其中没有冲突，所以 {node} 保留{range}。',
  'commit-index-stays': '{node} 仍然提交到条目 {commitIndex}，因为请求不会撤销提交。',
  'reply-confirms-less': '这条应答已过期，因为 {node} 已记录 {follower} 存有条目 {matchIndex}。',
  'copies-of-older-term':
    '条目 {index} 来自任期 {term}，不是任期 {currentTerm}，所以不能靠数副本来提交。',
  'write-removes-surplus': '心跳不会删除多出的条目，{leader} 的下一次写入才会。',
  'counts-copy':
    '{node} 确认 {follower} 存有条目 {matchIndex}：已有 {count} 份副本，提交需要 {needed} 份',
  'waits-for-majority': '领导者要等多数派确认之后才提交条目。',
  'counts-extra-copy': '{node} 确认 {follower} 存有条目 {matchIndex}：已有 {count} 份副本',
  'copy-after-commit': '{node} 此前已把这个条目标记为已提交。',
  'deciding-copy': '收到 {follower} 的应答后，按 {node} 的统计，{share}存有条目 {to}。',
} as const;
