/** The reasons about bugs, edited rules and violated safety properties. */
export const zhBugReasons = {
  'same-term': '它没有进入新任期就发起选举，这不符合论文。',
  'voted-already-wrong': '它在这个任期已经投票给 {votedFor}；按论文的规则，它应当拒绝。',
  'log-behind-wrong': '它自己的日志比 {candidate} 的新；按论文的规则，它应当拒绝。',
  'non-voter-wrong': '名单可能已过时，所以 Ongaro 的博士论文要求投票时不查名单。',
  'adopts-term-wrong': '但它仍进入了任期 {term}，正确的 Raft 不会这样做。',
  'logs-ended-wrong':
    '请求投票时，{candidate} 的日志{theirs}，{node} 的日志{own}；按论文的规则，{node} 应当投票给 {candidate}。',
  'timer-reset-wrong': '但它仍重置了选举计时器，正确的 Raft 不会这样做。',
  'would-vote-wrong': '它自己是领导者，或最近收到过领导者的消息；正确的 Raft 会拒绝。',
  'counted-twice-wrong': '这张票已经计过一次；按论文的规则，每个投票者只计一次。',
  'old-vote-wrong': '这个应答属于任期 {requestTerm}；正确的 Raft 不会计入它。',
  'support-as-vote-wrong': '正式选举已经开始；正确的 Raft 不会计入预投票的应答。',
  'late-vote-wrong': '刚计入的这一票来自更早的任期；正确的 Raft 不会计入它。',
  'one-majority-wrong': '新旧两组中至少有一组没过半数；正确的 Raft 会继续等待。',
  'too-few-votes-wrong': '得票没有过半数；按论文的规则，它不能当选。',
  'no-conflict-wrong': '领导者发来的条目与它的日志并不冲突；按论文的规则，什么也不该删。',
  'tail-kept-wrong': '条目有冲突；按论文的规则，冲突处之后的条目也应全部删除。',
  'no-match-wrong': '它没有领导者的条目 {prevLogIndex}；正确的 Raft 会拒绝这个请求。',
  'stored-already-wrong': '它追加了已经存有的条目；正确的 Raft 只追加新的条目。',
  'no-op-term-wrong': '它把条目的任期写成 {term}；正确的 Raft 会用领导者自己的任期。',
  'stores-in-transfer-wrong': '它正在转移领导权；正确的 Raft 这时不接受请求。',
  'refused-wrong': '{follower} 其实拒绝了请求；按论文的规则，{node} 应当从更早的条目重试。',
  'older-reply-wrong': '这个应答属于更早的任期；正确的 Raft 不会计入它。',
  'entry-replaced-wrong':
    '{follower} 确认的是任期 {oldTerm} 的条目 {index}，而 {node} 现在的条目 {index} 属于任期 {term}。正确的 Raft 不会计入这个应答。',
  'vouches-for-less-wrong': '应答只确认到索引 {vouched}；按论文的规则，之后的条目不能计入。',
  'earlier-term-wrong': '该条目属于更早的任期；按论文的规则，它只能随当前任期的条目一起提交。',
  'too-few-copies-wrong': '副本没有过半数；正确的 Raft 还不会把它标记为已提交。',
  'commits-beyond-wrong':
    '请求只确认了索引 {vouched} 及之前的日志。正确的 Raft 不会把之后的条目标记为已提交。',
  'successor-behind-wrong': '{to} 还没有确认全部条目；正确的 Raft 会继续等待。',
  'snapshot-new-wrong': '它只知道日志已提交到索引 {commitIndex}；正确的 Raft 会安装这份快照。',
  'switches-directly-wrong': '它不经联合共识就变更了多个投票成员；正确的 Raft 不允许这样做。',
  'unedited-would': '按原来的规则，它会{would}。',
  'correct-would': '在正确的 Raft 中，它会{would}。错误：{bug}。',
  'edit-made-it': '由于规则被修改，{node} {does}，而按原来的规则，它会{would}。',
  'bug-made-it': '由于错误，{node} {does}，而在正确的 Raft 中，它会{would}。',
  'read-expired-wrong': '{node} 仍在使用租约；在正确的 Raft 中，租约这时已经到期。',
  'read-has-yielded-wrong': '{node} 已通知别的服务器接任；正确的 Raft 不会再使用租约。',
  'read-no-commit-in-term-wrong': '在正确的 Raft 中，领导者要先提交一个本任期的条目。',
  'read-too-few-wrong': '确认的服务器太少；正确的 Raft 会等待更多应答。',
  'snapshot-old-wrong': '它早已知道快照涵盖的条目已提交；正确的 Raft 会忽略这份快照。',
  'snapshot-tail-deleted-wrong': '它存有快照涵盖的最后一个条目；正确的 Raft 会保留其后的条目。',
  'snapshot-tail-kept-wrong': '它的日志与快照冲突；正确的 Raft 会把快照之后的条目一并删除。',
  'own-error': '这个错误是服务器自身的代码抛出的。',
  'raft-skips-no-op': '在 Raft 中，状态机会跳过新领导者的空条目。',
  'raft-checks-length':
    '在 Raft 中，跟随者先检查日志是否达到 prevLogIndex（这里是 {prevLogIndex}），达不到就拒绝请求。',
  'raft-checks-previous':
    '请求的 prevLogIndex 是 {prevLogIndex}。在 Raft 中，跟随者只核对这个条目的任期。',
  'raft-compares-shared': '它当时在检查日志是否有冲突。Raft 只比较日志和请求里都有的索引。',
  'raft-commits-own': '它当时在决定提交哪些条目。在 Raft 中，领导者只检查自己日志里的条目。',
  'raft-bounds-commit':
    '它把 commitIndex 设为 {commitIndex}，并试图应用条目 {index}。在 Raft 中，commitIndex 不会超过日志末尾。',
  'raft-bounds-next':
    '它为 {follower} 记录的 nextIndex 是 {nextIndex}。在 Raft 中，nextIndex 最多是领导者的最后索引加 1。',
  'raft-reads-own': '在 Raft 中，服务器只读取自己存有的条目。',
  'rule-log-matching-over-time':
    '违反的规则：两份日志若在同一索引处任期相同，到该处为止的条目就必须全部相同，即使两份日志并非同时存在。',
  'rule-same-state': '违反的规则：各服务器应用相同的条目后，状态必须相同。',
  'lease-was-broken':
    '{nodes} 的选举计时器被设为提前到期，所以 {leader} 的租约还没到期，就选出了新的领导者。',
  'rule-election-safety': '违反的规则：一个任期最多选出一个领导者。',
  'rule-exactly-once': '违反的规则：带序列号的请求最多执行一次，无论客户端重试多少次。',
  'rule-fresh-reads': '违反的规则：写入一旦完成，之后发起的读取都必须能看到这次写入。',
  'rule-leader-append-only': '违反的规则：领导者从不覆盖或删除自己日志中的条目，只追加。',
  'rule-leader-completeness':
    '违反的规则：条目一旦在某个任期提交，之后各任期的领导者都必须存有它。',
  'rule-log-matching':
    '违反的规则：两份日志若在同一索引处任期相同，到该处为止的条目就必须全部相同。',
  'rule-state-machine-safety':
    '违反的规则：一旦有服务器应用了某个索引处的条目，其他服务器就不能在该索引处应用不同的条目。',
} as const;
