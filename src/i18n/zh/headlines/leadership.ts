/** No-ops, pre-vote, CheckQuorum, leadership transfer and reads. */
export const zhLeadershipHeadlines = {
  'stores-no-op': '{node} 在任期开始时写入一个空操作条目，索引为 {index}',
  'extended-cluster': '另一个集群开始运行：{nodes} 台服务器，启用了 {names}',

  // Pre-vote
  'asks-first': '{node} 询问其他服务器：自己能否在任期 {term} 当选',
  'would-vote': '{node} 愿意在任期 {term} 投票给 {candidate}',
  'would-not-vote-term':
    '{node} 不愿在任期 {term} 投票给 {candidate}：{node} 已处于任期 {currentTerm}',
  'would-not-vote-leads': '{node} 不愿投票给 {candidate}：{node} 自己就是领导者',
  'would-not-vote-hears': '{node} 不愿投票给 {candidate}：{node} {heard}',
  'would-not-vote-log': '{node} 不愿投票给 {candidate}：{node} 认为自己的日志较新',
  'counts-support': '{voter} 愿意投票给 {node}：已得 {votes} 票支持，需要 {needed} 票',
  'hears-no-support': '{voter} 不愿投票给 {node}：仍是 {votes} 票支持，需要 {needed} 票',
  'asks-for-support-again': '{node} 再次询问 {from}：自己能否在任期 {term} 当选',
  'no-longer-asks': '{node} 不再需要 {from} 对预投票的应答',
  'heard-leader': '在 {ago} 毫秒前还收到过领导者的消息',
  'heard-by-edit': '按修改后的规则，当作刚收到过领导者的消息',
  'heard-or-started': '在 {ago} 毫秒前刚启动，或刚收到领导者的消息',

  // CheckQuorum
  'ignores-as-leader': '{node} 不理会 {candidate} 的投票请求：{node} 自己就是领导者',
  'ignores-for-leader': '{node} 不理会 {candidate} 的投票请求：{node} {heard}',
  'steps-down-alone': '{node} 退位：最近 {within} 毫秒内，{share}与它保持联系，数量不够',
  'answers-unknown': '{node} 应答客户端：503，结果未知',

  // Leadership transfer
  'you-transfer': '你让 {node} 把领导权转移给 {to}',
  'is-to-transfer': '{node} 收到指令：把领导权转移给 {to}',
  'hands-over': '{node} 开始把领导权转移给 {to}',
  'tells-to-start': '{node} 让 {to} 立即发起选举',
  'ignores-transfer': '{node} 不理会 {leader} 的接任请求：请求属于任期 {term}',
  'gives-up-transfer': '{node} 放弃把领导权转移给 {to}，重新接受请求',
  'ends-transfer': '{node} 放弃把领导权转移给 {to}',
  'takes-none-now': '{node} 暂不接受请求：它正在把领导权转移给 {successor}',
  'answers-transferring': '{node} 应答客户端：503，正在转移领导权',

  // Reads
  'notes-read-index': '{node} 为读请求 {command} 记下当前的 commitIndex（{readIndex}）',
  'cannot-read-yet': '{node} 还不能应答 {command}',
  'can-read': '{node} 应答 {command}：{share}已确认它仍是领导者',
  'reads-by-lease': '{node} 立即应答 {command}：它的租约还剩 {left} 毫秒',
  'reads-locally': '{node} 根据本地状态应答 {command}',

  'leads-already': '{node} 已经是领导者',
} as const;
