import type { enStopNotes } from '../en/stop-notes.js';

export const zhStopNotes: typeof enStopNotes = {
  rules: {
    'election-started': '候选人先投票给自己，再请求其他服务器投票。',
    'forced-election':
      '在这个示例中，计时器被设为此刻到期。候选人先投票给自己，再请求其他服务器投票。',
    'vote-granted': '每台服务器每个任期只有一票，而且只投给日志至少和自己一样新的候选人。',
    'commit-learned': '领导者的消息会说明日志已提交到哪里。',
    'pre-vote-started': '服务器发起选举之前，先询问其他服务器是否愿意投票。',
    'leader-lost': '跟随者收不到心跳，就会在选举计时器到期时发起选举。',
    'no-majority': '候选人需要全部投票成员中过半数的票，无法通信的成员也要算在总数里。',
    killed: '宕机的服务器在重启之前不收发任何消息。',
    'timer-set': '计时器到期时服务器就会选举超时，除非领导者的消息或投票先重置了计时器。',
    'message-dropped': '被丢弃的消息不会到达，发送方也不会得到通知。',
    'network-healed': '所有链路又能传递消息了，每条消息都带有发送方的任期。',
    'entries-deleted': '跟随者会删除与领导者冲突的条目，以及它之后的全部条目。',
    write: '领导者从回复中得知多数派已存储条目，才能提交它。',
    repair: '领导者会不断重发，直到每个跟随者都存有它的全部条目。',
  },
  requests: (commands) => `这些请求是 ${commands}。`,
  timeouts: (node, from, to) =>
    to - from === 1
      ? `${node} 选举超时，在任期 ${to} 发起了选举。`
      : `${node} 连续 ${to - from} 次选举超时，任期从 ${from} 升到了 ${to}。`,
  voters: (leader, servers, isMajority) =>
    isMajority
      ? `${leader} 计入 ${servers} 的票后，票数就过半了。`
      : `${leader} 计入了 ${servers} 的票。`,
  copies: (index, servers, isMajority) =>
    isMajority
      ? `${servers} 已确认存有条目 ${index}，构成多数派。`
      : `领导者认为 ${servers} 存有条目 ${index}。`,
  uncommitted: (leader, index) => `${leader} 尚未提交条目 ${index}。`,
  timersSet: (servers) => `本例指定了 ${servers} 的选举计时器`,
  timers: (timers) => `剩余时间分别是 ${timers}。`,
  timer: (node, ms) => `${ms} 毫秒（${node}）`,
  settingsChange: '多项设置已更改',
  keptVote: (node, term, vote) =>
    vote === null
      ? `任期保存在磁盘上，所以 ${node} 仍然知道自己处于任期 ${term}。`
      : `任期和投票都保存在磁盘上，所以 ${node} 仍然记得在任期 ${term} 投票给了${vote === node ? '自己' : ` ${vote}`}。`,
  startsWith: (node, term, vote) =>
    `${node} 重启后处于任期 ${term}，${vote === null ? '没有投票记录' : `有投票给 ${vote} 的记录`}。`,
  rivals: (candidates, term) => `${candidates} 争夺任期 ${term} 的选票。`,
  supporters: (servers, candidate) => `${servers} 投票给了 ${candidate}。`,
  mismatch: (node, leader, index) =>
    `${node} 拒绝 ${leader} 的 AppendEntries：两份日志在条目 ${index} 处不一致`,
  trail: (leader, follower, from, to) =>
    `${leader} 把 ${follower} 的 nextIndex 从 ${from} 减小到 ${to} 之后，${follower} 才接受 AppendEntries。`,
  leader: (node, term) => `此时，${node} 是任期 ${term} 的领导者。`,
  noLeader: '此时，集群没有领导者。',
  forReader: {
    'user-killed': '{nodes} 宕机。',
    'user-killed-leader': '领导者 {nodes} 宕机。',
    'user-frozen': '{nodes} 被冻结。',
    'user-frozen-leader': '领导者 {nodes} 被冻结。',
    'user-restarted': '{nodes} 重启。',
    'user-thawed': '{nodes} 恢复运行。',
    'user-cut-off': '{nodes} 被隔离。',
    'user-cut-off-leader': '领导者 {nodes} 被隔离。',
    'user-cut-off-with-leader': '领导者 {leader} 和 {nodes} 被隔离。',
    'repeated-link-cut': '{count} 条链路被切断。',
    'repeated-link-healed': '{count} 条链路已恢复。',
    'repeated-message-dropped': '{count} 条消息被丢弃。',
    'resets-prevent-elections': '领导者就是这样防止选举的。',
  },
};
