/** Texts about the state of a cluster. */
export const zhSituationHeadlines = {
  'one-node': '一台服务器，还没有领导者',
  'three-nodes': '三台服务器，还没有领导者',
  nodes: '{nodes} 台服务器，还没有领导者',

  'no-majority': '运行中的服务器没有过半数',
  'no-connected-majority': '选不出领导者：共 {nodes} 台服务器，没有一台能连通其中 {needed} 台',

  'split-without': '任期 {term} 选票分裂，{absent} 没有应答',
  split: '任期 {term} 选票分裂：无人能得票过半',
  'votes-each': '{candidates} 各得 {votes}。',
  'vote-shares': '{shares}。',
  'vote-share': '{candidate} 得 {votes}',
  'single-vote': '1 票',
  'two-votes': '2 票',
  'more-votes': '{count} 票',

  campaign: '{candidates} 在任期 {term} 请求投票',
  leaderless: '当前没有领导者',
  'leads-by-report': '据 {followers} 所知，{leader} 是任期 {term} 的领导者',
  'partly-seen': '页面看不到整个集群',

  replicating: '共 {nodes} 台服务器，{leader} 需要 {needed} 台确认 {command}',
  withheld: '多数派已存有 {command}，但 {leader} 还不能把它标记为已提交',

  'is-leading': '{leader} 是任期 {term} 的领导者',
  unheard: '{leader} 是任期 {term} 的领导者，但它的消息到不了多数派',
  'hears-too-few': '应答丢失，{leader} 无法确认新写入',
  'change-was-undone': '成员变更已被撤销：{nodes} 不是成员',
} as const;
