/** Texts about several events together, and about what keeps the cluster from making progress. */
export const zhSpanHeadlines = {
  // Clauses, which follow the names of one or more servers
  'clause-votes-in-term': '在任期 {term} 投票给 {candidate}',
  'clause-refuses-in-term': '在任期 {term} 拒绝投票给 {candidate}',
  'clause-refuses-second-vote': '拒绝在任期 {term} 再投第二票',
  'clause-would-vote': '表示愿意投票给 {candidate}',
  'clause-would-not-vote': '表示不愿投票给 {candidate}',
  'clause-follows': '在任期 {term} 跟随 {leader}',
  'clause-counts-votes': '收到 {count} 个应答：已有 {votes} 票，当选需要 {needed} 票',
  'clause-records-copies': '确认 {repliers} 存有条目 {matchIndex}',
  'clause-goes-back': '从条目 {nextIndex} 开始向 {repliers} 重发',

  // Votes for rival candidates
  'votes-for-two': '任期 {term}：{first}，{second}',
  'vote-for': '{servers} 投给 {candidate}',
  'votes-for-several': '{nodes} 在任期 {term} 投给了不同的候选人',

  // Failed elections
  'cannot-win': '{candidate} 在任期 {term} 无法当选',
  'cannot-win-for-now': '{candidate} 在任期 {term} 暂时无法当选',

  // Messages without news
  'no-news': '这些消息没有带来新内容',

  // Obstacles
  'majority-ends': '多数派已无法形成',
  'two-causes': '{first}，而且 {second}',
  'three-causes': '{first}，{second}，而且 {third}',
  'cause-down': '{nodes} 已宕机',
  'cause-frozen': '{nodes} 已冻结',
  'cause-cut-off': '它与 {nodes} 的链路已断开',
  'cause-unreached': '它发给 {nodes} 的请求在途中丢失',
  'cause-links': '运行中的服务器之间有链路断开',
  'servers-do': '{nodes} {clause}',
  'servers-do-both': '{nodes} {clause}，并{next}',
  'same-for': '{title}，{others} 也一样',
  'so-many-servers': '{count} 台服务器',
} as const;
