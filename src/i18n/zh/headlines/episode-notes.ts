/** Texts about the causes of elections, and about clients that disagree with the cluster. */
export const zhEpisodeNoteHeadlines = {
  'equal-timeouts': '选举超时都是 {min} ms，所以服务器容易同时超时。',
  'close-timeouts': '选举超时最多只差 {spread} ms，所以服务器容易同时超时。',
  'slow-heartbeats': '心跳每 {interval} ms 才发一次，而跟随者最多只等 {max} ms。',
  'tight-heartbeats': '心跳每 {interval} ms 才发一次，而跟随者可能只等 {min} ms。',
  'slow-votes': '得到一票最多要 {roundTrip} ms，而候选人可能只等 {min} ms。',
  'slow-link': '{node} 与 {voter} 之间的链路很慢，得到一票最多要 {roundTrip} ms，可能来不及。',
  'fast-clock': '得到一票最多要 {roundTrip} ms，而 {node} 的时钟偏快，可能只等 {wait} ms。',
  'lossy-network': '网络会丢弃约 {percent}% 的消息。',
  'timed-out-first': '{node} 还没收到 {leader} 的消息就超时了。',
  'random-timeouts': '随机超时打破选票分裂：{node} 先超时。',

  'was-elected-in': '{node} 在任期 {term} 当选。',
  'no-op-committed': '{leader} 已提交空操作',

  'client-unaware': '客户端已不再等待，不知道 {command} 已经成功。',
  'added-twice': '同一个请求执行了两次：{key} 变成了 {result}，而不是 {once}。',
  'executed-again': '由于客户端重试，{command} 执行了{earlier|两次|多次}。',
  'sessions-prevent-repeat': '客户端会话可以避免这种情况。',
} as const;
