/** Texts about why a leader was replaced, once or again and again. */
export const zhElectionCauseHeadlines = {
  'after-handover': '{leader} 让 {node} 发起了选举。',
  'after-forced-timeout': '{node} 的计时器被强制到期，于是它发起了选举。',
  'after-silence': '{node} 收不到 {leader} 的消息，于是发起了选举。',
  'after-fast-clock': '{node} 的时钟偏快，提前超时，于是发起了选举。',
  'after-slow-clock': '{leader} 的时钟偏慢，心跳发得太晚，于是 {node} 发起了选举。',
  'after-late-heartbeat': '{node} 没有及时收到 {leader} 的心跳，于是发起了选举。',

  'depose-each-other': '{nodes} 不断迫使对方退位',
  'keeps-forcing-elections': '{nodes} 不断引发新的选举',
  'followers-force-elections': '跟随者不断超时，引发新的选举',
  'each-is-cut-off': '它们收不到对方的消息，所以一方当领导者时，另一方就会超时。',
  'each-hears-late': '它们之间的消息最多要 {ms} ms，所以一方当领导者时，另一方就会超时。',
  'again-by-cut-link': '{node} 收不到 {leader} 的消息，所以 {leader} 当领导者时它就会超时。',
  'again-by-fast-clock': '{node} 的时钟偏快，会在两次心跳之间超时。',
  'again-by-slow-clock': '{leader} 的时钟偏慢，心跳发得太晚，所以 {node} 会超时。',
  'again-by-lost-messages': '有些心跳会丢失，所以选举计时器会到期。',
  'again-by-slow-messages': '{leader} 发给 {node} 的消息最多要 {ms} ms，所以心跳来得太晚。',
  'elections-raise-term': '每次选举都会提高任期，迫使领导者退位。',
} as const;
