/** Brief texts for the headline while playback is paused: titles, the reason in each case, and Raft's rules. */
export const zhBriefHeadlines = {
  // Elections
  'denies-vote': '{node} 拒绝在任期 {term} 投票给 {candidate}',
  'denies-pre-vote': '{node} 不愿投票给 {candidate}',
  'ignores-candidate': '{node} 不理会 {candidate} 的投票请求',
  'leader-steps-down': '{node} 退位',

  // Logs
  'rejects-message': '{node} 拒绝 {leader} 的消息',
  'keeps-log': '{node} 没有存储新的条目',
  'goes-back': '{node} 改从条目 {nextIndex} 开始向 {follower} 发送',
  'hears-nothing-new': '{follower} 的应答没有给 {node} 带来新的信息',
  'commits-entry': '{node} 提交条目 {to}',
  'commits-up-to': '{node} 提交条目 {to} 及之前的全部条目',

  // Clients
  'takes-read': '{node} 收到读请求 {command}',
  'answers-read': '{node} 应答 {command}',
  'replies-value': '{node} 向客户端返回值 {result}',
  'replies-no-value': '{node} 告诉客户端没有值',
  'replies-to-several': '{node} 应答了 {count} 个等待中的请求',
  'rejects-request': '{node} 拒绝客户端的请求',
  'replies-overwritten': '{node} 告诉客户端：条目已被覆盖',
  'replies-unreachable': '{node} 告诉客户端：无法连接领导者',
  'replies-unknown': '{node} 告诉客户端：结果未知',
} as const;
