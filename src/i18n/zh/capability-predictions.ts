/** Questions about the decisions that capabilities add. */
export const zhCapabilityQuestions = {
  noOp: '{follower} 确认了 {node} 在索引 {index} 的空操作条目。{node} 的 commitIndex 是 {commitIndex}。{node} 会提交什么？',
  backup:
    '{follower} 拒绝了 prevLogIndex 为 {prevLogIndex} 的请求。它的日志中，任期 {conflictTerm} 的条目从索引 {conflictIndex} 开始。{node} 会回退多少？',
  'backup-short':
    '{follower} 拒绝了 prevLogIndex 为 {prevLogIndex} 的请求，它的日志止于索引 {lastLogIndex}。{node} 会回退多少？',
  quorum:
    '{silent} 没有应答 {node} 最近 {ms} 毫秒内发出的任何消息。又到了发心跳的时间，{node} 会怎么做？',
  takeOver: '任期 {term} 的领导者 {leaderId} 让 {node} 接任。{node} 会怎么做？',
  read: '客户端的 {command} 到达领导者 {node}。{node} 会怎么做？',
  confirmation:
    '{command} 正在等待。{follower} 应答了 {node} 在读请求到达之后发出的请求。{node} 会怎么做？',
  'confirmation-earlier':
    '{command} 正在等待。{follower} 应答了 {node} 在读请求到达之前发出的请求。{node} 会怎么做？',
  compacted:
    '{follower} 拒绝了 prevLogIndex 为 {prevLogIndex} 的请求。{node} 的快照止于索引 {snapshot}。{node} 会发送什么？',
  snapshot:
    '任期 {term} 的领导者 {leader} 发来快照（到索引 {lastIncludedIndex} 为止）。{node} 的 commitIndex 是 {commitIndex}。{node} 会怎么做？',
  session:
    '{node} 即将提交条目 {index}：{client} 的 {command}，序列号 {sequence}。状态机会怎么做？',
  change: '{node} 收到成员变更请求，变更后的投票成员是 {voters}。{node} 会怎么做？',
  configuration:
    '{node} 收到索引 {index} 的集群配置，还不知道它是否已提交。{node} 什么时候开始采用它？',
  join: '{node} 要把 {learners} 加为投票成员。新成员何时开始计入多数派？',
  learnerCopy: '学习者 {follower} 确认了索引 {index} 及之前的全部条目。{node} 会怎么做？',
  voterCopy: '投票成员 {follower} 确认了索引 {index} 及之前的全部条目。{node} 会怎么做？',
  jointCopy:
    '{node} 处于联合共识阶段。{follower} 确认了索引 {index} 及之前的全部条目。{node} 会怎么做？',
  jointVote: '{node} 处于联合共识阶段，刚得到 {voter} 的一票。{node} 会怎么做？',
  'jointVote-denied': '{node} 处于联合共识阶段，{voter} 拒绝投票给它。{node} 会怎么做？',
} as const;

const missingMajority = {
  'lacks-old': '等待：新配置中已过半数，旧配置中还没有。',
  'lacks-new': '等待：旧配置中已过半数，新配置中还没有。',
  'lacks-both': '等待：在新配置和旧配置中都还没过半数。',
};

