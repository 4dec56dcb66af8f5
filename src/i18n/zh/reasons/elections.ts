/** The reasons about timeouts, votes and terms. */
export const zhElectionReasons = {
  'has-support': '{node} 得到了足够的预投票，于是提高任期，正式请求投票。',
  'was-asked-to-lead': '{node} 应领导者的要求接任。',
  'new-term-alone': '{node} 是唯一的投票成员，自己的一票就够了。',
  'candidate-rule': '候选人先投给自己，再请求其他服务器投票。',
  'no-majority-within': '{node} 在 {ms} 毫秒内没有得到过半数的票，于是在新的任期再试一次。',
  'timer-ran-out':
    '{ms} 毫秒内没有心跳重置 {node} 的选举计时器，计时器到期。{node} 投给自己，并请求其他服务器投票。',
  'stays-in-term': '得到过半数的支持之前，{node} 仍处于任期 {currentTerm}。',
  'no-answer-yet': '{node} 在 {ms} 毫秒前就问过，还在等待应答。',
  'vote-was-free':
    '按 {node} 的记录，它在任期 {term} 还没投给别人，而且 {candidate} 的日志不比它的旧。',
  'had-asked': '{candidate} 之前已经请求过投票。',
  'would-vote-because':
    '{node} 没有收到领导者的消息，{candidate} 的日志也不比它的旧。预投票不会改变任期。',
  'yes-in-both':
    '{node} 在旧配置中已得 {oldCount} 票，需要 {oldNeeded} 票；在新配置中已得 {votes} 票，需要 {needed} 票。',
  'count-rule': '候选人必须得到过半数的票才能当选。',
  'support-rule': '得到多数派同意之后，服务器才可以发起选举。',
  'completes-transfer': '领导权转移至此完成。',
  'joint-rule': '联合共识期间，新旧两组投票成员都必须有过半数同意。',
  'is-majority': '得票已过半数。',
  'higher-term-wins':
    '{node} 原来处于任期 {from}。得知更高的任期后，服务器必须进入该任期，转为跟随者。',
  'sent-snapshot': '{leader} 发来了这个任期的 InstallSnapshot，只有领导者才会这样做。',
  'is-leader': '{leader} 发来了这个任期的 AppendEntries，只有领导者才会这样做。',
  'reply-of-older-term': '它已处于任期 {currentTerm}，旧任期的请求得到应答也不算数。',
  'late-vote': '选举结束之后才到的应答不再起作用。',
  'answer-is-no-vote': '预投票的应答不算选票。',
  'pre-vote-term-rule': '{nodes} 已处于任期 {currentTerm}，而预投票的任期必须更高。',
  'is-in-term': '{nodes} 已处于任期 {currentTerm}，任期 {term} 的请求已经过期。',
  'one-vote': '{node} 在任期 {term} 已经投给了 {whom}，而每个任期只能投一票。',
  'all-have-voted': '{nodes} 在任期 {term} 已经投过票。',
  'all-have-leader': '{nodes} 认为领导者还在。',
  'leader-is-active': '{node} 只要认为领导者可能还在工作，就不同意发起选举。',
  'because-heard': '{node} 反对选举，因为它{heard}。',
  'empty-log-is-behind':
    '{candidate} 的日志是空的，而 {nodes} 存有条目。候选人的日志比自己的旧，服务器就拒绝投票。',
  'longer-log':
    '最后一个条目的任期相同，所以更长的日志较新。{candidate} 的日志到条目 {lastLogIndex} 为止，而 {nodes} 存有条目 {ownLastLogIndex}。',
  'later-log':
    '{candidate} 的最后一个条目属于任期 {lastLogTerm}，而 {nodes} 的属于任期 {ownLastLogTerm}。任期更高的日志较新。',
  'logs-ended': '请求投票时，{candidate} 的日志{theirs}，{node} 的日志{own}。',
} as const;
