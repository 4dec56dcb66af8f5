/** Texts about what became of the election timers that the user has set. */
export const zhTimerResultHeadlines = {
  'heartbeat-comes-first': '{leader} 的心跳会先到达，并重置 {nodes} 的计时器。',
  'heartbeat-came-first': '为 {nodes} 设定的时间没有起作用，因为 {leader} 的心跳先重置了计时器。',
  'message-comes-first': '{leader} 的消息会先到达，并重置 {nodes} 的计时器。',
  'message-came-first': '为 {nodes} 设定的时间没有起作用，因为 {leader} 的消息先重置了计时器。',
  'reset-by-heartbeat': '{leader} 的心跳已重置 {nodes} 的计时器。',
  'reset-by-message': '{leader} 的消息和心跳一样，重置了 {nodes} 的计时器。',
  'resets-prevent-elections': '领导者正是这样阻止选举的。想让计时器走完，先让 {leader} 宕机。',
  'sent-before-its-crash': '{leader} 宕机时，这条消息已经在路上。',
  'won-unopposed': '{node} 在 {at} ms 超时，在 {wonAt} ms 得票过半，其间没有别的服务器超时。',
  'timed-out-together': '{first} 和 {second} 同时超时。',
  'timed-out-before': '{first} 比 {second} 早 {gap} ms 超时。',
  'first-but-slower': '{first} 比 {second} 早 {gap} ms 超时，但它到 {voters} 的链路更慢。',
  'request-came-first': '{node} 的请求先到达 {voters}，它在 {wonAt} ms 得票过半。',
  'requests-came-late': '每个候选人都在收到投票请求之前，就把票投给了自己。',
} as const;
