/** The reasons about replication and commits. */
export const zhLogReasons = {
  'heartbeat-rule': '心跳让跟随者知道领导者仍在工作。',
  conflict: '在索引 {from} 处，{node} 的条目属于任期 {ownTerm}，领导者的属于任期 {leaderTerm}。',
  'snapshot-matches': '{node} 的快照止于条目 {prevLogIndex}，与领导者在该处的条目任期相同。',
  'snapshot-covers': '{node} 的快照已包含索引 {snapshot} 及之前的条目，所以只比较其后的条目。',
  'nothing-new': '索引和任期都相同的条目不必再存。',
  'first-entry-rule': '这条消息从日志开头算起，没有前一个条目需要核对。',
  'logs-agree': '两份日志在条目 {prevLogIndex} 处一致，所以 {node} 接受这条消息。',
  'follower-said-so': '{follower} 发来了确认，{node} 据此统计各条目的副本数。',
  'confirmation-rule': '应答只能确认到对应请求所涵盖的位置。',
  'entry-is-gone': '接下来该给 {follower} 发条目 {nextIndex}，但该条目已被 {node} 的快照取代。',
  'hint-empty': '{follower} 报告说自己的日志是空的，所以 {node} 回退到日志开头。',
  'follower-rejected': '{follower} 应答说日志不匹配。每被拒绝一次，领导者就从更早的条目重试。',
  'rejection-is-old':
    '这条应答属于较早的一次尝试，那次核对的是条目 {prevLogIndex}。只有当前的尝试失败，{node} 才会回退。',
  'own-term-rule': '条目 {index} 来自旧任期，所以 {node} 必须先提交一个本任期的条目。',
  'is-own-majority': '{node} 是唯一的投票成员，自己的副本就已过半数。',
  'commits-earlier': '条目 {to} 属于 {node} 自己的任期，{share}已确认。之前的条目随之提交。',
  'majority-of-own-term': '条目 {to} 属于 {node} 自己的任期，{share}已确认。',
  'counted-copies': '按 {node} 的统计，{share}存有条目 {to}。',
  'apply-rule': '这是领导者在消息中告知的，{node} 随即把日志应用到条目 {to}。',
  'no-op-commits': '空操作条目一提交，之前的条目也随之提交。',
  'appends-alone': '领导者把客户端的请求追加到自己的日志。',
  'appends-and-sends': '领导者先把客户端的请求追加到自己的日志，再发给其他服务器。',
  'waits-for-all': '其他服务器尚未确认先前的条目，所以 {node} 暂不发送新条目。',
  'waits-for-some': '有 {left} 台服务器尚未确认先前的条目，所以 {node} 暂不向其发送新条目。',
  'tells-empty': '{node} 告诉 {leader}：自己的日志是空的。',
  'tells-length': '{node} 告诉 {leader}：自己的日志到索引 {lastLogIndex} 为止。',
  'tells-conflict':
    '{node} 告诉 {leader}：自己的日志中，任期 {ownTerm} 的条目从索引 {conflictIndex} 开始。',
  'lacks-previous':
    '{leader} 以为 {nodes} 已有条目 {prevLogIndex}，其实没有。{leader} 要从更早的条目重试。',
  'previous-differs':
    '{nodes} 当时的条目 {prevLogIndex} 属于任期 {ownTerm}，而 {leader} 的属于任期 {prevLogTerm}。{leader} 要从更早的条目重试。',
  'retry-was-skipped': '{command} 是重试，所以 {node} 没有再次应用。',
  'write-fates': '{fates}。',
  overruled: '{leader} 已经提交了与之冲突的条目。',
  'older-write-lost': '较早的写入 {command} 丢失了：它从未提交，{leader} 也没有它。',
  'older-writes-lost': '{count} 个未提交的条目丢失了：后来的领导者在没有它们的情况下提交了新条目。',
  'older-write-committed':
    '{command} 属于之前的任期，所以 {leader} 只能把它和本任期的条目一起标记为已提交。',
  'older-writes-committed':
    '有 {count} 个条目属于之前的任期，所以 {leader} 只能把它们和本任期的条目一起标记为已提交。',
  'client-unaware': '{command} 已经生效，但它的客户端没有得到应答。',
  'added-twice':
    '同一个请求执行了两次：{key} 变成了 {result}，而不是 {once}。客户端会话可以避免这种情况。',
  'executed-again':
    '由于客户端重试，{command} 执行了{earlier|两次|多次}。客户端会话可以避免这种情况。',
  'hint-length': '{follower} 报告说自己的日志到索引 {last} 为止，所以 {node} 紧接着这个位置发送。',
  'hint-missing-term':
    '{follower} 报告说自己任期 {conflictTerm} 的条目从索引 {nextIndex} 开始。{node} 的日志里没有这个任期的条目，所以直接回退到该索引。',
  'hint-shared-term':
    '{follower} 报告说冲突的条目属于任期 {conflictTerm}。{node} 也有这个任期的条目，到索引 {last} 为止，所以从其后开始发送。',
} as const;
