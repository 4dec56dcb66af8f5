/** Texts about several events together, and about what keeps the cluster from making progress. */
export const zhSpanHeadlines = {
  // Clauses, which follow the names of one or more servers
  'clause-votes-in-term': '在任期 {term} 投票给 {candidate}',
  'clause-refuses-in-term': '在任期 {term} 拒绝投票给 {candidate}',
  'clause-refuses-second-vote': '拒绝在任期 {term} 再投第二票',
  'clause-would-vote': '表示愿意投票给 {candidate}',
  'clause-would-not-vote': '表示不愿投票给 {candidate}',
  'clause-follows': '在任期 {term} 跟随 {leader}',
  'clause-counts-votes': '收到 {repliers} 的应答：已有 {votes} 票，当选需要 {needed} 票',
  'clause-records-copies': '确认 {repliers} 存有条目 {matchIndex}',
  'clause-goes-back': '从条目 {nextIndex} 开始向 {repliers} 重发',

  // Votes for rival candidates
  'votes-for-two': '任期 {term}：{first}，{second}',
  'vote-for': '{servers} 投给 {candidate}',
  'votes-for-several': '{nodes} 在任期 {term} 投给了不同的候选人',

  // Why servers rejected a request
  'all-in-later-term': '{nodes} 已经进入更高的任期。',
  'all-have-voted': '{nodes} 在任期 {term} 已经投过票。',
  'all-have-newer-logs': '{nodes} 的日志比 {candidate} 的更新。',
  'all-have-leader': '{nodes} 认为领导者还在。',
  'all-logs-too-short': '{nodes} 当时的日志太短，没有条目 {prevLogIndex}。',
  'all-logs-differ':
    '{nodes} 当时的条目 {prevLogIndex} 属于任期 {ownTerm}，而 {leader} 的属于任期 {prevLogTerm}。',
  'timers-keep-running': '{nodes} 的选举计时器继续计时。',

  // Rules that several servers have followed
  'voters-rule': '服务器在一个任期内只投一票，而且只投给日志至少和自己一样新的候选人。',
  'followers-store-rule': '只有前一个条目与领导者的一致，跟随者才会存下新条目。',
  'followers-learn-rule': '跟随者从领导者的消息中得知哪些条目已提交。',
  'follow-rule': '只有领导者才会发送 AppendEntries，所以服务器会跟随发送者。',

  // Failed elections
  'cannot-win': '{candidate} 在任期 {term} 无法当选',
  'cannot-win-for-now': '{candidate} 在任期 {term} 暂时无法当选',
  'may-still-win': '{candidate} 又能联系上 {regained} 了，因此仍有可能在任期 {term} 当选。',

  // Messages without news
  'no-news': '这些消息没有带来新内容',
  'nothing-changes': '各服务器的任期、投票和日志都没有改变。',
  'only-timers-reset': '{nodes} 只是重置了选举计时器。',
  'some-undelivered': '其中 {count} 条消息没有到达运行中的服务器。',

  // Obstacles
  'majority-ends': '多数派已无法形成',
  'all-in-minority': '选举和写入都离不开多数派，但 {causes}。',
  'in-minority': '{node} 联系不上多数派，因为 {causes}。',
  'hears-minority': '{node} 收不到多数派的应答，因为 {unheard} 的应答在途中丢失。',
  'request-at-frozen': '{node} 已冻结，无法处理这个请求。',
  'two-causes': '{first}，而且 {second}',
  'three-causes': '{first}，{second}，而且 {third}',
  'cause-down': '{nodes} 已宕机',
  'cause-frozen': '{nodes} 已冻结',
  'cause-cut-off': '它与 {nodes} 的链路已断开',
  'cause-unreached': '它发给 {nodes} 的请求在途中丢失',
  'cause-links': '运行中的服务器之间有链路断开',
} as const;
