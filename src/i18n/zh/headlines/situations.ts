/** Texts about the state of a cluster. */
export const zhSituationHeadlines = {
  'one-node': '一台服务器，还没有领导者',
  'three-nodes': '三台服务器，还没有领导者',
  nodes: '{nodes} 台服务器，还没有领导者',
  'need-leader': '它们要保存同样的数据，为此需要一个领导者。',
  'timer-starts-election': '选举计时器到期时，服务器会争取成为领导者。',

  'no-majority': '运行中的服务器没有过半数',
  'up-and-needed': '需要 {needed} 台，只有 {up} 台在运行，新的选举和写入都无法成功。',
  'up-and-removable':
    '有 {up} 台服务器在运行，至少需要 {needed} 台，所以写入要等到另一台恢复运行，或者领导者移除一台没有运行的服务器。',
  'no-connected-majority': '选不出领导者：共 {nodes} 台服务器，没有一台能连通其中 {needed} 台',
  'waits-for-links': '多数派恢复连通之前，新的写入无法提交。',

  'split-without': '任期 {term} 选票分裂：缺少 {absent}，没有候选人能得到过半数的票',
  split: '任期 {term} 选票分裂：没有候选人能得到过半数的票',
  'votes-each': '{candidates} 各得 {votes}。',
  'vote-shares': '{shares}。',
  'vote-share': '{candidate} 得 {votes}',
  'single-vote': '1 票',
  'two-votes': '2 票',
  'more-votes': '{count} 票',
  'next-timer': '选举计时器最先到期的服务器会发起新的选举。',

  campaign: '{candidates} 在任期 {term} 请求投票',
  needs: '共 {nodes} 票，当选需要 {needed} 票，包括自己的一票。',
  leaderless: '当前没有领导者',
  'leads-by-report': '据 {followers} 所知，{leader} 是任期 {term} 的领导者',
  'known-by-messages': '页面读不到 {leader} 的状态，只能看到它的消息。',
  'partly-seen': '页面看不到整个集群',
  'state-unknown': '{unseen} 的当前状态未知。',
  'progress-needs-majority': '只有多数派在运行且互相连通，Raft 才能继续工作。',

  replicating: '共 {nodes} 台服务器，{leader} 需要 {needed} 台确认 {command}',
  'too-few-reached': '领导者的消息目前到不了多数派。',
  'own-copy': '领导者目前只知道自己存有这个条目。',
  copies: '领导者目前已确认 {copies} 份副本。',
  withheld: '多数派已存有 {command}，但 {leader} 还不能把它标记为已提交',
  'committed-before': '这个条目已提交，但 {leader} 还无从得知。',
  'entry-from-earlier-term':
    '它属于任期 {entryTerm}，而 {leader} 只统计自己任期 {term} 的条目的副本。',

  'is-leading': '{leader} 是任期 {term} 的领导者',
  'only-node': '它是唯一的服务器。',
  heartbeats: '它用心跳表明自己仍在工作。',
  unheard: '{leader} 是任期 {term} 的领导者，但它的消息到不了多数派',
  'leader-frozen': '它已被冻结，不发送消息。',
  reached: '{nodes} 台服务器中有 {reached} 个能收到它的消息，包括它自己。',
  'hears-too-few': '应答丢失，{leader} 无法确认新写入',
  'heartbeats-prevent-election': '它的心跳仍在阻止选举。',
  'change-was-undone': '成员变更已被撤销：{nodes} 不是成员',
  'still-use-change': '{nodes} 的日志里还留着那个配置，所以会不断尝试当选。',
} as const;
