import type { DemonstrationWords } from '../en/demonstrations.js';
import { formatMs } from '../format-ms.js';

const LEASE = '租约期内，跟随者承诺不投票，领导者可以独自读取。';
const NO_OP = '空操作条目是领导者在任期开始时追加的空条目。';
const HINT = '拒绝中带有提示，告诉领导者从哪个条目重试。';
const PRE_VOTE = '预投票在选举之前征求支持，没有约束力。';
const CHECK_QUORUM = '有了 CheckQuorum，跟随者能收到领导者消息时会忽略候选人。';
const SESSION = '会话记录客户端的请求，以便跳过重试。';
const LEARNER = '学习者只复制日志，不是投票成员。';

const STILL_LEADS = '在正确的 Raft 中，第一个领导者仍会在任。';

export const zhDemonstrations: DemonstrationWords = {
  comingUp: (plan) => `接下来：${plan}`,
  gap: '',
  follows: '这一步会带来什么后果？',
  setUpOf({ elections, requests, crashes, cuts }) {
    const parts = [
      elections > 0 && `${elections} 次选举`,
      requests > 0 && `${requests} 个客户端请求`,
      crashes > 0 && `${crashes} 次宕机`,
      cuts > 0 && '链路断开',
    ].filter((part) => part !== false);
    return parts.length === 0 ? '服务器启动' : `准备阶段：${parts.join('、')}`;
  },
  harms: {
    elections: ({ withBug }) => [
      `服务器发起了 ${withBug} 次不必要的选举`,
      STILL_LEADS,
      '安全，但不稳定',
    ],
    successors: () => ['正常工作的领导者被取代了', STILL_LEADS, '安全，但不稳定'],
    repeated: ({ withBug }) => [
      `一个跟随者重复收到了 ${withBug} 个已有的条目`,
      '在正确的 Raft 中，这里不会重复发送条目。',
      '安全，但有浪费',
    ],
    leaderless: ({ withBug, withoutBug }) => [
      `集群没有领导者的时间比正确的 Raft 多了 ${formatMs(withBug - withoutBug)} 毫秒`,
      '',
      '安全，但没有领导者',
    ],
    stale: ({ withBug }) => [
      `旧领导者得知更高的任期已有 ${formatMs(withBug)} 毫秒，却仍未退位`,
      '在正确的 Raft 中，它会立即退位。',
      '安全，但旧领导者未退位',
    ],
    committed: ({ withoutBug }) => [
      '还没有服务器把任何条目标记为已提交',
      `在正确的 Raft 中，commitIndex 此时已是 ${withoutBug}。`,
      '安全，但无法提交',
    ],
    votes: () => [
      '一台服务器在同一个任期投了两次票，但这次运行没有因此受损',
      '',
      '安全，但有重复投票',
    ],
  },
  bugs: {
    'one-timer': {
      setUp: '三台正常的服务器选出领导者',
      next: '跟随者等待心跳',
      cause: '心跳间隔太长，所以跟随者超时了。',
    },
    'log-from-zero': {
      setUp: 'S1 当选，然后复制 x = 1',
      mistake: 'S2 存储了条目 1，却在应答中把 matchIndex 写为 0',
      next: 'S1 统计应答',
      harm: '每台服务器都存有 x = 1，它却没有被标记为已提交',
      cause: 'S1 给每个跟随者少算了一个条目。',
    },
    'reply-term-ignored': {
      setUp: 'S1 被隔离时 S2 在任期 2 当选，随后 S1 又能与 S3 通信',
      next: '客户端把 x = 1 发给旧领导者 S1',
      cause: 'S1 忽略了 S3 应答中的任期，还接受了无法提交的 x = 1。',
    },
    'reply-success-ignored': {
      setUp: 'S1 当选，S2 和 S3 缺少条目 1，所以拒绝它的 AppendEntries',
      next: 'S1 提交 y = 2 后宕机，S2 接任',
      cause: 'S1 把拒绝计为副本，提交了只有自己存有的 y = 2。',
    },
    'no-bounds-check': {
      setUp: '新领导者的心跳到达时，S3 缺少条目 1',
      cause: 'S3 没有检查日志长度就读取 prevLogIndex。正确的 Raft 会拒绝这个请求。',
    },
    'votes-for-anyone': {
      setUp: 'S1 和 S2 都在任期 1 请求 S3 投票',
      next: '候选人统计选票',
      cause: 'S3 给两者都投了票，所以两者都得到了多数派。',
    },
    'vote-forgotten': {
      setUp: 'S3 在任期 1 投票给 S1，然后宕机',
      next: 'S3 重启，S2 在任期 1 请求它投票',
      cause: 'S3 忘了曾投票给 S1，重启后又投给了 S2。',
    },
    'term-forgotten': {
      setUp: 'S3 在任期 1 投票给 S1，然后宕机',
      next: 'S3 重启，S2 在任期 1 请求它投票',
      cause: 'S3 忘了任期和投给 S1 的票，重启后又投给了 S2。',
    },
    'half-is-majority': {
      setUp: '四台服务器被分成两对，每对各有一个候选人',
      mistake: 'S1 只得到 4 票中的 2 票，就宣布当选',
      next: '候选人统计选票',
      cause: '共 4 票，多数派是 3 票，两者却都凭 2 票当选。',
    },
    'no-up-to-date-check': {
      setUp: 'S3 错过了已提交的 x = 1，然后发起选举',
      next: 'S3 计入这张票',
      cause: '投票者没有比较日志，所以 S3 缺少 x = 1 也当选了。',
    },
    'longer-log-wins': {
      setUp: 'S1 的日志又长又旧，它错过了 y = 3，然后发起选举',
      mistake: 'S2 投票给 S1，而 S1 的日志虽然更长，末尾的任期却更低',
      next: 'S1 计入这张票',
      cause: 'S1 的日志缺少更高任期的 y = 3，投票者却因为它更长而投了票。',
    },
    'later-term-wins': {
      setUp: 'S3 收到了 x = 1 却错过了 y = 2，然后发起选举',
      mistake: 'S1 投票给 S3，而 S3 的日志虽然末尾任期相同，却更短',
      next: 'S3 计入这张票',
      cause: '各日志的末尾都属于任期 1，投票者忽略了 S3 的日志更短，缺少 y = 2。',
    },
    'late-votes-counted': {
      setUp: 'S3 投给 S1 的票很慢，其间 S1 和 S2 在任期 2 竞选',
      cause:
        'S1 计入了 S3 在任期 1 的迟到选票，而 S3 在任期 2 投给了 S2。正确的 Raft 会忽略这张票。',
    },
    'votes-counted-twice': {
      setUp: 'S1 和 S2 竞选，网络重复发送了 S3 投给 S1 的票',
      cause:
        'S1 把 S3 的票计了两次，5 台里只有 2 台支持就当选了。正确的 Raft 对每个投票者只计一次。',
    },
    'vote-freed-on-yielding': {
      setUp: 'S1、S2 和 S3 在任期 1 竞选，S1 当选',
      mistake: '候选人 S2 转为跟随者，并忘了曾投票给自己',
      next: 'S3 的请求到达 S2',
      cause: 'S2 清空了投给自己的票，又投给了 S3。S3 仍未过半数，所以 S1 还是唯一的领导者。',
    },
    'candidate-keeps-term': {
      setUp: 'S1 的选举计时器到期',
      next: 'S1 当选，随后 S2 超时，请求 S3 投票',
      cause: 'S1 和 S2 都没有增加任期，所以两次选举都在任期 0。',
    },
    'timeouts-not-random': {
      setUp: '五个选举计时器同时到期',
      mistake: 'S1 选了与其他服务器完全相同的选举超时',
      instead: '在正确的 Raft 中，各服务器随机选择超时，所以通常有一台先超时。',
      next: '五台服务器一次又一次同时超时',
      cause: '五台服务器连续三次选票分裂。只要计时器保持相同，就会一直如此。',
    },
    'heartbeats-do-not-count': {
      setUp: '正常的集群选出领导者，领导者发送空心跳',
      mistake: 'S2 收到了 S3 的心跳，却不重置选举计时器',
      instead: '在正确的 Raft 中，领导者的每次心跳都会重置这个计时器。',
      next: '尽管有心跳，跟随者的计时器仍继续计时',
      cause: '心跳到达了，却没有重置计时器，所以跟随者超时了。',
    },
    'old-terms-restart-timer': {
      setUp: '旧领导者 S1 只能发送、不能接收，S2 接任后宕机',
      mistake: 'S3 拒绝了 S1 过期的心跳，却仍重置选举计时器',
      next: 'S1 的心跳不断到达，客户端发来 x = 1',
      harm: '集群没有能工作的领导者，所以 x = 1 无法提交',
      cause: 'S1 过期的心跳不断重置计时器，所以没有服务器接替 S2。',
    },
    'refusals-restart-timer': {
      setUp: '领导者宕机；S3 缺少 x = 1，无法当选，却最先超时',
      mistake: 'S2 拒绝投票给 S3，却仍重置选举计时器',
      next: 'S3 又一次比 S2 先超时',
      cause: 'S3 每次发起选举都重置了 S2 的计时器，而 S2 本可以当选。',
    },
    'log-forgotten': {
      setUp: 'S1 提交只有 S1 和 S2 存有的 x = 1，然后宕机',
      next: 'S2 也宕机并重启，随后 S3 请求它投票',
      cause: 'S1 和 S2 宕机时丢失了 x = 1，所以 S2 投给了从未存有它的 S3。',
    },
    'log-cut-on-stepping-down': {
      setUp: 'S1 提交 x = 1，S2 接任时还不知道，随后 S3 超时',
      next: 'S3 计入这张票',
      cause: 'S2 退位时删除了 x = 1，然后投给了从未存有它的 S3。',
    },
    'heartbeats-unchecked': {
      setUp: '存有旧条目 x = 1 的 S1 被隔离，其余服务器提交 y = 2，随后 S1 恢复通信',
      harm: '在索引 1，S2 应用了 y = 2，S1 却应用了 x = 1',
      cause: 'S1 不比较日志就接受了心跳，于是提交了自己的旧条目。正确的 Raft 会拒绝这次心跳。',
    },
    'always-truncates': {
      setUp: '带有 x = 1 的 AppendEntries 很慢，比 y = 2 更晚到达 S2',
      next: 'S1 宕机，S2 接任',
      cause: '迟到的请求使 S2 删除了已提交的 y = 2，随后 S1 宕机。',
    },
    'tail-kept': {
      setUp: 'S2 收到 S1 的两个条目，随后新领导者 S3 发来不同的条目 1',
      harm: 'S1 和 S2 的条目 2 相同，条目 1 却不同',
      cause: 'S2 把条目 1 换成了 y = 3，却保留了其后旧的 x = 2。正确的 Raft 会删除两个条目。',
    },
    'appends-blindly': {
      setUp: 'S1 不知道 S2 已存有 x = 1，于是把 x = 1 和 y = 2 一起重发',
      harm: '任期 1 的条目 2 在 S1 上是 y = 2，在 S2 上却是 x = 1',
      cause: 'S2 把重发的 x = 1 又追加了一次。正确的 Raft 会跳过已有的条目。',
    },
    'commits-old-terms': {
      setUp: '如论文 Figure 8，S1 再次当选，把旧的 x = 1 复制给 S3',
      next: 'S2 在任期 2 追加 x = 2，然后发起选举',
      cause: 'S1 靠计算副本数提交了任期 1 的 x = 1。S2 的日志末尾属于任期 2，所以 S2 仍能当选。',
    },
    'commits-own-tail': {
      setUp: 'S3 存有旧的 x = 1，错过了 x = 2 的提交，随后收到心跳',
      harm: '在索引 1，S1 应用了 x = 2，S3 却应用了 x = 1',
      cause: 'S3 把自己的 x = 1 标记为已提交。正确的 Raft 只提交请求确认过的条目。',
    },
    'commits-blindly': {
      setUp: 'S3 错过了 x = 2 的提交，随后收到空心跳',
      cause:
        'S3 直接采用领导者的 commitIndex，试图应用自己没有的条目。在 Raft 中，commitIndex 不会超过日志末尾。',
    },
    'late-acks-counted': {
      setUp: 'S2 给 S1 的应答很慢，其间 S1 的日志被覆盖，S1 再次当选',
      next: '又一个旧应答使 S1 提交 z = 4，随后 S1 宕机，S3 接任',
      cause: 'S1 把任期 2 的应答当作 S2 存有 z = 4，5 台里只有 2 台存有就提交了。',
    },
    'match-is-last-index': {
      setUp: '之前心跳的应答还在途中，S1 追加了 x = 1',
      next: 'S1 同样算错了 y = 2，随后宕机，S2 接任',
      cause: 'S1 把 S2 对 x = 1 的应答也当作对 y = 2 的确认，提交了只有自己存有的 y = 2。',
    },
    'match-not-reset': {
      setUp: 'S1 记下 S2 存有条目 2，随后 S1 失去领导权',
      next: 'S1 再次当选，提交 z = 4 后宕机，S3 接任',
      cause: 'S1 再次当选后，把 S2 旧的条目 2 当作 z = 4 的副本，5 台里只有 2 台存有就提交了。',
    },
    'no-op-of-old-term': {
      setUp: 'S1 被隔离，在任期 1 追加 x = 1，随后 S2 在任期 2 当选',
      harm: '任期 1 的条目 2 在 S1 上是 x = 1，在 S2 上却是空操作',
      cause: 'S2 是任期 2 的领导者，却把空操作条目标为任期 1。正确的 Raft 会用自己的任期。',
      note: NO_OP,
    },
    'no-op-not-understood': {
      setUp: 'S1 当选，然后复制空操作条目',
      cause: 'S1 的状态机把空操作条目当成了命令。在 Raft 中，它会跳过这个条目。',
      note: NO_OP,
    },
    'hint-is-own-end': {
      setUp: 'S3 宕机，领导者 S1 需要 S2，但两者的日志有冲突',
      mistake: 'S2 拒绝了 S1 的请求，提示却指向自己日志的末尾',
      instead: '在正确的 Raft 中，提示指向冲突任期的起点，这样 S1 才能回退得足够远。',
      next: 'S1 带着新的写入 y = 1 重试',
      harm: 'S1 修复不了 S2 的日志，所以 y = 1 无法提交',
      cause: 'S2 的提示总是指向冲突之后，所以 S1 始终回退得不够。',
      note: HINT,
    },
    'late-hint-believed': {
      setUp: 'S2 拒绝 S1 的第一次心跳，这个应答到 S2 追上之后才到达',
      next: '这些条目再次到达 S2',
      cause: 'S1 采信了过期的拒绝，把整份日志又发给 S2 一次。这只是浪费。',
      note: HINT,
    },
    'pre-vote-is-vote': {
      setUp: 'S3 的预投票应答还在途中，S1 已发起选举',
      next: 'S1 被隔离，S2 在任期 1 请求 S3 投票',
      cause: 'S1 靠 S3 的预投票当选，但预投票不是承诺，S3 随后把选票投给了 S2。',
      note: PRE_VOTE,
    },
    'pre-vote-term-ignored': {
      setUp: 'S3 宕机，S1 的日志更长，S2 的任期更高',
      next: 'S1 和 S2 各自重试',
      cause: 'S1 始终不采用 S2 的任期，所以 S1 和 S2 一直拒绝对方的预投票。',
      note: PRE_VOTE,
    },
    'pre-vote-restarts-timer': {
      setUp: 'S1 请求预投票，但收不到任何应答',
      mistake: 'S1 只是请求预投票，S2 却重置了选举计时器',
      next: 'S1 不断请求',
      cause: 'S1 的请求不断重置 S2 和 S3 的计时器，所以两者都不发起选举。',
      note: PRE_VOTE,
    },
    'sticky-without-check': {
      setUp: '集群启用了 CheckQuorum，S1 当选',
      mistake: 'S1 当选，但不会检查多数派是否还在应答',
      instead: '只要还有应答，这就没有害处。在正确的 Raft 中，应答中断后 S1 会退位。',
      next: 'S1 收不到跟随者的消息，S3 试图接任，客户端发来 x = 1',
      harm: 'S1 既不能提交 x = 1，也无法被取代',
      cause: 'S1 收不到消息，本应退位却没有退位。它的心跳使 S2 忽略 S3 的选举。',
      note: '有了 CheckQuorum，领导者得不到多数派的应答就会退位。',
    },
    'sticky-adopts-term': {
      setUp: 'S3 与领导者 S1 的链路断开，于是请求 S2 投票',
      mistake: 'S2 拒绝投票给 S3，却仍采用了 S3 的任期',
      instead: '在启用 CheckQuorum 的正确 Raft 中，还能收到领导者消息的服务器会忽略候选人的任期。',
      next: 'S2 应答 S1 的下一次心跳',
      cause: 'S2 采用了 S3 的任期，它的下一个应答使 S1 退位。',
      note: CHECK_QUORUM,
    },
    'leader-counts-late-answers': {
      setUp: 'S1 当选，跟随者的应答为它续租',
      next: 'S2 接任并提交 x = 1，S1 先收到旧应答，再收到读请求',
      cause: 'S2 接任之后，一个迟到的应答为 S1 续了租，所以 S1 独自应答了读请求。',
      note: LEASE,
    },
    'transfer-to-laggard': {
      setUp: 'S3 错过了 x = 1，随后 S1 要把领导权转移给 S3',
      next: '日志落后的 S3 请求投票',
      cause: 'S3 的选举使 S1 退位，但 S3 缺少 x = 1，无法当选。',
    },
    'commands-during-transfer': {
      setUp: 'S1 把领导权转移给 S2，此时客户端发来 x = 1',
      next: '缺少 x = 1 的 S2 请求投票',
      cause: 'S2 的选举使 S1 退位，但新的 x = 1 使 S2 的日志落后，所以 S2 落选。',
    },
    'transfer-never-ends': {
      setUp: 'S1 要把领导权转移给已宕机的 S2',
      next: '客户端把 x = 1 发给 S1',
      harm: 'S1 有多数派支持，却拒绝了写入 x = 1',
      cause: 'S1 在转移领导权期间不接受写入，而它仍在等待宕机的 S2。',
    },
    'reads-unconfirmed': {
      setUp: 'S1 被隔离，S2 接任并提交 x = 1，随后 S1 收到读请求',
      cause: 'S1 不知道已被 S2 取代，独自作了应答。正确的 Raft 会先向多数派确认。',
    },
    'reads-before-first-commit': {
      setUp: 'S1 提交 x = 1，S2 接任时还不知道，随后收到读请求',
      next: 'S3 拒绝空操作条目，但应答证实了 S2 是领导者',
      cause:
        'S2 知道自己是领导者，却还不知道哪些条目已提交。它没等提交空操作条目并应用 x = 1，就作了应答。',
      note: NO_OP,
    },
    'lease-trusts-clock': {
      setUp: '时钟偏慢的 S1 被隔离，S2 提交 x = 1，S1 收到读请求',
      cause:
        '按 S1 偏慢的时钟，租约还没到期，所以它独自作了应答。正确的 Raft 会为时钟漂移缩短租约。',
      note: LEASE,
    },
    'lease-outlives-transfer': {
      setUp: 'S1 把领导权转移给 S2 后被隔离，S2 提交 x = 1，S1 收到读请求',
      cause: 'S1 把领导权转移给 S2 后仍在使用租约。在正确的 Raft 中，转移会终止租约。',
      note: LEASE,
    },
    'lease-forgotten': {
      setUp: 'S1 的租约只靠 S2 的承诺维持，随后 S1 被隔离，S2 重启',
      next: 'S2 投票给 S3，S3 提交 x = 1，随后 S1 收到读请求',
      cause: 'S2 曾向 S1 承诺暂不投票，却忘了承诺，选出了 S3。S1 仍相信这个承诺，不经确认就读取。',
      note: LEASE,
    },
    'old-snapshot-installed': {
      setUp: 'x = 2 提交之后，S1 快照的另一份副本才到达 S2',
      next: 'S3 请求 S2 投票',
      cause: 'S2 再次安装旧快照，删除了 x = 2，然后投给了从未存有它的 S3。',
    },
    'restart-from-nothing': {
      setUp: 'S2 把 x = 1 存入快照，然后宕机并重启',
      harm: 'S2 丢失了已经应用的 x = 1',
      cause: 'S2 重启后状态机是空的。正确的 Raft 会从快照加载 x = 1。',
    },
    'snapshot-of-now': {
      setUp: '两个条目各给 x 加 1，随后 S2 生成到条目 1 为止的快照',
      next: 'S2 从这份快照重启',
      harm: '应用到条目 1 时，S2 本应是 x = 1，却是 x = 2',
      cause: 'S2 到条目 1 为止的快照已经包含了条目 2。S2 会再次应用条目 2，得到 x = 3。',
    },
    'sessions-of-the-leader': {
      setUp: '客户端通过 S1 给 x 加 1，之后会当作应答丢失而重试',
      mistake: '跟随者 S2 执行了请求，却没有记录它',
      next: 'S2 接任，客户端重试这个请求',
      cause: 'S2 做跟随者时没有记录这个请求，当选后又执行了重试，所以 x = 2。',
      note: SESSION,
    },
    'sessions-not-in-snapshot': {
      setUp: '客户端给 x 加 1，随后 S2 生成快照',
      next: 'S2 从这份快照重启，客户端当作应答丢失而重试',
      harm: 'S2 把一个请求执行了两次，得到 x = 2，而不是 x = 1',
      cause: 'S2 从不含会话的快照重启，所以执行了被 S1 跳过的重试。',
      note: SESSION,
    },
    'learner-counted': {
      setUp: '三个投票成员中有两个在运行，S1 用条目 1 把宕机的 S4 添加为学习者',
      harm: '三个投票成员中有两个存有条目 1，S1 却不提交',
      cause: 'S1 把学习者 S4 算作投票成员，所以 2 份副本不够。',
      note: LEARNER,
    },
    'learner-refuses-vote': {
      setUp: 'S3 不知道自己已成为投票成员，随后领导者宕机',
      next: 'S2 等待多数派',
      cause: 'S2 需要 S3 的票，但 S3 以为自己仍是学习者，拒绝了投票。',
      note: LEARNER,
    },
    'learner-stands': {
      setUp: 'S4 作为学习者加入集群',
      next: 'S4 收不到领导者的消息，于是超时',
      cause: '学习者 S4 超时，它的选举使 S1 退位。',
      note: LEARNER,
    },
    'no-joint': {
      setUp: 'S2 和 S3 被隔离，S1 把这两个投票成员换成 S4 和 S5',
      next: 'S2 已在旧成员中当选，S4 请求新成员投票',
      cause: '没有联合共识，S2 在旧成员中当选，S4 在新成员中当选。',
    },
    'one-majority': {
      setUp: 'S2 和 S3 被隔离，S1 把这两个投票成员换成 S4 和 S5',
      mistake: '其他旧成员都没有条目 2，S1 却把它标记为已提交',
      next: 'S2 按旧配置请求 S3 投票',
      harm: 'S2 当选，却缺少 S1 已提交的条目 2 和 3',
      cause: 'S1 没有旧成员的多数派就提交了变更，所以 S2 和 S3 选出了缺少它的领导者。',
    },
    'removed-leader-counts-itself': {
      setUp: '领导者 S1 把自己移出投票成员，并添加 S4',
      mistake: 'S1 不是新的投票成员，却把自己算在内，提交了条目 2',
      instead: '只有 S2 确认了该条目。在正确的 Raft 中，S1 会等待 S3 或 S4。',
      next: 'S2 和 S3 错过结束变更的条目 3，并举行选举',
      harm: 'S2 当选，却缺少 S1 已提交的条目 3',
      cause: 'S1 又计入了自己的副本，提交了条目 3，而新成员中只有 S4 存有它。',
    },
    'single-without-no-op': {
      setUp: 'S1 开始移除 S2，却被隔离，S2 接任后立即移除 S1',
      mistake: 'S2 还没有提交空操作条目，就变更了投票成员',
      next: 'S2 靠 S3 提交变更，随后 S1 请求 S4 投票',
      cause: 'S2 未提交空操作条目就变更了成员，于是 S2 和 S3 构成一个多数派，S1 和 S4 构成另一个。',
      note: NO_OP,
    },
    'changes-overlap': {
      setUp: 'S2 和 S3 被隔离，S1 添加投票成员 S4，紧接着又添加 S5',
      mistake: '添加 S4 的变更还没有提交，S1 就添加了 S5',
      next: 'S2 按旧配置请求 S3 投票',
      cause: '两次变更同时进行，于是 S1、S4 和 S5 构成一个多数派，S2 和 S3 构成另一个。',
    },
  },
};