export const zhCapabilityOutcomes = {
  noOp: {
    'commits-no-op': '只提交空操作条目。',
    'commits-all': '提交空操作条目及之前的全部条目。',
    'commits-nothing': '暂时什么也不提交。',
  },
  backup: { 'one-back': '回退一个条目。', 'skips-back': '一次回退多个条目。' },
  quorum: {
    'keeps-leading': '继续担任领导者。',
    'steps-down': '转为跟随者，任期不变。',
    'starts-election': '立即发起选举。',
  },
  takeOver: {
    'leads-at-once': '不经选举，直接成为领导者。',
    'starts-election': '立即发起选举。',
    ignores: '不理会这个请求。',
  },
  read: {
    answers: '立即应答。',
    'confirms-first': '只需等多数派确认它仍是领导者。',
    'commits-first': '等多数派确认，还要等本任期有条目提交。',
    'logs-it': '把读请求追加到日志。',
  },
  confirmation: { answers: '应答读请求。', 'read-waits': '让读请求继续等待。' },
  compacted: { 'tries-again': '更早的条目。', 'sends-snapshot': '它的快照。' },
  snapshot: {
    'replaces-log': '安装快照，不保留任何条目。',
    'keeps-newer': '安装快照，并保留其后的条目。',
    ignores: '忽略：快照里没有新的内容。',
    'stale-term': '拒绝：发送方的任期已过时。',
  },
  session: { executes: '执行这个请求。', skips: '跳过这个请求。' },
  change: {
    accepts: '开始变更。',
    'under-way': '拒绝：另一次变更还没有完成。',
    'too-many': '拒绝：一次增减的投票成员太多。',
    'no-commit-in-term': '拒绝：它还不知道本任期有条目已提交。',
  },
  configuration: { 'once-committed': '得知它已提交之后。', 'at-once': '立即采用。' },
  join: {
    'counts-at-once': '立即开始，不管新成员的日志落后多少。',
    'learns-first': '新成员的日志都补齐之后。',
  },
  learnerCopy: { commits: '计入这份副本并提交。', 'not-a-voter': '继续等投票成员确认。' },
  voterCopy: { commits: '提交。', 'too-few-voters': '等更多投票成员确认。' },
  jointCopy: { commits: '提交。', ...missingMajority },
  jointVote: { leads: '当选领导者。', ...missingMajority },
};

const needsBothMajorities =
  '选举和提交都要在新旧两组中分别过半数。同属两组的服务器，在两边都计入（Raft 论文 §6）。';

export const zhCapabilityReasons = {
  'commits-nothing':
    '领导者当前任期的条目复制到多数派后，更早的条目才随之提交（Raft 论文 §5.4.2）。',
  'keeps-leading': '领导者只需与多数派保持联系，不必联系上每台服务器（Raft 博士论文 §6.2）。',
  'read-waits':
    '应答读请求有两个条件：领导者提交过本任期的条目；它在读请求到达后发出的消息得到了多数派的应答（Raft 博士论文 §6.4）。',
  executes: '只要客户端会话里没有相同或更大的序列号，请求就会执行（Raft 博士论文 §6.3）。',
  'not-a-voter': '学习者的副本不计入任何多数派（Raft 博士论文 §4.2.1）。',
  'too-few-voters':
    '领导者需要最新配置中过半数的投票成员确认，无论该配置是否已提交（Raft 论文 §6）。',
  'lacks-old': needsBothMajorities,
  'lacks-new': needsBothMajorities,
  'lacks-both': needsBothMajorities,
};

export const zhCapabilityRefutations = {
  'commits-in-order': '一个条目提交时，之前的条目全都随之提交。',
  'no-election-timer': '领导者不运行选举计时器。',
  'needs-votes': '即使是指定的接任者，也必须赢得选举。',
  'read-changes-nothing': '读请求不改变状态，而且这个集群不把读请求写入日志。',
  'has-own-commit': '{node} 已经提交过自己任期的条目。',
  'no-own-commit': '{node} 还没有把自己任期的条目标记为已提交。',
  'no-open-change': '据 {node} 所知，没有尚未完成的变更。',
  'small-change': '这次变更最多只增减一个投票成员。',
  'only-single-server': '那条规则只适用于单服务器变更，而这个集群没有采用这种方式。',
  'no-recent-leader': '按 {node} 的记录，它最近没有收到领导者的消息。',
  'only-higher-term': '那条规则只适用于来自更高任期的请求。',
  invited: '这次选举是领导者要求发起的，不适用这条规则。',
  'still-in-log': '接下来要发送条目 {index}，它还在 {node} 的日志里。',
  'not-that-far': '{node} 的 commitIndex 还不到 {index}。',
  'nothing-after': '{node} 在索引 {index} 之后没有条目。',
  'ends-differ': '{node} 的条目 {index} 与快照冲突，其后的条目也必须删除。',
  counts: '{size} 个投票成员中，{node} 能计入 {count} 个。',
  'counts-both':
    '旧配置有 {oldSize} 个投票成员，{node} 能计入 {oldCount} 个；新配置有 {size} 个，能计入 {count} 个。',
} as const;
