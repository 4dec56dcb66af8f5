/**
 * Maps each search term to its synonyms, separated by commas. English synonyms match in any word form. The longest
 * phrase takes precedence, so "log compaction" does not also match "log". A key of several words stands for
 * all of its words.
 */
export const SYNONYMS: Readonly<Record<string, string>> = {
  server: 'node, replica, peer, machine, instance, host, 服务器, 伺服器, 节点, 机器, 结点',
  cluster: '集群, 丛集',
  network: '网络, 网路',
  leader: 'master, primary, leadership, 领导者, 领导人, 领导, 主节点, 主机, 主库, 领袖',
  follower: 'slave, secondary, standby, backup server, 跟随者, 追随者, 从节点, 备机, 从机, 从库',
  candidate: '候选人, 候选者',
  learner: 'non voting, nonvoter, observer, 学习者',
  client: 'user, 客户端, 用户端, 使用者, 用户',
  majority: 'quorum, more than half, 多数派, 大多数, 多数, 过半, 半数, 法定人数',
  'two majorities': 'disjoint majorities, disjoint quorums, separate majorities, 不相交的多数派',
  minority: '少数派',
  election: 'elect, reelect, select, 选举, 选主, 当选, 选出',
  vote: 'ballot, 投票, 选票, 得票',
  tie: 'split vote, splitvote, draw, election failure, election fail, 选举失败, 平票, 选票分裂, 瓜分',
  term: 'epoch, 任期',
  heartbeat: 'heart beat, 心跳',
  timeout: 'time out, 超时, 逾时',
  timer: '计时器, 定时器',
  random: 'randomize, randomise, randomly, 随机',
  log: 'wal, 日志',
  entry: 'record, 条目, 日志项',
  commit: 'commited, submit, 已提交, 提交',
  uncommitted: 'uncommited, not committed, not yet committed, 未提交, 没有提交, 没提交',
  apply: 'execute, 应用, 执行',
  replicate: 'copy, propagate, sync, synchronize, 复制, 同步',
  overwrite:
    'overwritten, overwrote, override, truncate, discard, rollback, roll back, 覆盖, 覆写, 截断, 回滚, 丢弃',
  conflict: 'diverge, inconsistent, mismatch, 冲突, 不一致',
  crash:
    'fail, failure, die, dies, died, dead, go down, goes down, went down, kill, offline, outage, hang, shut down, shutdown, 宕机, 当机, 崩溃, 挂了, 挂掉, 挂起, 掉线, 异常, 故障, 失效',
  restart: 'reboot, recover, recovery, 重启',
  rejoin: 'reconnect, come back, came back, 重新加入, 回来',
  partition:
    'netsplit, network split, cut off, isolate, disconnect, unreachable, 网络分区, 网路分区, 网路分割, 分区, 隔离, 断网',
  twoleaders:
    'split brain, splitbrain, two leader, 2 leader, multiple leader, more than one leader, 脑裂, 两个领导者, 多个领导者, 双主, 两个leader',
  persist:
    'persistent, durable, durability, disk, disc, storage, save, stable storage, nonvolatile, non volatile, fsync, flush, 持久化, 磁盘, 磁碟, 落盘',
  old: `older, earlier, previous, prior, former, past, late, delayed, belated, stale, outdated, out of date, obsolete, behind, lag,
    之前, 以前, 先前, 旧, 更早, 较早, 迟到, 晚到, 延迟, 延误, 滞后, 落后, 过期, 过时, 陈旧`,
  latency: 'network delay, 网络延迟, 时延',
  higher: 'greater, larger, bigger, highest, 更高, 更大',
  lose: 'lost, loss, 丢失',
  forget: 'forgot, forgotten, 忘记, 忘了',
  reply:
    'respond, response, acknowledge, acknowledgment, ack, answer, 确认, 答复, 应答, 响应, 回应, 回覆, 回复',
  reject: 'refuse, refusal, deny, denial, decline, nack, 拒绝',
  ignore: 'disregard, 忽略, 无视',
  check: 'verify, validate, 检查, 校验, 验证',
  request: 'command, operation, transaction, proposal, 请求, 命令',
  message: 'rpc, packet, msg, 消息, 讯息',
  read: 'query, 读取, 读',
  write: 'written, wrote, 写入, 写',
  retry: 'resend, 重试, 重发',
  duplicate: 'twice, double, repeat, deduplicate, 重复, 两次',
  reorder: 'out of order, 乱序',
  snapshot: 'log compaction, compaction, compact, checkpoint, 快照, 日志压缩',
  membership: 'reconfiguration, configuration, config, member, 成员, 配置, 组态',
  add: 'join, 添加, 加入, 新增',
  remove: 'leave, decommission, 移除, 下线',
  linearizable: 'linearizability, linearisable, 线性一致',
  byzantine: 'bft, malicious, 拜占庭, 恶意',
  differ: 'difference, compare, comparison, 区别, 不同, 对比',
  increase: 'increment, raise, bump, 增加, 递增, 自增',
  stepdown: 'step down, abdicate, demote, revert to follower, 退位, 下台',
  corrupt: 'damage, broken, 损坏, 坏了',
  error: 'exception, 出错, 错误, 报错',
  delete: 'erase, 删除',
  index: 'indices, 索引',
  two: '2',
  three: '3',
  four: '4',
  five: '5',
  noop: 'no op, nop, empty entry, blank entry, dummy entry, 空条目, 空操作, 空日志',
  prevote: 'pre vote, 预投票',
  twophasecommit: 'two phase commit, 2pc, 两阶段提交',
  statemachine: 'state machine, fsm, 状态机',
  appendentries: 'append entries, msgapp',
  requestvote: 'request vote, msgvote',
  installsnapshot: 'install snapshot',
  checkquorum: 'check quorum',
  readindex: 'read index',
  commitindex: 'commit index, 提交索引',
  lastapplied: 'last applied, applied index',
  nextindex: 'next index',
  matchindex: 'match index',
  'fast log repair': `xterm, xindex, xlen, fast backup, fast rollback, fast backtracking, log backtracking,
    accelerated log backtracking, 快速回退, 快速回滚, 快速恢复`,
  prevlogindex: 'prev log index',
  prevlogterm: 'prev log term',
};

/** Stop words, which the search ignores. They include "raft", because everything on this page is about Raft. */
export const FILLER_WORDS = `
  a about actually algorithm also am an and any anyone are as at be because been being but by can case cannot could
  did didn do does doesn doing don each ensure exactly explain for from get gets got guarantee had handle handled handles
  happen happened happens has have having he her here his how i if in into is isn it its just me mean means might must
  my need needed needs of on or our please possible protocol question raft really s scenario shall should so some still
  such t than that the their them then there these they this those to understand understanding us use used uses versus vs was way
  we were what when where whether which while who why will with won work works would you your
  between describe problem confused confusion reason best good idea like look say suppose think thinking wonder
  为什么 为何 什么 怎么样 怎么办 怎么 怎样 如何 是否 是不是 会不会 能不能 可以 可能 需要 必须 如果 时候 情况 发生 处理
  保证 问题 算法 演算法 协议 协定 一个 这个 请问 请教 作者 疑问 关于 一下 哪些 之间 以后 一般 的 了 吗 呢 是 会 在 和 与 中 有 时 要 能 被 把 都 就 也 还 它 么
`;
