/** The questions that the headline asks while the outcome of an election, a write or the like is pending. */
export const zhOpeningHeadlines = {
  'who-is-elected': '谁会当选领导者？',
  'who-takes-over': '谁来接任？',
  'who-leads': '谁会当选？',
  'can-stay-leader': '{leader} 还能继续当领导者吗？',
  'can-take-over': '{to} 能接任吗？',
  'elections-failed': '{nodes} 不断发起选举，但没有服务器当选。',
  'faults-are-on': '随机故障已开启。',
  'can-cope': '集群应付得了吗？',

  'can-commit-it': '{leader} 能提交吗？',
  'can-commit-write': '{leader} 能提交 {command} 吗？',
  'can-survive': '选举后条目还在吗？',
  'can-answer': '{leader} 能应答吗？',
  'can-answer-read': '{leader} 能应答 {command} 吗？',
  'was-elected': '{leader} 当选。',
  'can-commit-no-op': '空操作能提交吗？',
  'can-leader-commit-no-op': '{leader} 能提交空操作吗？',
  'can-commit-change': '{leader} 能提交变更吗？',

  'can-catch-up': '能跟上吗？',
  'can-servers-catch-up': '{nodes} 能跟上吗？',
  'elections-unanswered': '{nodes} 不断发起选举，却收不到足够的应答',
  'depose-each-other': '{nodes} 不断迫使对方退位',
  'keeps-forcing-elections': '{nodes} 不断引发新的选举',
  'followers-force-elections': '跟随者不断超时，引发新的选举',
} as const;
